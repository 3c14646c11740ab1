// Turns a student's presses into actions and into events of the card's state (`card-state.ts`), and turns that state
// into what the card shows. `press-guard.ts` drops a press that was meant for an earlier card. Everything here uses
// only what the node knows. Whether a press was right is the score's verdict, which arrives when the node performs it.
// Times are in ms on the page's clock, unless they are the node's `ClockMs`.

import { warningFor, judgeAnswer } from '#shared/analysis/decisions/judge-move.ts'
import { signal } from '@preact/signals'
import {
  actionsOf,
  answersTo,
  completeAction,
  situationsOf,
  waitActionFor,
  warnedActionFor,
} from '#shared/analysis/decisions/situations.ts'
import { describeRefusal } from '#shared/describe/refusals.ts'
import type { PressVerdict } from '#shared/seat/visibility.ts'
import { DELAY } from '#shared/sim/model/mistake.ts'
import type { Json, Self, Level } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { DecisionOption, Situation } from '#shared/sim/model/view/play.ts'
import { isGuided } from '#shared/sim/model/stages.ts'
import { isWait } from '#shared/sim/model/wait.ts'
import { texts } from '#text/play'
import { includesFields } from './action-queue.ts'
import type { ActionQueue } from './action-queue.ts'
import {
  FEEDBACK_MS,
  INITIAL_CARD_STATE,
  isOutdated,
  isWaitedOn,
  LINGER_MS,
  lingeringCard,
  pressWithin,
  reduceCard,
  REPLACED_MS,
  visibleOptions,
  warnedActionOf,
} from './card-state.ts'
import type { ActionForm, CardEvent, CardState, Detour, Move, StudentFilledField } from './card-state.ts'
import { assignKeys } from './option-keys.ts'
import { CONFIRM_MS_MAX, CONFIRM_MS_MIN } from './press-guard.ts'
import type { PacingView } from '#shared/analysis/decisions/self-pacing.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ActionOutcome, SeatState } from './student-round.ts'

/** Returns the fields that the student has yet to fill in. At help level L0 the node fills in none of them. */
export function missingFields(mission: Mission, level: Level, self: Self, action: PartialAction): StudentFilledField[] {
  const known = level === 'L0' ? action : completeAction(mission, self, action)
  return Object.entries(mission.protocol.actions[action.kind]?.fields ?? {}).flatMap(([name, field]) =>
    field.type === 'message' || field.type === 'request' || field.type === 'durable' || Object.hasOwn(known, name)
      ? []
      : [{ name, field }],
  )
}

const REFUSAL_MS = 5_000
/** Skipping ahead stops this long before the deadline of a situation that the student is waiting on. */
export const SKIP_MARGIN_MS = 8_000
/** A student who presses Wait this soon after the card's facts changed has not read them yet. */
export const REREAD_MS = 1_500
/** A rule is folded away after this many right answers in a row, so that the student has to recall it. */
export const RULE_STREAK_MIN = 3
/** The remark on a wasteful move takes the place of the rule for this long for each of its words. */
export const READING_MS_PER_WORD = 250
/** The id of the button that closes nested options. */
export const BACK_OPTION = 'back'

interface OptionView {
  id: string
  label: string
  note?: string | undefined
  state: 'rest' | 'spent' | 'warned'
  /** The key that presses it. */
  shortcut: string
}

export interface DecisionCardView {
  /** Null if nothing awaits the student. */
  situation: Situation | null
  /** The situation that the board should draw. It is null while the card still shows one that is settled. */
  boardSituation: Situation | null
  /** The question that nested options or a form answer. It replaces the rule. */
  prompt: string | null
  options: readonly OptionView[]
  form: ActionForm | null
  isRuleFolded: boolean
  /** Whether the card has just taken the place of one that the student had not answered. */
  isReplacement: boolean
  feedback: { kind: 'alert' | 'mistake' | 'done' | 'remark'; text: string } | null
  /** The other situations. */
  queue: readonly Situation[]
  /** Whether the student has chosen to wait in every situation, or there is none. */
  isQuiet: boolean
}

