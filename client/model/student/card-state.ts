// The state of a student's decision card, and the events that change it. `reduceCard` is pure, and is the only code
// that changes this state. A card stays until it is settled, the student chooses to wait, or one arrives that unblocks
// it. Times are in ms on the page's clock.

import { chooseCard, waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { unreachable } from '#shared/sim/model/assert.ts'
import type { Field } from '#shared/sim/model/fields.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { DecisionOption, Situation } from '#shared/sim/model/view/play.ts'
import { isWait } from '#shared/sim/model/wait.ts'
import { assignKeys } from './option-keys.ts'
import type { SeatState } from './student-round.ts'

/** A card that a press has settled stays for this long, so that the student sees the answer to the press. */
export const LINGER_MS = 500
/** The card says what the student did for this long after the node has done it. */
export const FEEDBACK_MS = 1_500

/** A card is marked as new for this long after it, or an empty card, took the place of an unanswered one. */
export const REPLACED_MS = 3_000

/** A field of an action that the student must fill in. */
export type StudentFilledField = {
  name: string
  field: Extract<Field, { type: 'integer' | 'choice' | 'peer' | 'stamp' }>
}

/** A form for the numbers that an action lacks. */
export interface ActionForm {
  action: PartialAction
  fields: readonly StudentFilledField[]
}

/** Further options or a form. `rootId` is the option that led there, or null for a shortcut on the board. */
export type Detour = { rootId: string | null; prompt: string } & (
  | { options: readonly DecisionOption[] }
  | { form: ActionForm }
)

/** An action that the student has chosen. `rootId` is as in `Detour`. */
export interface Move {
  action: PartialAction
  label: string
  rootId: string | null
}

/** A move that was sent to the node. */
interface Press extends Omit<Move, 'rootId'> {
  /** The card as it was, or null if the action was none of its options. */
  card: { situation: Situation; options: readonly DecisionOption[]; optionId: string } | null
  /** The last time at which the node had not performed the action yet. */
  pendingAtMs: number
  /** Set once the page has learnt that the score counts it as wrong. */
  wrong?: { mistake: Mistake; atMs: number }
}

/** Why a move was not sent: it needs a second press, or the node would refuse it. `clockMs` is on the node's clock. */
type Alert = { kind: 'warning'; action: PartialAction; clockMs: number | undefined } | { kind: 'refusal'; text: string }

/** What is remembered about a situation for as long as it is pending, also while it is in the queue. */
interface SituationRecord {
  /** The ids of the options that it has had, in the order of their number keys. */
  keyOrder: readonly string[]
  /** The student's last press on it. */
  choice?: { optionId: string; isWait: boolean }
}

/** What is on the card. Another situation replaces all of it. */
interface Shown {
  situation: Situation | null
  /** Whether the student picked it from the queue. */
  isPicked: boolean
  alert: (Alert & { atMs: number }) | null
  /** The revision on which the student was deciding when the card last changed, and when that was. */
  revised: { from: Situation; atMs: number } | null
  /** An option that was chosen and then left the card. It keeps its slot, so that the others keep theirs. */
  vanished: { option: DecisionOption; index: number; slotCount: number } | null
}

export interface CardState {
  /** Null until the first update. */
  seat: SeatState | null
  isSelfPaced: boolean
  /** Everything that awaits the student. */
  situations: readonly Situation[]
  /** By the situation's key. */
  records: ReadonlyMap<string, SituationRecord>
  /** The revisions in which the student has chosen to wait, as a recording names them. */
  waitIds: readonly (Json | undefined)[]
  shown: Shown
  detour: Detour | null
  lastPress: Press | null
  /** When the keys lost their meaning while the student was still deciding. Null from their next move on. */
  replacedAtMs: number | null
}

/** The node's latest state. `isPressQueued` says whether it has yet to perform the last press. */
type NodeUpdate = Pick<CardState, 'seat' | 'isSelfPaced' | 'situations'> & { isPressQueued: boolean }

export type CardEvent =
  | ({ kind: 'updated' } & NodeUpdate)
  | { kind: 'crashed' }
  | { kind: 'next-picked' }
  | { kind: 'detour-opened'; detour: Detour }
  | { kind: 'cancelled' }
  | { kind: 'alerted'; alert: Alert }
  | { kind: 'warning-lapsed' }
  | { kind: 'sent'; move: Move }
  | { kind: 'rejected'; action: PartialAction }
  | { kind: 'judged-wrong'; action: PartialAction; mistake: Mistake }
  | { kind: 'wait-reported'; action: PartialAction }

const NOTHING_SHOWN: Shown = { situation: null, isPicked: false, alert: null, revised: null, vanished: null }

export const INITIAL_CARD_STATE: CardState = {
  seat: null,
  isSelfPaced: false,
  situations: [],
  records: new Map(),
  waitIds: [],
  shown: NOTHING_SHOWN,
  detour: null,
  lastPress: null,
  replacedAtMs: null,
}

const waitIdOf = (situation: Situation): Json | undefined => waitActionFor(situation)['situation']

/** Returns whether the student has chosen to wait in this revision of a situation. */
export const isWaitedOn = ({ waitIds }: CardState, situation: Situation): boolean =>
  waitIds.includes(waitIdOf(situation))

/** Returns the latest revision of a situation, or undefined if it is no longer pending. */
const latestOf = ({ situations }: CardState, situation: Situation | null | undefined): Situation | undefined =>
  situations.find(({ key }) => key === situation?.key)

/** Returns whether the card's situation is gone. Its actions may then name a request or a message that is gone too. */
export const isOutdated = (state: CardState): boolean =>
  state.shown.situation !== null && latestOf(state, state.shown.situation) === undefined

/** Returns the action that awaits its second press, if any. */
export const warnedActionOf = ({ shown: { alert } }: CardState): PartialAction | null =>
  alert?.kind === 'warning' ? alert.action : null

/** Returns the last press, if the node has not performed it or did so less than `ms` ago. */
export const pressWithin = ({ lastPress }: CardState, ms: number, nowMs: number): Press | null =>
  lastPress !== null && nowMs - lastPress.pendingAtMs < ms ? lastPress : null

/** Returns the card that was pressed last, if it is settled or waited on but should still be seen. */
export function lingeringCard(state: CardState, nowMs: number): Press['card'] {
  const press = pressWithin(state, LINGER_MS, nowMs)
  if (press === null) return null
  const successor = latestOf(state, press.card?.situation)
  return successor === undefined || isWait(press.action) || isWaitedOn(state, successor) ? press.card : null
}

function slotsOf({ situation, vanished }: Shown): readonly DecisionOption[] {
  const options = situation?.options ?? []
  const keepsSlot = options.length + 1 === vanished?.slotCount && options.every(({ id }) => id !== vanished.option.id)
  return keepsSlot ? options.toSpliced(vanished.index, 0, vanished.option) : options
}

/** Returns the options that the student sees, apart from the one that leads back from a detour. */
export function visibleOptions(state: CardState, nowMs: number): readonly DecisionOption[] {
  const { shown, detour } = state
  const current = detour === null ? slotsOf(shown) : 'options' in detour ? detour.options : []
  return lingeringCard(state, nowMs)?.options ?? current
}

const withShown = (state: CardState, change: Partial<Shown>): CardState => ({
  ...state,
  shown: { ...state.shown, ...change },
})

function withRecord(state: CardState, key: string, change: Partial<SituationRecord>): CardState {
  const record = { keyOrder: [], ...state.records.get(key), ...change }
  return { ...state, records: new Map(state.records).set(key, record) }
}

/** Puts a situation on the card. Only a detour from the board outlasts the situation that was there. */
function show(state: CardState, situation: Situation | null): CardState {
  if (situation?.key === state.shown.situation?.key) return withShown(state, { situation })
  return {
    ...state,
    shown: { ...NOTHING_SHOWN, situation },
    detour: state.detour?.rootId === null ? state.detour : null,
  }
}

function chooseSituation(state: CardState): Situation | null {
  const { situations, shown, detour } = state
  const same = latestOf(state, shown.situation)
  if (detour !== null && (same !== undefined || detour.rootId === null)) return same ?? null
  if (same !== undefined && !isWaitedOn(state, same) && (shown.isPicked || warnedActionOf(state) !== null)) return same
  return chooseCard(situations, shown.situation, situation => isWaitedOn(state, situation))
}

/** Forgets the situations that are gone, and gives the options on screen their keys. */
function updateRecords(before: CardState, nowMs: number): CardState {
  const situation = lingeringCard(before, nowMs)?.situation ?? before.shown.situation
  const keys = new Set([situation, ...before.situations].map(one => one?.key))
  const state = { ...before, records: new Map([...before.records].filter(([key]) => keys.has(key))) }
  if (situation === null || state.detour !== null) return state
  const options = visibleOptions(state, nowMs)
  const { keyOrder = [], choice } = state.records.get(situation.key) ?? {}
  // Once the student's own move has replaced the option that they chose, the card asks a new question.
  const isNewQuestion = keyOrder.some(id => id === choice?.optionId && options.every(option => option.id !== id))
  return withRecord(state, situation.key, { keyOrder: assignKeys(options, isNewQuestion ? [] : keyOrder).order })
}

/** Identifies what key 1 does. */
const firstKeyOf = ({ shown: { situation }, records }: CardState): string =>
  JSON.stringify(situation && [situation.key, records.get(situation.key)?.keyOrder[0]])

/** Returns whether the student has yet to answer the card, and can be about to press one of its keys. */
function isDeciding(state: CardState, nowMs: number): boolean {
  const { situation } = state.shown
  if (situation === null || state.isSelfPaced || isWaitedOn(state, situation)) return false
  return pressWithin(state, FEEDBACK_MS, nowMs)?.card?.situation.key !== situation.key
}

function onUpdated(before: CardState, update: NodeUpdate, nowMs: number): CardState {
  const { seat, isSelfPaced, situations, isPressQueued } = update
  const { lastPress } = before
  const openIds = situations.map(waitIdOf)
  let state: CardState = {
    ...before,
    seat,
    isSelfPaced,
    situations,
    // A self-paced round shows only the card that it asks, which may be one that was wrongly waited on.
    waitIds: isSelfPaced ? [] : before.waitIds.filter(id => openIds.includes(id)),
    lastPress: lastPress !== null && isPressQueued ? { ...lastPress, pendingAtMs: nowMs } : lastPress,
  }
  if (isOutdated(state) && warnedActionOf(state) !== null) state = withShown(state, { alert: null })
  if (lingeringCard(state, nowMs) === null) state = show(state, chooseSituation(state))

  const [from, to] = [before.shown.situation, state.shown.situation]
  const isRevised = from !== null && to?.key === from.key && to.revision !== from.revision
  if (isRevised && !isSelfPaced && !isWaitedOn(before, from) && pressWithin(before, FEEDBACK_MS, nowMs) === null)
    state = withShown(state, { revised: { from, atMs: nowMs } })
  state = updateRecords(state, nowMs)
  const hadKeys = from !== null && before.records.has(from.key)
  const isReplaced = hadKeys && isDeciding(before, nowMs) && firstKeyOf(state) !== firstKeyOf(before)
  return isReplaced ? { ...state, replacedAtMs: nowMs } : state
}

function onNextPicked(state: CardState): CardState {
  const open = state.situations.filter(situation => !isWaitedOn(state, situation))
  const candidates = open.length > 0 ? open : state.situations
  const index = candidates.findIndex(({ key }) => key === state.shown.situation?.key)
  const next = candidates[(index + 1) % candidates.length] ?? null
  return withShown(show({ ...state, detour: null, lastPress: null, replacedAtMs: null }, next), { isPicked: true })
}

function onSent(before: CardState, { action, label, rootId }: Move, nowMs: number): CardState {
  const { situation } = before.shown
  const options = slotsOf(before.shown)
  const index = options.findIndex(({ id }) => id === rootId)
  const option = options[index]
  const card = situation === null || option === undefined ? null : { situation, options, optionId: option.id }
  let state: CardState = { ...before, detour: null, lastPress: { card, action, label, pendingAtMs: nowMs } }
  if (isWait(action)) state = withWait(state, action)
  else if (option !== undefined) state = withShown(state, { vanished: { option, index, slotCount: options.length } })
  if (card !== null)
    state = withRecord(state, card.situation.key, { choice: { optionId: card.optionId, isWait: isWait(action) } })
  return withShown({ ...state, replacedAtMs: null }, { alert: null, revised: null })
}

const withWait = (state: CardState, wait: PartialAction): CardState => ({
  ...state,
  waitIds: [...state.waitIds, wait['situation']],
})

const onRejected = (state: CardState, action: PartialAction): CardState => ({
  ...state,
  waitIds: state.waitIds.filter(id => !isWait(action) || id !== action['situation']),
  lastPress: state.lastPress?.action === action ? null : state.lastPress,
})

function onJudgedWrong(state: CardState, action: PartialAction, mistake: Mistake, nowMs: number): CardState {
  const { lastPress } = state
  return lastPress?.action === action
    ? { ...state, lastPress: { ...lastPress, wrong: { mistake, atMs: nowMs } } }
    : state
}

/** Returns the state after an event at `nowMs`. */
export function reduceCard(state: CardState, event: CardEvent, nowMs: number): CardState {
  switch (event.kind) {
    case 'updated':
      return onUpdated(state, event, nowMs)
    case 'crashed':
      return { ...state, shown: NOTHING_SHOWN, detour: null, lastPress: null }
    case 'next-picked':
      return onNextPicked(state)
    case 'detour-opened':
      return withShown({ ...state, detour: event.detour }, { alert: null })
    case 'cancelled':
      return withShown({ ...state, detour: null }, { alert: null })
    case 'alerted':
      return withShown(state, { alert: { ...event.alert, atMs: nowMs } })
    case 'warning-lapsed':
      return withShown(state, { alert: null })
    case 'sent':
      return onSent(state, event.move, nowMs)
    case 'rejected':
      return onRejected(state, event.action)
    case 'judged-wrong':
      return onJudgedWrong(state, event.action, event.mistake, nowMs)
    case 'wait-reported':
      return withWait(state, event.action)
    default:
      return unreachable(event)
  }
}
