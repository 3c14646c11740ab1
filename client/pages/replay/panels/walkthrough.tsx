import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import { describeBlame, formatSafety } from '#shared/describe/results.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { texts as resultText } from '#text/results'
import { CauseChain, Consequences } from '../../../components/cause.tsx'
import { describeShortfall, Stars } from '../../../components/stars.tsx'
import { Button, Icon, InvariantStatusIcon } from '../../../components/index.ts'
import { adjacentWitnessStep } from '../../../model/replay/replay.ts'
import type { ViolationWalkthrough, ReplayRound } from '../../../model/replay/replay.ts'
import { texts } from '#text/replay'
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

/**
 * Lists the round's violations under their root causes, and steps through the witness of the selected one: the facts
 * that demonstrate it.
 */
export function WalkthroughPanel({
  round,
  selectedIndex,
  index,
  onChoose,
  onFact,
  onTryRule,
  children,
}: WalkthroughPanelProps) {
  const { violations, causes, result } = round
  const walkthrough = selectedIndex === null ? undefined : violations[selectedIndex]
  // Memoised because there may be hundreds, and the panel re-renders ten times a second during playback.
  const choose = useRef(onChoose)
  choose.current = onChoose
  const list = useMemo(
    () =>
      causes.map(cause => (
        <li key={cause.effect}>
          <button
            type="button"
            aria-current={cause.violations.includes(selectedIndex ?? -1)}
            onClick={() => choose.current(cause.effect)}
          >
            <time class="mono">{formatClock(cause.atMs, 'm:ss')}</time>
            <b>{describeBlame(cause.blame)}</b>
            <span>{violations[cause.effect]?.invariantName}</span>
          </button>
          {cause.chain !== null && <CauseChain chain={cause.chain} />}
          <Consequences count={cause.violations.length}>
            {cause.violations.map(position => {
              const violation = violations[position]
              return (
                violation !== undefined && (
                  <button
                    key={violation.n}
                    type="button"
                    aria-current={position === selectedIndex}
                    onClick={() => choose.current(position)}
                  >
                    <time class="mono">{formatClock(violation.atMs, 'm:ss')}</time>
                    <b>{violation.invariantName}</b>
                    <span>{violation.sentence}</span>
                  </button>
                )
              )
            })}
          </Consequences>
        </li>
      )),
    [violations, selectedIndex],
  )
  const resultLine = result !== null && (
    <p class="walk-result">
      <Stars stars={result.stars} /> {describeShortfall(result)}{' '}
      {result.availability.ended > 0 &&
        `${resultText.availabilityLabel}: ${resultText.availability(result.availability)}. `}
      {resultText.safetyLabel}: {formatSafety(result.safety)}.
    </p>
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
          {resultLine}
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
            {texts.walk.head({ violations: violations.length })}
            {result !== null && <Stars stars={result.stars} />}
            <span>{texts.walk.key}</span>
          </h2>
          <ul class="walk-list">
            {list}
            {resultLine && <li>{resultLine}</li>}
          </ul>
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
  const headingParts = texts.walk.how({ invariant: walkthrough.invariantName }).split('`')
  const current = steps.findIndex(step => step.fact.n === index)
  const list = useRef<HTMLOListElement>(null)
  useEffect(() => {
    list.current?.querySelector('.is-current')?.scrollIntoView({ block: 'nearest' })
  }, [index, walkthrough])
  const previous = adjacentWitnessStep(walkthrough, index, -1)
  const next = adjacentWitnessStep(walkthrough, index, 1)
  return (
    <section class="walk-steps" aria-label={headingParts.join('')}>
      <h3>
        <InvariantStatusIcon state="broken" />
        <span>
          {headingParts[0]}
          <code>{headingParts[1]}</code>
          {headingParts[2]}
        </span>
        <small>
          {current === -1
            ? texts.walk.facts({ facts: steps.length })
            : texts.walk.step({ step: current + 1, of: steps.length })}
        </small>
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
