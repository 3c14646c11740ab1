// Decides which situation the decision card shows, and turns presses into actions. A card stays until it is settled,
// the student chooses to wait, or one arrives that unblocks it. `press-guard.ts` then drops a press that was meant for
// the old card. Everything here uses only what the node knows. Times are in ms on the page's clock, unless they are the
// node's `ClockMs`.

import { warningFor, judgeAnswer } from '#shared/analysis/decisions/judge-move.ts'
import { signal } from '@preact/signals'
import {
  actionsOf,
  answersTo,
  chooseCard,
  completeAction,
  situationsOf,
  waitActionFor,
  warnedActionFor,
} from '#shared/analysis/decisions/situations.ts'
import { describeRefusal } from '#shared/describe/refusals.ts'
import type { Json, Self, Level } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { DecisionOption, Situation } from '#shared/sim/model/view/play.ts'
import { isGuided } from '#shared/sim/model/stages.ts'
import { isWait, WAIT_KIND } from '#shared/sim/model/wait.ts'
import { texts } from '#text/play'
import { includesFields } from './action-queue.ts'
import type { ActionQueue } from './action-queue.ts'
import { assignKeys } from './option-keys.ts'
import { CONFIRM_MS_MAX, CONFIRM_MS_MIN } from './press-guard.ts'
import type { PacingView } from '#shared/analysis/decisions/self-pacing.ts'
import type { Field } from '#shared/sim/model/fields.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ActionOutcome, SeatState } from './student-round.ts'

/** A field of an action that the student must fill in. */
type StudentFilledField = {
  name: string
  field: Extract<Field, { type: 'integer' | 'choice' | 'peer' | 'stamp' }>
}

/** Returns the fields that the student has yet to fill in. At help level L0 the node fills in none of them. */
export function missingFields(mission: Mission, level: Level, self: Self, action: PartialAction): StudentFilledField[] {
  const known = level === 'L0' ? action : completeAction(mission, self, action)
  return Object.entries(mission.protocol.actions[action.kind]?.fields ?? {}).flatMap(([name, field]) =>
    field.type === 'message' || field.type === 'request' || field.type === 'durable' || Object.hasOwn(known, name)
      ? []
      : [{ name, field }],
  )
}

/** A card that a press has settled stays for this long, so that the student sees the answer to the press. */
export const LINGER_MS = 500
/** The card says what the student did for this long after the node has done it. */
const FEEDBACK_MS = 1_500
const REFUSAL_MS = 5_000
/** Skipping ahead stops this long before the deadline of a situation that the student is waiting on. */
export const SKIP_MARGIN_MS = 8_000
/** A student who presses Wait this soon after the card's facts changed has not read them yet. */
export const REREAD_MS = 1_500
/**
 * A rule is folded away once the student has acted under it this often, so that they recall it instead of reading it.
 */
export const RULE_USES_MAX = 3
const BACK_OPTION = 'back'

interface OptionView {
  id: string
  label: string
  note?: string | undefined
  state: 'rest' | 'spent' | 'warned'
  /** The key that presses it. */
  shortcut: string
}

/** A form for the numbers that an action lacks. */
export interface ActionForm {
  action: PartialAction
  fields: readonly StudentFilledField[]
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
  feedback: { kind: 'alert' | 'done' | 'remark'; text: string } | null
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
  /** How often the student has acted under each rule, by its text. The count may go on from earlier rounds. */
  ruleUses?: Map<string, number>
}

/** Further options or a form. `rootId` is the option that led there, or null for a shortcut on the board. */
type Detour = { rootId: string | null; prompt: string } & (
  | { options: readonly DecisionOption[] }
  | { form: ActionForm }
)

interface Press {
  /** The card as it was, or null if the action was none of its options. */
  card: { situation: Situation; options: readonly DecisionOption[]; optionId: string } | null
  action: PartialAction
  label: string
  /** The last time at which the node had not performed the action yet. */
  pendingAtMs: number
}

const waitIdOf = (situation: Situation): Json | undefined => waitActionFor(situation)['situation']