export interface DecisionCardController {
  /**
   * Returns the card for the node's current state. The other methods act on the card that this returned last. In a
   * self-paced round, `pacing` chooses the card, and no move warns.
   */
  update(seat: SeatState, isCrashed?: boolean, pacing?: PacingView): DecisionCardView
  press(optionId: string): void
  /** Handles a shortcut on the board, with the same checks as a press. */
  act(action: PartialAction): void
  submitForm(values: { readonly [name: string]: Json }): void
  /** Closes nested options, a form or a warning. */
  cancel(): void
  /** Shows the next situation of the queue instead. */
  showNext(): void
  /** Returns a test for whether a later state of the node needs the student. */
  watchForDecision(): (self: Self) => boolean
  /** Records the student's Wait choices from the node's reports. A replay has no presses to learn them from. */
  handleOutcome(outcome: ActionOutcome): void
}

export interface DecisionCardDependencies {
  now(): number
  actions: Pick<ActionQueue, 'perform' | 'queuedActions' | 'queued'>
  /** Called for a press that sends no action, such as one that opens a form. */
  onActivity(): void
  /** The student's right answers in a row under each rule, by its text. A count may go on from earlier rounds. */
  ruleStreaks?: Map<string, number>
}

/** What the card's appearance depends on. */
interface Moment {
  state: CardState
  nowMs: number
  /** Returns whether the node has yet to perform an action. */
  isQueued(this: void, action: PartialAction): boolean
}

/** Returns the option of the card that leads to an action, if any. */
const optionFor = ({ shown }: CardState, action: PartialAction): DecisionOption | undefined =>
  shown.situation?.options.find(option => actionsOf([option]).some(offered => includesFields(action, offered)))

/** Returns whether the card points out mistakes. A self-paced round has a verdict of its own after each answer. */
const showsMistakes = ({ stage, level }: SeatState, { isSelfPaced }: CardState): boolean =>
  !isSelfPaced && isGuided(stage) && (level !== 'L0' || stage !== undefined)

function warningOf(state: CardState, action: PartialAction): string | null {
  if (state.seat === null || !showsMistakes(state.seat, state)) return null
  const { mission, self } = state.seat
  const { situation } = state.shown
  if (isWait(action)) {
    const mistake = situation && judgeAnswer(mission, self, situation, action)
    return mistake?.severity === 'unsafe' ? (mission.view.describeMistake(self.id, mistake).warning ?? null) : null
  }
  const option = optionFor(state, action)
  return option?.warning ?? warningFor(mission, self, completeAction(mission, self, action), option && situation?.event)
}

function optionStateOf({ state, nowMs, isQueued }: Moment, option: DecisionOption): OptionView['state'] {
  const lingering = lingeringCard(state, nowMs)
  if (lingering !== null) return option.id === lingering.optionId ? 'spent' : 'rest'
  const { situation } = state.shown
  const warned = warnedActionOf(state)
  if (option.choice === 'wait' && warned !== null && isWait(warned)) return 'warned'
  if (option.choice === 'wait') return situation !== null && isWaitedOn(state, situation) ? 'spent' : 'rest'
  const offered = actionsOf([option])
  const isGone = state.detour === null && situation?.options.every(({ id }) => id !== option.id) === true
  const justSent = pressWithin(state, LINGER_MS, nowMs)?.action
  if (isGone || offered.some(action => isQueued(action) || (justSent && includesFields(justSent, action))))
    return 'spent'
  return offered.some(action => warned !== null && includesFields(warned, action)) ? 'warned' : 'rest'
}

function viewOptions(moment: Moment, situation: Situation | null): OptionView[] {
  const { state, nowMs } = moment
  const { detour, records } = state
  const keyOrder = situation !== null && detour === null ? records.get(situation.key)?.keyOrder : undefined
  const views = assignKeys(visibleOptions(state, nowMs), keyOrder).keyed.map(({ option, shortcut }): OptionView => {
    const { id, label, note } = option
    return { id, label, note, shortcut, state: optionStateOf(moment, option) }
  })
  if (detour === null || 'form' in detour) return views
  return [...views, { id: BACK_OPTION, label: texts.card.back, shortcut: String(views.length + 1), state: 'rest' }]
}

