import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeEvent } from '#shared/sim/model/types.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { Announcer } from '../../components/announcer.tsx'
import { Emphasis } from '../../components/emphasis.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { Icon } from '../../components/icon.tsx'
import { KeyedOptions } from '../../components/keyed-options.tsx'
import { Reader } from '../../components/reader.tsx'
import { ClientGlyph, PacketGlyph } from '../../components/stage/glyphs.tsx'
import { announcementKey, sentencesOf } from '../../model/announcement.ts'
import { shortcutOf } from '../../model/read-key.ts'
import { REPEAT_KEY } from '../../model/student/option-keys.ts'
import { createPressGuard, PRESS_GUARD_MS } from '../../model/student/press-guard.ts'
import { describeCard, revisionOfCard } from '../../model/student/spoken-card.ts'
import type { SpokenCard } from '../../model/student/spoken-card.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/play'

/** A deadline has one pip per second, up to this many. */
const PIPS_MAX = 40
/** Longer facts, in characters, are set in smaller type so that the card keeps its size. */
const LONG_FACTS_LENGTH = 64
/** The same limit on the narrowest phones. */
const MEDIUM_FACTS_LENGTH = 42

const lengthClassOf = ({ length }: string): string | undefined =>
  length > LONG_FACTS_LENGTH ? 'is-long' : length > MEDIUM_FACTS_LENGTH ? 'is-medium' : undefined

export interface DecisionButton {
  id: string
  label: string
  note?: string | undefined
  /**
   * `spent` has been chosen, `crossed` has been ruled out by the coach, and neither can be pressed. `warned` needs a
   * second press. Default: `rest`.
   */
  state?: 'rest' | 'spent' | 'crossed' | 'warned'
  /** The key that presses it. Default: its position, counted from 1. */
  shortcut?: string
}

export interface DecisionCardProps {
  /** Identifies the subject. Presses are ignored for a moment after it or the ids of the options change. */
  cardKey: string
  /** A small picture before the facts, such as an `EventGlyph`. */
  glyph?: ComponentChildren
  facts: string
  /** The situation's revision. Screen readers hear changes of the board and of durations only when this changes. */
  revision?: string | undefined
  /** Returns the board that belongs to the card, whose deciding facts screen readers hear. */
  getBoard?: (() => Board) | undefined
  rule?: string | undefined
  /** Shows a button that reveals the rule, in place of the rule. */
  isRuleFolded?: boolean
  /** Marks the card as new, because its keys no longer do what the student may be about to press them for. */
  isReplacement?: boolean
  /**
   * Replaces the rule: a warning or refusal (`alert`), what the student did (`done`), why that was a `mistake`, or a
   * `remark`. Screen readers announce it.
   */
  feedback?: { kind: 'alert' | 'mistake' | 'done' | 'remark'; text: string } | null
  /** Says whose answers are missing. It stands in the place of the options if there are none, or else of the rule. */
  missingAnswers?: string | null
  deadline?: { leftMs: number; totalMs: number } | null
  options: readonly DecisionButton[]
  onPress: (id: string) => void
  /** Whether the number keys press the options. Default: true. */
  hasKeys?: boolean
  /** Keeps screen readers from announcing the card. */
  isSilent?: boolean
  /** Takes the place of the options, for example a form. */
  children?: ComponentChildren
}

/** Draws what a situation is about: a client, a message or a timer. */
export function EventGlyph({ mission, event }: { mission: Mission; event: NodeEvent }) {
  if (event.on === 'request') return <ClientGlyph />
  const spec = event.on === 'message' ? mission.protocol.messages[event.message.body.kind] : undefined
  return spec === undefined ? <Icon name="clock" sizePx={24} /> : <PacketGlyph family={spec.family} />
}

