import type { BoardSize } from '#shared/sim/model/view/board.ts'
import type { Illustration } from '#shared/sim/model/view/play.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { BoardPicture } from '../../components/stage/board-picture.tsx'
import { readableArea } from '../../stage/board/fit.ts'

/** Shows a screen of the debrief that a mission draws, such as the one that reveals the secret roles. */
export function IllustrationScreen({ headline, board, notes, size }: Illustration & { size: BoardSize }) {
  return (
    <section class="debrief-story">
      <h2 class="debrief-headline">{headline}</h2>
      <div class="debrief-measured">
        <div class="debrief-picture" style={readableArea(size)}>
          <BoardPicture board={board} size={size} />
        </div>
      </div>
      {notes.map(note => (
        <p key={note}>
          <Emphasis text={note} />
        </p>
      ))}
    </section>
  )
}
