import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import type { FactNo } from '#shared/sim/model/types.ts'
import { Button, Icon, InvariantStatusIcon } from '../../../components/index.ts'
import { violationIndicesBySeverity, adjacentWitnessStep } from '../../../model/replay/replay.ts'
import type { ViolationWalkthrough, ReplayRound } from '../../../model/replay/replay.ts'
import { texts } from '../../../texts/replay.ts'
import { formatClock } from '#shared/i18n/format.ts'

export interface WalkthroughPanelProps {
  round: ReplayRound
  selectedIndex: number | null
  index: FactNo
  onChoose: (violation: number) => void
  onFact: (fact: FactNo) => void
  /** Opens the what-if in which every node follows the rules; null if the round cannot be forked. */
  onTryRule: (() => void) | null
  children?: ComponentChildren
}

/** Lists the round's violations, and steps through the witness of the selected one: the facts that demonstrate it. */
export function WalkthroughPanel({
  round,
  selectedIndex,
  index,
  onChoose,
  onFact,
  onTryRule,
  children,
}: WalkthroughPanelProps) {
  const { violations } = round
  const walkthrough = selectedIndex === null ? undefined : violations[selectedIndex]
  // Memoised because there may be hundreds, and the panel re-renders ten times a second during playback.
  const choose = useRef(onChoose)
  choose.current = onChoose
  const list = useMemo(
    () =>
      violationIndicesBySeverity(round).map(position => {
        const violation = violations[position]
        return violation === undefined ? null : (
          <li key={violation.n}>
            <button type="button" aria-current={position === selectedIndex} onClick={() => choose.current(position)}>
              <time class="mono">{formatClock(violation.atMs)}</time>
              <b class="mono">{violation.invariant}</b>
              <span>{violation.sentence}</span>
            </button>
          </li>
        )
      }),
    [violations, selectedIndex],
  )
  return (
    <aside class="walk" aria-label={texts.walk.label}>
      {walkthrough === undefined ? (
        <>
          <div class="walk-none">
            <InvariantStatusIcon state={round.isExercised ? 'kept' : 'untried'} sizePx={24} />
            <div>
              <h2>{round.isExercised ? texts.noViolation : texts.untried}</h2>
              <p class="quiet">{texts.noViolationHint}</p>
            </div>
          </div>
          <div class="walk-rule">
            <span>{texts.askClass}</span>
            <ul>
              {round.mission.lesson.questions.map(question => (
                <li key={question.question}>{question.question}</li>
              ))}
            </ul>
          </div>
        </>
      ) : (
        <>
          <h2 class="walk-head">
            {texts.walk.head(violations.length)}
            <span>{texts.walk.key}</span>
          </h2>
          <ul class="walk-list">{list}</ul>
          <WitnessSteps walkthrough={walkthrough} index={index} onFact={onFact} onTryRule={onTryRule} />
        </>
      )}
      {children}
    </aside>
  )
}

function WitnessSteps({
  walkthrough,
  index,
  onFact,
  onTryRule,
}: Omit<WalkthroughPanelProps, 'round' | 'selectedIndex' | 'onChoose' | 'children'> & {
  walkthrough: ViolationWalkthrough
}) {
  const { steps } = walkthrough
  const headingParts = texts.walk.how(walkthrough.invariant)
  const current = steps.findIndex(step => step.fact.n === index)
  const list = useRef<HTMLOListElement>(null)
  useEffect(() => {
    list.current?.querySelector('.is-current')?.scrollIntoView({ block: 'nearest' })
  }, [index, walkthrough])
  const previous = adjacentWitnessStep(walkthrough, index, -1)
  const next = adjacentWitnessStep(walkthrough, index, 1)
  return (
    <section class="walk-steps" aria-label={headingParts.join(' ').trim()}>
      <h3>
        <InvariantStatusIcon state="broken" />
        <span>
          {headingParts[0]} <code>{headingParts[1]}</code> {headingParts[2]}
        </span>
        <small>{current === -1 ? texts.walk.facts(steps.length) : texts.walk.step(current + 1, steps.length)}</small>
      </h3>
      <ol ref={list}>
        {steps.map((step, position) => (
          <li
            key={step.fact.n}
            class={position === current ? 'is-current' : step.fact.n > index ? 'is-ahead' : ''}
            aria-current={position === current ? 'step' : undefined}
          >
            <button type="button" onClick={() => onFact(step.fact.n)}>
              <i>{position + 1}</i>
              <time class="mono">{formatClock(step.fact.atMs)}</time>
              <span>{step.description}</span>
            </button>
          </li>
        ))}
        <li
          class={
            index === walkthrough.n
              ? 'is-broken is-current'
              : index < walkthrough.n
                ? 'is-broken is-ahead'
                : 'is-broken'
          }
        >
          <button type="button" onClick={() => onFact(walkthrough.n)}>
            <InvariantStatusIcon state="broken" sizePx={18} />
            <time class="mono">{formatClock(walkthrough.atMs)}</time>
            <span>{walkthrough.sentence}</span>
          </button>
        </li>
      </ol>
      <div class="walk-rule">
        <span class="walk-rule-head">
          {texts.prevention}
          {onTryRule !== null && (
            <button type="button" class="walk-try" onClick={onTryRule}>
              <Icon name="fork" sizePx={14} />
              {texts.walk.tryRule}
            </button>
          )}
        </span>
        <b>{walkthrough.prevention}</b>
      </div>
      <div class="walk-keys">
        <Button
          icon="left"
          label={texts.walk.beforeLong}
          title={texts.walk.beforeKey}
          disabledReason={previous === null ? texts.walk.first : null}
          onClick={() => {
            if (previous !== null) onFact(previous)
          }}
        >
          {texts.walk.before}
        </Button>
        <Button
          kind="light"
          iconAfter="right"
          title={texts.walk.nextKey}
          onClick={() => {
            if (next !== null) onFact(next)
          }}
        >
          {texts.walk.next}
        </Button>
      </div>
    </section>
  )
}