function DeadlinePips({ deadline }: { deadline: { leftMs: number; totalMs: number } | null }) {
  const count = Math.min(PIPS_MAX, Math.max(1, Math.round((deadline?.totalMs ?? 0) / 1_000)))
  const litCount = deadline === null ? 0 : Math.ceil((count * deadline.leftMs) / Math.max(1, deadline.totalMs))
  return (
    <div class="decision-pips" aria-hidden="true">
      {Array.from({ length: count }, (_, index) => (
        <i class={index < litCount ? 'is-lit' : undefined} />
      ))}
    </div>
  )
}

// A choice gets no check mark, which would suggest that it was right.
const FEEDBACK_ICONS = { alert: 'halt', mistake: 'cross', done: 'chosen', remark: 'speech', waiting: 'people' } as const
const STATE_ICONS = { spent: 'chosen', crossed: 'cross' } as const

const isPressable = ({ state = 'rest' }: DecisionButton): boolean => state === 'rest' || state === 'warned'

const keyOf = ({ shortcut }: DecisionButton, index: number): string => shortcut ?? String(index + 1)

/** Returns a guard against presses that were meant for earlier buttons, and whether it lets presses through by now. */
function usePressGuard(buttons: string) {
  const guard = useMemo(createPressGuard, [])
  const [readyButtons, setReadyButtons] = useState<string | null>(null)
  useLayoutEffect(() => {
    guard.show(buttons, performance.now())
    setReadyButtons(null)
    const timer = setTimeout(() => setReadyButtons(buttons), PRESS_GUARD_MS + 1)
    return () => clearTimeout(timer)
  }, [buttons])
  return { guard, isReady: readyButtons === buttons }
}

/** Returns the card's board, unless drawing it fails. The board's own panel reports that, and the card goes on. */
function tryGetBoard({ getBoard }: DecisionCardProps): Board | undefined {
  try {
    return getBoard?.()
  } catch {
    return undefined
  }
}

/** Reads a card to screen readers when it appears or the repeat key is pressed. Otherwise it reads only changes. */
function CardReader({ spoken, note, ...props }: DecisionCardProps & { spoken: SpokenCard; note: string }) {
  const { cardKey, deadline, hasKeys = true } = props
  const [repeatCount, setRepeatCount] = useState(0)
  /** The sentences that are read once in a round, and not with every card. */
  const known = useMemo(() => new Set<string>(), [])
  useShortcutKeys(event => {
    if (hasKeys && shortcutOf(event) === REPEAT_KEY) setRepeatCount(count => count + 1)
  })
  // An answered card stays for a moment, while its board moves on.
  const isAnswered = props.options.some(({ state }) => state === 'spent')
  const board = props.isSilent || isAnswered ? undefined : tryGetBoard(props)
  const subject = `${cardKey} ${repeatCount}`
  const readSubject = useRef('')
  function getLines(): string[] {
    const hints =
      hasKeys && spoken.options.length > 0 ? [texts.keysHint, texts.repeatHint({ key: REPEAT_KEY.toUpperCase() })] : []
    const once = [...sentencesOf(note), ...hints].filter(sentence => sentence !== '' && !known.has(sentence))
    for (const sentence of once) known.add(sentence)
    const due = deadline && readSubject.current !== subject ? [texts.dueIn({ ms: deadline.leftMs })] : []
    const isNew = props.isReplacement === true && readSubject.current !== subject
    readSubject.current = subject
    return [...(isNew ? [`${texts.card.replaced}.`] : []), ...describeCard(spoken, board), ...due, ...once]
  }
  const revision = revisionOfCard(spoken, board) + announcementKey(note)
  return <Reader subject={props.isSilent ? null : subject} revision={revision} getLines={getLines} />
}

