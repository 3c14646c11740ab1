// The summary shown after a round that began at a start position (a prepared cluster state): a picture of that state, a
// closing question and its answer.

import type { Recording } from '#shared/recording/format.ts'
import { findEndingsInSteps, countVerdicts } from '#shared/review/debrief/ending.ts'
import type { ClosingQuestion, StartPositionOutcome, StartPosition } from '#shared/sim/model/start-position.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts } from '#text/common'
import { useRecordings } from '../hooks/use-recordings.ts'
import { useTimeSliced } from '../hooks/use-time-sliced.ts'
import { ColumnHeadings } from '../tables.tsx'
import './closing.css'

/** Replays the recordings and returns how each ended. Returns null until the replays finish. */
export const usePositionOutcomes = (
  mission: Mission,
  closing: ClosingQuestion,
  recordings: readonly Recording[] | null,
): StartPositionOutcome[] | null =>
  useTimeSliced(
    () => (recordings === null ? null : findEndingsInSteps(mission, closing, recordings)),
    [closing, recordings],
  )

/**
 * Draws the start position as a table with a row for each node. Entries that a node lost in the round are struck out.
 */
export function PositionPicture({
  picture: { legend, lost, columns: headings, rows },
  lostFrom = {},
  ownNode,
}: {
  picture: ClosingQuestion['picture']
  lostFrom?: StartPositionOutcome['lostFrom'] | undefined
  ownNode?: NodeId | undefined
}) {
  const columns = Math.max(...Object.values(rows).map(cells => cells.length))
  return (
    <figure class="position-picture">
      <table>
        <thead>
          <tr>
            <td />
            <ColumnHeadings titles={Array.from({ length: columns }, (_, index) => headings?.[index] ?? index + 1)} />
          </tr>
        </thead>
        <tbody>
          {Object.entries(rows).map(([node, cells]) => (
            <tr key={node}>
              <th scope="row" class={node === ownNode ? 'is-own' : undefined}>
                {node}
              </th>
              {cells.map((cell, index) =>
                index < (lostFrom[node] ?? Infinity) ? (
                  <td key={index}>{cell}</td>
                ) : (
                  <td key={index} class="is-lost">
                    <del>{cell}</del>
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
      <figcaption>
        {legend} {Object.keys(lostFrom).length > 0 && lost}
      </figcaption>
    </figure>
  )
}

export interface PositionProps {
  mission: Mission
  position: StartPosition
}

interface OwnSummaryProps extends PositionProps {
  recordings: readonly Recording[]
  ownNode: NodeId | undefined
}

/** The summary of a student's own round. */
export function OwnPositionSummary({ mission, position: { title, closing }, recordings, ownNode }: OwnSummaryProps) {
  const ending = usePositionOutcomes(mission, closing, recordings)?.[0]
  return (
    <section class="closing closing-own" aria-label={title}>
      <PositionPicture picture={closing.picture} lostFrom={ending?.lostFrom} ownNode={ownNode} />
      <div class="closing-words">
        <h2>{closing.question}</h2>
        <p>{closing.answer}</p>
        <p class="closing-round" aria-live="polite">
          <b>{ending?.verdict ?? '…'}</b> {ending?.story}
        </p>
      </div>
    </section>
  )
}

/** Lists how many clusters ended with each verdict. For a single cluster, shows the full explanation. */
export function VerdictCounts({ endings }: { endings: readonly StartPositionOutcome[] }) {
  return (
    <ul class="closing-round">
      {countVerdicts(endings).map(({ verdict, rounds }) => (
        <li key={verdict}>
          {endings.length === 1 ? (
            <>
              <b>{verdict}</b> {endings[0]?.story}
            </>
          ) : (
            <>
              <b>{texts.clustersOf({ some: rounds, all: endings.length })}</b> {verdict}
            </>
          )}
        </li>
      ))}
    </ul>
  )
}

/** The instructor's summary of the recordings with these ids. */
export function ClassPositionSummary({ mission, position, ids }: PositionProps & { ids: readonly string[] }) {
  const { title, closing } = position
  const endings = usePositionOutcomes(mission, closing, useRecordings(mission, ids))
  return (
    <section class="closing" aria-label={title}>
      <PositionPicture picture={closing.picture} lostFrom={endings?.length === 1 ? endings[0]?.lostFrom : undefined} />
      <div class="closing-words">
        <h2>{closing.question}</h2>
        <p>{closing.answer}</p>
        {endings !== null && <VerdictCounts endings={endings} />}
      </div>
    </section>
  )
}
