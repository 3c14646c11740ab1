import type { Recording } from '#shared/recording/format.ts'
import type { ClosingQuestion } from '#shared/sim/model/shown/position.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { PositionPicture, useEndings, Verdicts } from '../../components/position/closing.tsx'

/** Shows the closing of a start position: first the picture alone, then with the answer and the class's outcomes. */
export function PositionClosing({
  mission,
  closing,
  recordings,
  isAnswered,
}: {
  mission: Mission
  closing: ClosingQuestion
  recordings: readonly Recording[] | null
  isAnswered: boolean
}) {
  const endings = useEndings(mission, closing, recordings)
  const soleEnding = isAnswered && endings?.length === 1 ? endings[0] : undefined
  return (
    <section class="closing wall-closing">
      <PositionPicture picture={closing.picture} lostFrom={soleEnding?.lostFrom} />
      {isAnswered && (
        <div class="closing-words" role="status">
          <p>{closing.answer}</p>
          {endings !== null && <Verdicts endings={endings} />}
        </div>
      )}
    </section>
  )
}