/** Shows one decision: its deadline, the facts, one rule, and options that look alike. */
export function DecisionCard(props: DecisionCardProps) {
  const { cardKey, facts, rule, feedback = null, deadline = null, options, onPress, hasKeys = true } = props
  const buttons = JSON.stringify([cardKey, hasKeys, ...options.map(({ id }) => id)])
  const { guard, isReady } = usePressGuard(buttons)
  const press = (option: DecisionButton, input: 'key' | 'touch'): void => {
    if (guard.accepts(input, performance.now()) && isPressable(option)) onPress(option.id)
  }
  useShortcutKeys(event => {
    const option = options.find((candidate, index) => keyOf(candidate, index) === shortcutOf(event))
    if (!hasKeys || option === undefined) return
    event.preventDefault()
    press(option, 'key')
  })
  const [unfoldedKey, setUnfoldedKey] = useState<string | null>(null)
  const { missingAnswers = null } = props
  const hasOptions = options.length > 0
  const notice =
    feedback ?? (hasOptions && missingAnswers !== null ? ({ kind: 'waiting', text: missingAnswers } as const) : null)
  const isRuleHidden = props.isRuleFolded === true && unfoldedKey !== cardKey
  const isFolded = isRuleHidden && notice === null
  const spoken: SpokenCard = {
    facts,
    revision: props.revision,
    rule: isRuleHidden ? '' : (rule ?? ''),
    options: options.map((option, index) => ({ label: option.label, shortcut: hasKeys ? keyOf(option, index) : null })),
  }
  const idleNote = cardKey === 'idle' && feedback?.kind === 'remark' ? feedback.text : ''
  const line = notice?.text ?? rule ?? ''
  return (
    <section class="decision-card" aria-label={texts.decision} data-card={cardKey} data-ready={isReady || undefined}>
      <DeadlinePips deadline={deadline} />
      {props.isReplacement && (
        <p class="decision-replaced" key={`replaced ${cardKey}`} aria-hidden="true">
          {texts.card.replaced}
        </p>
      )}
      <div class="decision-head" key={cardKey}>
        <span class="decision-glyph">{props.glyph}</span>
        <h2 class={lengthClassOf(facts)}>
          <Emphasis text={facts} />
        </h2>
        {deadline !== null && (
          <span class="decision-due" role="timer">
            <Icon name="delay" />
            <b>{common.seconds.left({ ms: Math.max(0, deadline.leftMs) })}</b>
          </span>
        )}
      </div>
      <p class={`decision-rule is-${notice?.kind ?? 'rule'}`}>
        {line !== '' && (
          <>
            <Icon name={notice === null ? 'book' : FEEDBACK_ICONS[notice.kind]} sizePx={20} />
            {isFolded ? (
              <button type="button" class="decision-unfold" onClick={() => setUnfoldedKey(cardKey)}>
                {texts.card.showRule}
              </button>
            ) : (
              <span>
                <Emphasis text={line} />
              </span>
            )}
          </>
        )}
      </p>
      {props.children || (
        <KeyedOptions
          class="decision-options"
          label={texts.answers}
          subject={hasKeys ? buttons : null}
          data-count={options.length}
        >
          {!hasOptions && missingAnswers !== null && (
            <p class="decision-awaits">
              <Icon name="people" sizePx={24} />
              <span>{missingAnswers}</span>
            </p>
          )}
          {options.map((option, index) => {
            const { state = 'rest' } = option
            return (
              <button
                type="button"
                class={`decision-option is-${state}`}
                data-option={option.id}
                aria-disabled={!isPressable(option) || undefined}
                aria-keyshortcuts={hasKeys ? keyOf(option, index) : undefined}
                onPointerDown={() => guard.beginTouch(performance.now())}
                // A click that the keyboard or a screen reader made has no click count.
                onClick={event => press(option, event.detail === 0 ? 'key' : 'touch')}
              >
                <span class="decision-key" aria-hidden="true">
                  {state === 'spent' || state === 'crossed' ? <Icon name={STATE_ICONS[state]} /> : keyOf(option, index)}
                </span>
                <span class="decision-label">
                  {option.label}
                  {option.note !== undefined && <small>{option.note}</small>}
                </span>
              </button>
            )
          })}
        </KeyedOptions>
      )}
      <CardReader {...props} spoken={spoken} note={idleNote} />
      <Announcer text={props.isSilent ? null : idleNote === '' ? (feedback?.text ?? '') : ''} />
      <Announcer subject={cardKey} text={missingAnswers ?? ''} />
    </section>
  )
}
