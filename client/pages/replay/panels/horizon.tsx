import { describeFact } from '#shared/describe/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import type { Awareness } from '../../../model/replay/could-know.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as all } from '#text/replay'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.horizon

/** Shows whether a node could have known of the fact at the cursor, and by which causal path. */
export function HorizonPanel({
  round,
  node,
  awareness,
  index,
  onPick,
}: {
  round: ReplayRound
  node: NodeId
  awareness: Awareness
  index: FactNo
  onPick: (fact: FactNo) => void
}) {
  const { facts } = round.replayed
  const { path } = awareness
  // List only the steps where the path changes node. Its first fact is already shown, unless it is one of a violation's
  // several witness facts.
  const steps = path.filter((n, position) =>
    position === 0
      ? awareness.kind === 'all'
      : position === path.length - 1 ||
        facts[n]?.node !== facts[path[position + 1] ?? n]?.node ||
        facts[n]?.kind === 'delivered',
  )
  return (
    <section class="horizon" aria-label={texts.question({ node })}>
      <p>
        <b>{texts.question({ node })}</b>{' '}
        {describeAwareness(awareness, node, index, facts[path.at(-1) ?? -1]?.atMs ?? 0)}
      </p>
      {steps.length > 0 && (
        <ol>
          {steps.map(n => {
            const fact = facts[n]
            return fact === undefined ? null : (
              <li key={n}>
                <button type="button" onClick={() => onPick(n)}>
                  <time class="mono">{formatClock(fact.atMs)}</time>
                  <span>{describeFact(fact, round.mission)}</span>
                </button>
              </li>
            )
          })}
        </ol>
      )}
    </section>
  )
}

function describeAwareness(awareness: Awareness, node: NodeId, index: FactNo, arrivalMs: number): string {
  const hasArrived = (awareness.path.at(-1) ?? Infinity) <= index
  const clock = formatClock(arrivalMs)
  switch (awareness.kind) {
    case 'came':
      return hasArrived ? texts.knew({ node, clock }) : texts.notYet({ node, clock })
    case 'all':
      return hasArrived ? texts.knewAll({ node, clock }) : texts.notYetAll({ node, clock })
    case 'part':
      return texts.neverAll({ of: awareness.of, node, known: awareness.known })
    case 'own':
    case 'never':
      return texts[awareness.kind]({ node })
    case 'nobody':
      return texts.nobody
  }
}