const setsNumber = ({ seat }: CardState, { kind }: PartialAction): boolean =>
  Object.values(seat?.mission.protocol.actions[kind]?.fields ?? {}).some(({ type }) => type === 'integer')

/** Says that the last move was wasteful, for as long as that takes to read. An unsafe move has had its warning. */
function describeWastefulMove({ state, nowMs }: Moment): string | null {
  const { seat, lastPress, detour } = state
  if (seat === null || !showsMistakes(seat, state) || detour !== null || lastPress?.wrong === undefined) return null
  const { mistake, atMs } = lastPress.wrong
  if (mistake.severity !== 'wasteful') return null
  const { advice, sentence } = seat.mission.view.describeMistake(seat.self.id, mistake)
  // The shared sentence for a delay is about a card that nobody answered.
  const reason = advice ?? (mistake.code === DELAY.code ? texts.card.needlessWait : sentence)
  const text = texts.card.wasteful({ reason })
  return nowMs - atMs < READING_MS_PER_WORD * text.split(' ').length ? text : null
}

function feedbackOf(moment: Moment): DecisionCardView['feedback'] {
  const { state, nowMs } = moment
  const { situation, alert } = state.shown
  const warning = alert?.kind === 'warning' ? warningOf(state, alert.action) : null
  if (warning !== null) return { kind: 'alert', text: warning }
  if (alert?.kind === 'refusal' && nowMs - alert.atMs < REFUSAL_MS) return { kind: 'alert', text: alert.text }
  const wasteful = describeWastefulMove(moment)
  if (wasteful !== null) return { kind: 'mistake', text: wasteful }
  const press = pressWithin(state, FEEDBACK_MS, nowMs)
  // The board shows a setting's new value, and the rule, which may depend on it, should stay visible.
  if (press?.card === null && setsNumber(state, press.action)) return null
  if (state.detour !== null || state.isSelfPaced) return null
  const hasWaited = situation !== null && state.records.get(situation.key)?.choice?.isWait === true
  const isBack = hasWaited && !isWaitedOn(state, situation) && lingeringCard(state, nowMs) === null
  // A guided card states the new facts itself, and needs this line for its rule.
  if (isBack && !isGuided(state.seat?.stage)) return { kind: 'remark', text: texts.card.cameBack }
  if (press === null) return null
  // Below another card or a status, "You chose" would read as the answer to that.
  const isAboutThisCard = situation !== null && !isBack && (press.card?.situation ?? situation).key === situation.key
  const describe = isAboutThisCard ? texts.card.youChose : texts.card.lastMove
  return { kind: 'done', text: describe({ label: press.label }) }
}

/** Asks for the first missing field if it has a few values, and otherwise for all of them in a form. */
function askFor(fields: readonly StudentFilledField[], { action, label, rootId }: Move, { peers }: Self): Detour {
  const toOptions = (name: string, values: readonly string[], names: { readonly [value: string]: string } = {}) =>
    values.map(value => ({ id: value, label: names[value] ?? value, choice: { ...action, [name]: value } }))
  for (const { name, field } of fields) {
    if (field.type === 'peer') return { rootId, prompt: label, options: toOptions(name, peers) }
    if (field.type === 'choice') return { rootId, prompt: label, options: toOptions(name, field.options, field.names) }
  }
  return { rootId, prompt: label, form: { action, fields } }
}

/** Returns what keeps a move from being made: a question for its missing fields, or the node's refusal. */
export function findObstacle(
  { mission, level, self }: Pick<SeatState, 'mission' | 'level' | 'self'>,
  move: Move,
): { detour: Detour } | { refusal: string } | null {
  const { action } = move
  const fields = missingFields(mission, level, self, action)
  if (fields.length > 0) return { detour: askFor(fields, move, self) }
  const reason = mission.protocol.actions[action.kind]?.refusal?.(self, completeAction(mission, self, action)) ?? null
  return reason === null ? null : { refusal: describeRefusal(reason, mission) }
}

