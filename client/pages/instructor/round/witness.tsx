import { useEffect, useRef, useState } from 'preact/hooks'
import { describeChain, describeFact, describeViolation } from '#shared/describe/facts.ts'
import { Button, Icon } from '../../../components/index.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { RootCause } from '#shared/sim/model/results.ts'
import { locateFact } from '../../../model/replay/fact-location.ts'
import { texts as all } from '#text/instructor-view'
import { useKeyboardFocus } from './keyboard-focus.ts'
import { stageHighlight } from '../faults/fault-commands.ts'
import type { InstructorSession } from '../state/session.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { arrowDirectionOf, readKey } from '../../../model/read-key.ts'
import { requireRound } from '../state/session.ts'

const texts = all.checker
const CURRENT_FACT = '[aria-current] button'

export interface ClusterViolation {
  cluster: number
  violation: FactOf<'violated'>
  /** If given, the replay includes the decision and the fault, and starts at the decision. */
  cause?: RootCause
}

/**
 * Steps through a violation's witness: the facts (logged events) that demonstrate it. Highlights each on the stage, and
 * names the rule that would have prevented the violation.
 */
export function WitnessPanel({
  session,
  item,
  onClose,
}: {
  session: InstructorSession
  item: ClusterViolation
  onClose: () => void
}) {
  const cluster = session.classView.value?.clusters.find(candidate => candidate.cluster === item.cluster)
  const { mission } = requireRound(session)
  const { violation, cause } = item
  const invariant = mission.scoring.invariants[violation.invariant]
  const chain = cause === undefined ? [] : describeChain(cause, mission)
  const chainFacts = chain.flatMap(({ fact }) => fact ?? [])
  const factNumbers = [...new Set([...witnessFactNumbers(violation), ...chainFacts])].toSorted((a, b) => a - b)
  const list = useRef<HTMLOListElement>(null)
  const [currentIndex, setCurrentIndex] = useState(Math.max(0, factNumbers.indexOf(chain[0]?.fact ?? violation.n)))
  const currentFact = cluster?.fact(factNumbers[currentIndex] ?? -1) ?? null
  useEffect(() => {
    stageHighlight.value = currentFact === null ? null : locateFact(currentFact)
    return () => {
      stageHighlight.value = null
    }
  }, [currentFact])
  useKeyboardFocus(list, CURRENT_FACT)
  // The arrow keys must also work after a click.
  useEffect(() => list.current?.querySelector<HTMLElement>(CURRENT_FACT)?.focus(), [])
  const moveBy = (direction: number): void => {
    const next = Math.max(0, Math.min(factNumbers.length - 1, currentIndex + direction))
    setCurrentIndex(next)
    list.current?.querySelectorAll('button')[next]?.focus()
  }
  return (
    <section
      class="witness-panel"
      aria-label={texts.witnessTitle({ invariant: invariantName(mission, violation.invariant) })}
      onKeyDown={event => {
        const direction = arrowDirectionOf(event)
        if (direction !== 0) moveBy(direction)
        else if (readKey(event) === 'Escape') onClose()
        else return
        event.preventDefault()
        event.stopPropagation()
      }}
    >
      <header>
        <h2>{texts.witnessTitle({ invariant: invariantName(mission, violation.invariant) })}</h2>
        <button type="button" class="chip-stop" aria-label={all.close} onClick={onClose}>
          <Icon name="cross" sizePx={14} />
        </button>
      </header>
      <div class="witness-scroll">
        <p>{describeViolation(violation, mission)}</p>
        <p class="quiet">
          {texts.walk} {texts.pausedHint}
        </p>
        <ol class="witness" ref={list}>
          {factNumbers.map((n, index) => {
            const fact = cluster?.fact(n) ?? null
            return (
              <li key={n} aria-current={index === currentIndex ? 'step' : undefined}>
                <button type="button" tabIndex={index === currentIndex ? 0 : -1} onClick={() => setCurrentIndex(index)}>
                  {fact === null ? (
                    texts.factEvicted
                  ) : (
                    <>
                      <time class="mono">{formatClock(fact.atMs)}</time>
                      <span>{describeFact(fact, mission, violation)}</span>
                    </>
                  )}
                </button>
              </li>
            )
          })}
        </ol>
        {invariant?.proof && <p class="quiet">{invariant.proof(violation.values)}</p>}
        <p class="witness-rule">
          <b>{texts.prevention}</b> <span>{invariant?.prevention}</span>
        </p>
      </div>
      <footer>
        <Button
          label={texts.previous}
          icon="left"
          disabledReason={currentIndex === 0 ? texts.step({ at: 1, of: factNumbers.length }) : null}
          onClick={() => moveBy(-1)}
        >
          {''}
        </Button>
        <span role="status">{texts.step({ at: currentIndex + 1, of: factNumbers.length })}</span>
        <Button
          label={texts.next}
          icon="right"
          disabledReason={
            currentIndex === factNumbers.length - 1
              ? texts.step({ at: factNumbers.length, of: factNumbers.length })
              : null
          }
          onClick={() => moveBy(1)}
        >
          {''}
        </Button>
      </footer>
    </section>
  )
}

/** Returns the numbers of the facts that a violation cites, in ascending order. */
export const witnessFactNumbers = ({ because, before }: FactOf<'violated'>): number[] =>
  [...new Set([...because, ...before])].toSorted((a, b) => a - b)
