import { describeFact } from '#shared/describe/facts.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import { Icon, InvariantStatusIcon } from '../../../components/index.ts'
import { factsAround } from '../../../model/replay/replay.ts'
import { texts } from '#text/replay'
import { formatClock } from '#shared/i18n/format.ts'

const FACTS_BEFORE = 3
const FACTS_AFTER = 5

/** Lists the facts around the cursor, one sentence each. */
export function FactList({
  title,
  divergingFact = null,
  facts,
  mission,
  index,
  node,
  playing,
  onPick,
}: {
  /** Overrides the default heading. */
  title?: string
  /** The fact at which this history diverges from the one that it is compared with. */
  divergingFact?: FactNo | null
  facts: readonly Fact[]
  mission: Mission
  index: FactNo
  node: NodeId | null
  playing: boolean
  onPick: (fact: FactNo) => void
}) {
  const visibleFacts = factsAround(facts, index, FACTS_BEFORE, FACTS_AFTER, node)
  const current = facts[index]
  const label = title ?? texts.facts.label
  return (
    <section class="fact-list" aria-label={label}>
      <h3>
        {node === null || title !== undefined ? label : texts.facts.of({ node })}
        <small>{texts.facts.keys}</small>
      </h3>
      {title === undefined && (
        <p class="sr-only" aria-live="polite">
          {playing || current === undefined ? '' : describeFact(current, mission)}
        </p>
      )}
      {index < 0 && <p class="quiet">{texts.factsLeft}</p>}
      <ol>
        {visibleFacts.map(n => {
          const fact = facts[n]
          if (fact === undefined) return null
          const description = describeFact(fact, mission)
          return (
            <li
              key={n}
              class={`${n === index ? 'is-current' : n > index ? 'is-ahead' : ''} ${fact.kind === 'violated' ? 'is-broken' : ''} ${n === divergingFact ? 'is-divergence' : ''}`}
              aria-current={n === index ? 'true' : undefined}
            >
              <button
                type="button"
                onClick={() => onPick(n)}
                title={n === divergingFact ? `${texts.fork.here}: ${description}` : description}
              >
                <time class="mono">{formatClock(fact.atMs)}</time>
                {fact.kind === 'violated' ? (
                  <InvariantStatusIcon state="broken" sizePx={16} />
                ) : (
                  <i>{fact.node ?? ''}</i>
                )}
                <span>
                  {n === divergingFact && (
                    <>
                      <Icon name="fork" sizePx={14} label={texts.fork.here} />{' '}
                    </>
                  )}
                  {description}
                </span>
              </button>
            </li>
          )
        })}
      </ol>
    </section>
  )
}