/** Returns where an option leads. `detour` is the one that offers it, or null for an option of the card itself. */
export function followOption(option: DecisionOption, detour: Detour | null): 'wait' | Move | Detour {
  const { choice } = option
  if (choice === 'wait') return choice
  const rootId = detour === null ? option.id : detour.rootId
  const label = detour === null ? option.label : `${detour.prompt}: ${option.label}`
  return 'kind' in choice ? { action: choice, label, rootId } : { rootId, prompt: label, options: choice.options }
}

/** Creates the controller of one student's card, for one round. */
export function createDecisionCardController({
  now,
  actions,
  onActivity,
  ruleStreaks = new Map(),
}: DecisionCardDependencies): DecisionCardController {
  /** Re-renders the card after a press. The state is no signal, because `update` changes it during rendering. */
  const version = signal(0)
  let state = INITIAL_CARD_STATE

  function dispatch(event: CardEvent, nowMs = now()): void {
    state = reduceCard(state, event, nowMs)
  }

  /** Handles a press that sends no action. */
  function dispatchActivity(event: CardEvent): void {
    dispatch(event)
    onActivity()
  }

  const isQueued = (action: PartialAction): boolean =>
    actions.queuedActions().some(queued => includesFields(queued, action))

  /** Sends an action. `situation` is the card that it answers, if any. */
  function perform(action: PartialAction, situation: Situation | undefined): void {
    function onJudged({ mistake }: PressVerdict): void {
      if (mistake !== null) dispatch({ kind: 'judged-wrong', action, mistake })
      if (situation === undefined) return
      ruleStreaks.set(situation.rule, mistake === null ? (ruleStreaks.get(situation.rule) ?? 0) + 1 : 0)
    }
    actions.perform(JSON.stringify(action), action, () => dispatch({ kind: 'rejected', action }), onJudged)
  }

  function send(move: Move): void {
    dispatch({ kind: 'sent', move })
    perform(move.action, state.lastPress?.card?.situation)
  }

  /** Sends a move, or warns first. A warned press on a card is its answer, so it is recorded too. */
  function sendOrWarn(move: Move): void {
    const { action } = move
    const { situation, alert } = state.shown
    if (warningOf(state, action) === null) return send(move)
    if (alert?.kind === 'warning' && JSON.stringify(alert.action) === JSON.stringify(action))
      return now() - alert.atMs >= CONFIRM_MS_MIN ? send(move) : undefined
    dispatch({ kind: 'alerted', alert: { kind: 'warning', action, clockMs: state.seat?.self.clockMs } })
    const index = situation === null ? -1 : answersTo(situation).findIndex(answer => includesFields(action, answer))
    if (situation === null || index < 0) return onActivity()
    perform(warnedActionFor(situation, index), situation)
  }

  /** Sends a move, unless it is incomplete, impossible, or has a warning that the student has not confirmed. */
  function attempt(move: Move): void {
    if (state.seat === null || isQueued(move.action)) return
    const obstacle = findObstacle(state.seat, move)
    if (obstacle === null) sendOrWarn(move)
    else if ('detour' in obstacle) dispatchActivity({ kind: 'detour-opened', detour: obstacle.detour })
    else dispatchActivity({ kind: 'alerted', alert: { kind: 'refusal', text: obstacle.refusal } })
  }

  /**
   * Waiting hides the situation until its next change, so it must not apply to a change that the student has not seen.
   * It then applies to the revision that they read, and the card comes back. The guided stage spares them that if
   * waiting is still right. Any other stage would give the answer away by doing so.
   */
  function wait({ id: rootId, label }: DecisionOption): void {
    const { seat } = state
    const { situation, revised } = state.shown
    if (situation === null || seat === null) return
    const action = waitActionFor(situation)
    const isKnownRight = isGuided(seat.stage) && judgeAnswer(seat.mission, seat.self, situation, action) === null
    if (revised === null || now() - revised.atMs >= REREAD_MS || isKnownRight) sendOrWarn({ action, label, rootId })
    else send({ action: waitActionFor(revised.from), label, rootId })
  }

  function press(optionId: string): void {
    const { detour } = state
    const nowMs = now()
    if (isOutdated(state) || lingeringCard(state, nowMs) !== null) return
    if (detour !== null && optionId === BACK_OPTION) return dispatch({ kind: 'cancelled' })
    const option = visibleOptions(state, nowMs).find(({ id }) => id === optionId)
    if (option === undefined || optionStateOf({ state, nowMs, isQueued }, option) === 'spent') return
    const next = followOption(option, detour)
    if (next === 'wait') wait(option)
    else if ('action' in next) attempt(next)
    else dispatchActivity({ kind: 'detour-opened', detour: next })
  }

  function update(seat: SeatState, isCrashed = false, pacing?: PacingView): DecisionCardView {
    // Reading the signals subscribes the component that is rendering.
    void [version.value, actions.queued.value]
    const nowMs = now()
    if (isCrashed) dispatch({ kind: 'crashed' })
    const isSelfPaced = pacing !== undefined
    const pending = isCrashed ? [] : situationsOf(seat.mission, seat.level, seat.self)
    const situations = pending.filter(({ key }) => !isSelfPaced || (pacing.question !== null && key === pacing.key))
    const {
      shown: { alert },
      lastPress,
    } = state
    // While the round's time stands still, a warning can be read for any length of time.
    const hasLapsed =
      alert?.kind === 'warning' &&
      ((nowMs - alert.atMs > CONFIRM_MS_MAX && seat.self.clockMs !== alert.clockMs) ||
        warningOf({ ...state, seat, isSelfPaced }, alert.action) === null)
    if (hasLapsed) dispatch({ kind: 'warning-lapsed' })
    const isPressQueued = lastPress !== null && !isWait(lastPress.action) && isQueued(lastPress.action)
    dispatch({ kind: 'updated', seat, isSelfPaced, situations, isPressQueued }, nowMs)

    const moment = { state, nowMs, isQueued }
    const { detour } = state
    const lingering = lingeringCard(state, nowMs)
    const situation = lingering?.situation ?? state.shown.situation
    return {
      situation,
      boardSituation: pending.find(({ key }) => key === (situation ?? pacing)?.key) ?? null,
      prompt: detour?.prompt ?? null,
      options: viewOptions(moment, situation),
      form: detour !== null && 'form' in detour ? detour.form : null,
      isRuleFolded: !pacing && (ruleStreaks.get(situation?.rule ?? '') ?? 0) >= RULE_STREAK_MIN && lingering === null,
      isReplacement: situation !== null && state.replacedAtMs !== null && nowMs - state.replacedAtMs < REPLACED_MS,
      feedback: feedbackOf(moment),
      queue: situations.filter(({ key }) => key !== situation?.key),
      isQuiet: situations.every(one => isWaitedOn(state, one)),
    }
  }

  /** Wraps a handler so that the card renders again after it. */
  const rendering =
    <A extends unknown[]>(handler: (...args: A) => void) =>
    (...args: A): void => {
      handler(...args)
      version.value++
    }

  return {
    update,
    press: rendering(press),
    act: rendering(action => {
      const { seat } = state
      if (seat === null) return
      const option = optionFor(state, action)
      const label = option?.label ?? seat.mission.protocol.actions[action.kind]?.label(seat.self) ?? action.kind
      attempt({ action, label, rootId: option?.id ?? null })
    }),
    submitForm: rendering(values => {
      const { detour } = state
      if (detour !== null && 'form' in detour)
        attempt({ action: { ...detour.form.action, ...values }, label: detour.prompt, rootId: detour.rootId })
    }),
    cancel: rendering(() => dispatch({ kind: 'cancelled' })),
    showNext: rendering(() => dispatch({ kind: 'next-picked' })),
    watchForDecision() {
      if (state.seat === null) return () => true
      const { mission, level, self: start } = state.seat
      const isUrgent = ({ deadlineMs }: Situation, { clockMs }: Self): boolean =>
        deadlineMs !== null && deadlineMs - clockMs <= SKIP_MARGIN_MS
      return self =>
        situationsOf(mission, level, self).some(
          situation => !isWaitedOn(state, situation) || (isUrgent(situation, self) && !isUrgent(situation, start)),
        )
    },
    handleOutcome(outcome) {
      if (typeof outcome === 'string') return
      for (const action of 'kind' in outcome ? [outcome] : outcome.waiting)
        if (isWait(action)) dispatch({ kind: 'wait-reported', action })
    },
  }
}
