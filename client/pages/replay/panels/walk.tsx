import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import type { FactNo } from '#shared/sim/model/types.ts'
import { Button, Icon, LampGlyph } from '../../../components/index.ts'
import { byWorst, witnessBeside } from '../../../model/replay/replay.ts'
import type { ViolationWalkthrough, Round } from '../../../model/replay/replay.ts'
import { texts } from '../../../texts/replay.ts'
import { formatClock } from '#shared/i18n/format.ts'

export interface WalkProps {
  round: Round
  chosen: number | null
  index: FactNo
  onChoose: (violation: number) => void
  onFact: (fact: FactNo) => void
  /** Opens the what-if in which every node follows the rules; null if the round cannot be forked. */
  onTry: (() => void) | null
  children?: ComponentChildren
}

/** Lists the round's violations, and steps through the witness of the selected one. */
export function Walk({ round, chosen, index, onChoose, onFact, onTry, children }: WalkProps) {
  const { violations } = round
  const walk = chosen === null ? undefined : violations[chosen]
  // Memoised because there may be hundreds, and the panel re-renders ten times a second during playback.
  const choose = useRef(onChoose)
  choose.current = onChoose
  const list = useMemo(
    () =>
      byWorst(round).map(at => {
        const violation = violations[at]
        return violation === undefined ? null : (
          <li key={violation.n}>
            <button type="button" aria-current={at === chosen} onClick={() => choose.current(at)}>
              <time class="mono">{formatClock(violation.atMs)}</time>
              <b class="mono">{violation.invariant}</b>
              <span>{violation.sentence}</span>
            </button>
          </li>
        )
      }),
    [violations, chosen],
  )
  return (
    <aside class="walk" aria-label={texts.walk.label}>
      {walk === undefined ? (
        <>
          <div class="walk-none">
            <LampGlyph state={round.isTried ? 'kept' : 'untried'} sizePx={24} />
            <div>
              <h2>{round.isTried ? texts.noViolation : texts.untried}</h2>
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
          <Steps walk={walk} index={index} onFact={onFact} onTry={onTry} />
        </>
      )}
      {children}
    </aside>
  )
}

function Steps({
  walk,
  index,
  onFact,
  onTry,
}: Omit<WalkProps, 'round' | 'chosen' | 'onChoose' | 'children'> & { walk: ViolationWalkthrough }) {
  const { steps } = walk
  const how = texts.walk.how(walk.invariant)
  const current = steps.findIndex(one => one.fact.n === index)
  const list = useRef<HTMLOListElement>(null)
  useEffect(() => {
    list.current?.querySelector('.is-current')?.scrollIntoView({ block: 'nearest' })
  }, [index, walk])
  const before = witnessBeside(walk, index, -1)
  const next = witnessBeside(walk, index, 1)
  return (
    <section class="walk-steps" aria-label={how.join(' ').trim()}>
      <h3>
        <LampGlyph state="broken" />
        <span>
          {how[0]} <code>{how[1]}</code> {how[2]}
        </span>
        <small>{current === -1 ? texts.walk.facts(steps.length) : texts.walk.step(current + 1, steps.length)}</small>
      </h3>
      <ol ref={list}>
        {steps.map((one, at) => (
          <li
            key={one.fact.n}
            class={at === current ? 'is-current' : one.fact.n > index ? 'is-ahead' : ''}
            aria-current={at === current ? 'step' : undefined}
          >
            <button type="button" onClick={() => onFact(one.fact.n)}>
              <i>{at + 1}</i>
              <time class="mono">{formatClock(one.fact.atMs)}</time>
              <span>{one.description}</span>
            </button>
          </li>
        ))}
        <li class={index === walk.n ? 'is-broken is-current' : index < walk.n ? 'is-broken is-ahead' : 'is-broken'}>
          <button type="button" onClick={() => onFact(walk.n)}>
            <LampGlyph state="broken" sizePx={18} />
            <time class="mono">{formatClock(walk.atMs)}</time>
            <span>{walk.sentence}</span>
          </button>
        </li>
      </ol>
      <div class="walk-rule">
        <span class="walk-rule-head">
          {texts.prevention}
          {onTry !== null && (
            <button type="button" class="walk-try" onClick={onTry}>
              <Icon name="fork" sizePx={14} />
              {texts.walk.tryRule}
            </button>
          )}
        </span>
        <b>{walk.prevention}</b>
      </div>
      <div class="walk-keys">
        <Button
          icon="left"
          label={texts.walk.beforeLong}
          title={texts.walk.beforeKey}
          refusal={before === null ? texts.walk.first : null}
          onClick={() => {
            if (before !== null) onFact(before)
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