/** Creates the controller of one student's card, for one round. */
export function createDecisionCardController({
  now,
  actions,
  onActivity,
  ruleUses = new Map(),
}: DecisionCardDependencies): DecisionCardController {
  /** Re-renders the card after a press. */
  const version = signal(0)
  let seat: SeatState | null = null
  let isSelfPaced = false
  let situations: readonly Situation[] = []
  let current: Situation | null = null
  /** The revisions in which the student has chosen to wait, oldest first. */
  let waitIds: (Json | undefined)[] = []
  let detour: Detour | null = null
  let warned: { action: PartialAction; atMs: number } | null = null
  let refusal: { text: string; atMs: number } | null = null
  let lastPress: Press | null = null
  /** The revision on which the student was deciding when the card last changed, and when that was. */
  let revised: { from: Situation; atMs: number } | null = null
  /** Whether the student picked the card from the queue. */
  let isPicked = false
  /** The pending situations on which the student's last press was Wait, by key. */
  const waitedKeys = new Set<string>()
  /** The ids of the options that each pending situation has had, in the order of their number keys. */
  const keyOrders = new Map<string, string[]>()
  /** The option that the student chose last in each pending situation. */
  const chosenIds = new Map<string, string>()
  /** An option that was chosen and then left the current card. It keeps its slot, so that the others keep theirs. */
  let vanished: { option: DecisionOption; index: number; slotCount: number } | null = null

  const isWaitedOn = (situation: Situation): boolean => waitIds.includes(waitIdOf(situation))
  /** Whether the card's situation is gone. Its actions may then name a request or a message that is gone too. */
  const isOutdated = (): boolean => current !== null && situations.every(({ key }) => key !== current?.key)
  const isQueued = (action: PartialAction): boolean =>
    actions.queuedActions().some(queued => includesFields(queued, action))
  const setsNumber = ({ kind }: PartialAction): boolean =>
    Object.values(seat?.mission.protocol.actions[kind]?.fields ?? {}).some(({ type }) => type === 'integer')
  const pressWithin = (ms: number): Press | null =>
    lastPress !== null && now() - lastPress.pendingAtMs < ms ? lastPress : null

  function show(situation: Situation | null, isDeciding = false): void {
    if (situation?.key !== current?.key) {
      vanished = refusal = warned = revised = null
      isPicked = false
      if (detour?.rootId !== null) detour = null
    } else if (current !== null && situation?.revision !== current.revision && isDeciding)
      revised = { from: current, atMs: now() }
    current = situation
  }

  function chooseSituation(): Situation | null {
    const same = situations.find(({ key }) => key === current?.key)
    if (detour !== null && (same !== undefined || detour.rootId === null)) return same ?? null
    if (same !== undefined && !isWaitedOn(same) && (isPicked || warned !== null)) return same
    return chooseCard(situations, current, isWaitedOn)
  }

  /** Returns the card that was pressed last, if it is settled or waited on but should still be seen. */
  function lingeringCard(): Press['card'] {
    const press = pressWithin(LINGER_MS)
    if (press === null) return null
    const successor = situations.find(({ key }) => key === press.card?.situation.key)
    return successor === undefined || isWait(press.action) || isWaitedOn(successor) ? press.card : null
  }

  function slotsOf({ options }: Situation): readonly DecisionOption[] {
    const gone = vanished
    return gone !== null && options.length === gone.slotCount - 1 && options.every(({ id }) => id !== gone.option.id)
      ? options.toSpliced(gone.index, 0, gone.option)
      : options
  }

  function warningOf(action: PartialAction): string | null {
    if (seat === null || isSelfPaced || !isGuided(seat.stage) || (seat.level === 'L0' && seat.stage === undefined))
      return null
    const { mission, self } = seat
    if (isWait(action)) {
      const mistake = current && judgeAnswer(mission, self, current, action)
      return mistake?.severity === 'unsafe' ? (mission.view.describeMistake(self.id, mistake).warning ?? null) : null
    }
    const option = current?.options.find(one => actionsOf([one]).some(offered => includesFields(action, offered)))
    return option?.warning ?? warningFor(mission, self, completeAction(mission, self, action), option && current?.event)
  }

  function stateOf(option: DecisionOption): OptionView['state'] {
    if (option.choice === 'wait' && warned !== null && isWait(warned.action)) return 'warned'
    if (option.choice === 'wait') return current !== null && isWaitedOn(current) ? 'spent' : 'rest'
    const offered = actionsOf([option])
    const isGone = detour === null && current?.options.every(({ id }) => id !== option.id) === true
    const justSent = pressWithin(LINGER_MS)?.action
    if (isGone || offered.some(action => isQueued(action) || (justSent && includesFields(justSent, action))))
      return 'spent'
    return offered.some(action => warned !== null && includesFields(warned.action, action)) ? 'warned' : 'rest'
  }

  function visibleOptions(): readonly DecisionOption[] {
    if (detour === null) return current === null ? [] : slotsOf(current)
    return 'options' in detour ? detour.options : []
  }

  function feedback(): DecisionCardView['feedback'] {
    const warning = warned === null ? null : warningOf(warned.action)
    if (warning !== null) return { kind: 'alert', text: warning }
    if (refusal !== null && now() - refusal.atMs < REFUSAL_MS) return { kind: 'alert', text: refusal.text }
    const press = pressWithin(FEEDBACK_MS)
    // The board shows a setting's new value, and the rule, which may depend on it, should stay visible.
    if (press?.card === null && setsNumber(press.action)) return null
    if (detour !== null || isSelfPaced) return null
    const isLingering = lingeringCard() !== null
    const isBack = !isLingering && current !== null && waitedKeys.has(current.key) && !isWaitedOn(current)
    // A guided card states the new facts itself, and needs this line for its rule.
    if (isBack && !isGuided(seat?.stage)) return { kind: 'remark', text: texts.card.cameBack }
    if (press === null) return null
    // Below another card, a status or a bet, "You chose" would read as the answer to that.
    const isAboutThisCard = current !== null && !isBack && (press.card?.situation ?? current).key === current.key
    const describe = isAboutThisCard ? texts.card.youChose : texts.card.lastMove
    return { kind: 'done', text: describe({ label: press.label }) }
  }

  function send(action: PartialAction, label: string, rootId: string | null): void {
    const options = current === null ? [] : slotsOf(current)
    const index = options.findIndex(({ id }) => id === rootId)
    const option = options[index]
    const card = current === null || option === undefined ? null : { situation: current, options, optionId: option.id }
    const press: Press = { card, action, label, pendingAtMs: now() }
    if (action.kind === WAIT_KIND) waitIds.push(action['situation'])
    else if (option !== undefined) vanished = { option, index, slotCount: options.length }
    if (card !== null && action.kind !== WAIT_KIND)
      ruleUses.set(card.situation.rule, (ruleUses.get(card.situation.rule) ?? 0) + 1)
    if (card !== null) chosenIds.set(card.situation.key, card.optionId)
    if (card !== null) waitedKeys[isWait(action) ? 'add' : 'delete'](card.situation.key)
    lastPress = press
    detour = warned = refusal = revised = null
    actions.perform(JSON.stringify(action), action, () => {
      if (action.kind === WAIT_KIND) waitIds = waitIds.filter(id => id !== action['situation'])
      if (lastPress === press) lastPress = null
    })
  }

  /** Asks for the first missing field if it has a few values, and otherwise for all of them in a form. */
  function askFor(fields: readonly StudentFilledField[], action: PartialAction, label: string, rootId: string | null) {
    const toOptions = (name: string, values: readonly string[], names: { readonly [value: string]: string } = {}) =>
      values.map(value => ({ id: value, label: names[value] ?? value, choice: { ...action, [name]: value } }))
    for (const { name, field } of fields) {
      if (field.type === 'peer') return { rootId, prompt: label, options: toOptions(name, seat?.self.peers ?? []) }
      if (field.type === 'choice')
        return { rootId, prompt: label, options: toOptions(name, field.options, field.names) }
    }
    return { rootId, prompt: label, form: { action, fields } }
  }

  /** Sends an action, unless it is incomplete, impossible, or has a warning that the student has not confirmed. */
  function attempt(action: PartialAction, label: string, rootId: string | null): void {
    if (seat === null || isQueued(action)) return
    const { mission, level, self } = seat
    refusal = null
    const fields = missingFields(mission, level, self, action)
    if (fields.length > 0) {
      detour = askFor(fields, action, label, rootId)
      warned = null
      return onActivity()
    }
    const reason = mission.protocol.actions[action.kind]?.refusal?.(self, completeAction(mission, self, action)) ?? null
    if (reason !== null) {
      warned = null
      refusal = { text: describeRefusal(reason, mission), atMs: now() }
      return onActivity()
    }
    sendOrWarn(action, label, rootId)
  }

  /** Sends an action, or warns first. A warned press on a card is its answer, so it is recorded too. */
  function sendOrWarn(action: PartialAction, label: string, rootId: string | null): void {
    if (warningOf(action) === null) return send(action, label, rootId)
    if (warned === null || JSON.stringify(warned.action) !== JSON.stringify(action)) {
      warned = { action, atMs: now() }
      refusal = null
      const index = current === null ? -1 : answersTo(current).findIndex(answer => includesFields(action, answer))
      if (current === null || index < 0) return onActivity()
      const note = warnedActionFor(current, index)
      return actions.perform(JSON.stringify(note), note)
    }
    if (now() - warned.atMs >= CONFIRM_MS_MIN) send(action, label, rootId)
  }

  /**
   * Waiting hides the situation until its next change, so it must not apply to a change that the student has not seen.
   * It then applies to the revision that they read, and the card comes back. The guided stage spares them that if
   * waiting is still right. Any other stage would give the answer away by doing so.
   */
  function wait({ id, label }: DecisionOption): void {
    if (current === null || seat === null) return
    const action = waitActionFor(current)
    const isKnownRight = isGuided(seat.stage) && judgeAnswer(seat.mission, seat.self, current, action) === null
    if (revised === null || now() - revised.atMs >= REREAD_MS || isKnownRight) sendOrWarn(action, label, id)
    else send(waitActionFor(revised.from), label, id)
  }

  function viewOptions(situation: Situation | null, lingering: Press['card']): OptionView[] {
    const isOnCard = situation !== null && detour === null
    const earlier = isOnCard ? keyOrders.get(situation.key) : undefined
    const options = lingering?.options ?? visibleOptions()
    // Once the student's own move has replaced the option that they chose, the card asks a new question.
    const isNewQuestion = earlier?.some(
      id => id === chosenIds.get(situation?.key ?? '') && options.every(option => option.id !== id),
    )
    const { keyed, order } = assignKeys(options, isNewQuestion ? undefined : earlier)
    if (isOnCard) keyOrders.set(situation.key, order)
    const views = keyed.map(({ option, shortcut }): OptionView => {
      const { id, label, note } = option
      const state = lingering === null ? stateOf(option) : id === lingering.optionId ? 'spent' : 'rest'
      return { id, label, note, shortcut, state }
    })
    if (detour === null || 'form' in detour) return views
    return [...views, { id: BACK_OPTION, label: texts.card.back, shortcut: String(views.length + 1), state: 'rest' }]
  }

  function press(optionId: string): void {
    if (isOutdated() || lingeringCard() !== null) return
    if (detour !== null && optionId === BACK_OPTION) return cancel()
    const option = visibleOptions().find(({ id }) => id === optionId)
    if (option === undefined || stateOf(option) === 'spent') return
    const { choice } = option
    const rootId = detour === null ? option.id : detour.rootId
    const label = detour === null ? option.label : `${detour.prompt}: ${option.label}`
    if (choice === 'wait') wait(option)
    else if ('kind' in choice) attempt(choice, label, rootId)
    else {
      detour = { rootId, prompt: label, options: choice.options }
      warned = refusal = null
      onActivity()
    }
  }

  function cancel(): void {
    detour = warned = refusal = null
  }

  /** Wraps a handler so that the card renders again after it. */
  const rendering =
    <A extends unknown[]>(handler: (...args: A) => void) =>
    (...args: A): void => {
      handler(...args)
      version.value++
    }

  return {
    update(next, isCrashed = false, pacing) {
      // Reading the signals subscribes the component that is rendering.
      void [version.value, actions.queued.value]
      if (isCrashed) current = detour = lastPress = vanished = refusal = warned = revised = null
      seat = next
      isSelfPaced = pacing !== undefined
      const pending = isCrashed ? [] : situationsOf(next.mission, next.level, next.self)
      situations = pending.filter(({ key }) => pacing === undefined || (pacing.question !== null && key === pacing.key))
      const isDeciding = !isSelfPaced && current !== null && !isWaitedOn(current) && pressWithin(FEEDBACK_MS) === null
      const openIds = situations.map(waitIdOf)
      waitIds = waitIds.filter(id => openIds.includes(id))
      if (lastPress !== null && lastPress.action.kind !== WAIT_KIND && isQueued(lastPress.action))
        lastPress.pendingAtMs = now()
      if (isOutdated()) warned = null
      if (warned !== null && (now() - warned.atMs > CONFIRM_MS_MAX || warningOf(warned.action) === null)) warned = null
      const lingering = lingeringCard()
      if (lingering === null) show(chooseSituation(), isDeciding)
      const situation = lingering?.situation ?? current
      for (const key of keyOrders.keys()) {
        if (key === situation?.key || situations.some(other => other.key === key)) continue
        keyOrders.delete(key)
        chosenIds.delete(key)
        waitedKeys.delete(key)
      }
      const options = viewOptions(situation, lingering)
      return {
        situation,
        boardSituation: pending.find(({ key }) => key === (situation ?? pacing)?.key) ?? null,
        prompt: detour?.prompt ?? null,
        options,
        form: detour !== null && 'form' in detour ? detour.form : null,
        isRuleFolded: pacing
          ? !pacing.question?.showsRule
          : (ruleUses.get(situation?.rule ?? '') ?? 0) >= RULE_USES_MAX && lingering === null,
        feedback: feedback(),
        queue: situations.filter(({ key }) => key !== situation?.key),
        isQuiet: situations.every(isWaitedOn),
      }
    },
    press: rendering(press),
    act: rendering(action => {
      if (seat === null) return
      const option = current?.options.find(item => actionsOf([item]).some(offered => includesFields(action, offered)))
      const label = option?.label ?? seat.mission.protocol.actions[action.kind]?.label(seat.self) ?? action.kind
      attempt(action, label, option?.id ?? null)
    }),
    submitForm: rendering(values => {
      if (detour !== null && 'form' in detour)
        attempt({ ...detour.form.action, ...values }, detour.prompt, detour.rootId)
    }),
    cancel: rendering(cancel),
    showNext: rendering(() => {
      const open = situations.filter(situation => !isWaitedOn(situation))
      const candidates = open.length > 0 ? open : situations
      const index = candidates.findIndex(({ key }) => key === current?.key)
      detour = lastPress = null
      show(candidates[(index + 1) % candidates.length] ?? null)
      isPicked = true
    }),
    watchForDecision() {
      if (seat === null) return () => true
      const { mission, level, self: start } = seat
      const isUrgent = ({ deadlineMs }: Situation, { clockMs }: Self): boolean =>
        deadlineMs !== null && deadlineMs - clockMs <= SKIP_MARGIN_MS
      return self =>
        situationsOf(mission, level, self).some(
          situation => !isWaitedOn(situation) || (isUrgent(situation, self) && !isUrgent(situation, start)),
        )
    },
    handleOutcome(outcome) {
      if (typeof outcome === 'string') return
      for (const action of 'kind' in outcome ? [outcome] : outcome.waiting)
        if (action.kind === WAIT_KIND) waitIds.push((action as PartialAction)['situation'])
    },
  }
}
