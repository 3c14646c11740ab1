// The parts of the one view of a moment, which the replay page, the projector view, the debrief and Compare screens
// share. Each fills its container, and takes the size of its text from it.

import type { ComponentChildren } from 'preact'
import { useMemo } from 'preact/hooks'
import type { NodeScreen } from '#shared/review/moments/moments.ts'
import { drawScreen } from '#shared/review/moments/pictures.ts'
import type { Viewer } from '#shared/review/moments/pictures.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import type { Board, BoardSize } from '#shared/sim/model/view/board.ts'
import { texts } from '#text/moment'
import { readableArea } from '../../phaser/board/fit.ts'
import { Icon } from '../icon.tsx'
import { BoardPicture } from '../stage/board-picture.tsx'
import './moment.css'

interface PaneProps {
  /** Which side of the moment it shows. */
  side: 'saw' | 'truth'
  heading: string
  /** Controls beside the heading. */
  tools?: ComponentChildren
  /** The picture. */
  children: ComponentChildren
  /** Stands below the picture. */
  footer?: ComponentChildren
}

/** One side of a moment: a heading, a picture, and the text below it. */
export function Pane({ side, heading, tools, children, footer }: PaneProps) {
  return (
    <section class="moment-pane" data-side={side} aria-label={heading}>
      <header>
        <h3>{heading}</h3>
        {tools}
      </header>
      <div class="moment-figure">{children}</div>
      <div class="moment-footer">{footer}</div>
    </section>
  )
}

interface StillBoardProps {
  board: Board
  /** Default: compact. */
  size?: BoardSize | undefined
  /** Shows the board's summary in place of the picture. Screen readers always have it. */
  showsText?: boolean | undefined
}

/** A board that nobody can touch, as large as its container allows. */
export const StillBoard = ({ board, size = COMPACT_BOARD, showsText = false }: StillBoardProps) =>
  showsText ? (
    <p class="moment-summary">{board.summary}</p>
  ) : (
    <div class="moment-board" style={readableArea(size)}>
      <BoardPicture board={board} size={size} />
    </div>
  )

interface NodeBoardProps extends Omit<StillBoardProps, 'board'> {
  mission: Mission
  screen: NodeScreen
  viewer: Viewer
}

/** The board that a node had on its screen, or the reason why it had none. */
export function NodeBoard({ mission, screen, viewer, size = COMPACT_BOARD, showsText }: NodeBoardProps) {
  const { state, self } = screen
  const board = useMemo(
    () => (state === 'ok' ? drawScreen(mission, screen, size, viewer) : null),
    [mission, screen, size, JSON.stringify(viewer)],
  )
  if (board !== null) return <StillBoard board={board} size={size} showsText={showsText} />
  return (
    <p class="moment-absence">
      <Icon name={state === 'crashed' ? 'crash' : 'pause'} sizePx={40} />
      {texts[state === 'crashed' ? 'crashed' : 'paused']({ node: self.id })}
    </p>
  )
}
