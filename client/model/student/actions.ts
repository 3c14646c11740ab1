import type {
  Action,
  StudentFilledField,
  ActionButton,
  PanelSelection,
  ActionPanel,
  MessageCard,
  RequestTicket,
} from './action-panel.ts'
import type { Field } from '#shared/sim/model/fields.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import type { StudentView, MessageCardText } from '#shared/sim/model/view/screen.ts'
import type { InboxMessage, Level, NodeId, PendingRequest, Self, MissionTypes } from '#shared/sim/model/types.ts'
import { describeRefusal } from '../../localized/refusals.ts'
import { texts } from '../../texts/play.ts'
import { buildSliders } from './sliders.ts'
import { dueTimers } from '#shared/analysis/decisions/backlog.ts'
import { pendingRules } from '#shared/analysis/decisions/pending-rules.ts'

/** Most buttons on screen at once. */
export const BUTTONS_MAX = 6
/** A choice field with at most this many options gets one button per option. */
const OPTIONS_MAX = 3
/** Age, by the node's clock, at which a card that needs no action is shown as old. */
const CARD_FRESH_MS = 6_000
/** Age at which an unanswered message stops counting as pending. It can still be selected. */
const CARD_PENDING_MS = 20_000

type Spec = ActionSpec<MissionTypes, MissionTypes['action']>
type ActionSubject = InboxMessage | PendingRequest | null

const findFieldOfType = (fields: Spec['fields'], type: Field['type']): string | null =>
  Object.keys(fields).find(name => fields[name]?.type === type) ?? null

/**
 * Returns the peer that an action targets by default: the one selected on the stage, else the one that the mission
 * suggests, else the most recently heard leader.
 */
export function defaultTargetPeer(view: StudentView, selectedPeer: NodeId | null): NodeId | null {
  if (selectedPeer !== null && Object.hasOwn(view.peers, selectedPeer)) return selectedPeer
  if (view.defaultTarget !== undefined && view.defaultTarget !== null) return view.defaultTarget
  const leaders = Object.entries(view.peers).filter(([, peer]) => peer.isLeader && peer.belief === 'alive')
  return leaders.sort(([, a], [, b]) => (b.lastHeardAtMs ?? 0) - (a.lastHeardAtMs ?? 0))[0]?.[0] ?? null
}

function buildButtons(
  mission: Mission,
  [kind, spec]: [string, Spec],
  self: Self,
  level: Level,
  subject: ActionSubject,
  target: NodeId | null,
): ActionButton[] {
  const filled = level === 'L0' ? {} : (spec.autofill?.(self, subject) ?? {})
  const action: Action = { kind, ...filled }
  const openFields: StudentFilledField[] = []
  let isTargeted = false
  for (const [name, field] of Object.entries(spec.fields)) {
    switch (field.type) {
      case 'message':
      case 'request':
        if (subject !== null) action[name] = subject.n
        break
      case 'peer':
        if (target === null || spec.shortcutOptions !== undefined) openFields.push({ name, field })
        else {
          action[name] = target
          isTargeted = true
        }
        break
      case 'integer':
      case 'choice':
      case 'stamp':
        if (!Object.hasOwn(action, name)) openFields.push({ name, field })
        break
      case 'durable':
        break
    }
  }
  const makeButton = (
    base: Pick<ActionButton, 'id' | 'shortcut' | 'label' | 'consequence' | 'action' | 'openFields' | 'inRow'>,
  ): ActionButton => {
    const isComplete = base.openFields.length === 0
    const refusal = isComplete ? (spec.refusal?.(self, base.action) ?? null) : null
    return {
      ...base,
      autoFilled: Object.keys(filled),
      currentValues: spec.currentValues?.(self, target) ?? {},
      refusal: refusal === null ? null : describeRefusal(refusal, mission),
      warning: isComplete && level !== 'L0' ? (spec.warning?.(self, base.action) ?? null) : null,
    }
  }
  const id = subject === null ? kind : `${kind} ${subject.n}`
  // The student has to enter the timestamp, so the button must not give it away.
  const consequence = openFields.some(({ field: item }) => item.type === 'stamp')
    ? null
    : (spec.consequence?.(self, subject, isTargeted ? target : null) ??
      (isTargeted && target !== null ? texts.toPeer(target) : null))
  const [{ name, field } = { name: '', field: null }] = openFields
  const shortChoiceField = field?.type === 'choice' && field.options.length <= OPTIONS_MAX ? field : null
  const options = spec.shortcutOptions?.(self) ?? shortChoiceField?.options
  if (openFields.length !== 1 || options === undefined)
    return [
      makeButton({
        id,
        shortcut: spec.shortcut ?? null,
        label: spec.label(self),
        consequence,
        action,
        openFields,
        inRow: false,
      }),
    ]
  const row = options.flatMap((option, index) =>
    option === null
      ? []
      : {
          word: option,
          at: index,
          ...(spec.optionLabel?.(self, option) ?? { label: shortChoiceField?.names?.[option] ?? option, consequence }),
        },
  )
  // The labels are part of each id, so that a changed question yields different buttons. Shortcuts depend on an
  // option's original index, and so do not shift when other options are missing.
  const labelsKey = row.map(({ label }) => label).join(' ')
  return row.map(({ word: option, at: index, label, consequence: optionConsequence }) =>
    makeButton({
      id: `${id} ${option} of ${field?.type === 'integer' ? label : labelsKey}`,
      shortcut: spec.shortcut === undefined ? null : spec.shortcut + index,
      label,
      consequence: optionConsequence,
      action: { ...action, [name]: field?.type === 'integer' ? Number(option) : option },
      openFields: [],
      inRow: spec.shortcutOptions === undefined,
    }),
  )
}

/**
 * Builds the inbox cards, request tickets and dock (the buttons that belong to no message or request) from the
 * mission's action specs. Routines that are automated at this help level get no button. At most one card and one ticket
 * are active, with at most six buttons in all. Help level L3 has sliders instead of buttons.
 */
export function buildActionPanel(
  mission: Mission,
  self: Self,
  level: Level,
  previous: PanelSelection,
  target: NodeId | null,
): ActionPanel {
  const view = mission.view.student(self)
  const targetPeer = defaultTargetPeer(view, target)
  const isTuningOnly = level === 'L3'
  const specs = Object.entries<Spec>(mission.protocol.actions)
  const isAutomated = (kind: string): boolean =>
    mission.protocol.levels[level].includes(kind) && mission.protocol.rules[kind]?.category === 'routine'
  const offeredButtons = (type: 'message' | 'request' | null, subject: ActionSubject): ActionButton[] =>
    (isTuningOnly ? [] : specs)
      .filter(
        ([kind, { fields }]) =>
          (type === null
            ? findFieldOfType(fields, 'message') === null && findFieldOfType(fields, 'request') === null
            : findFieldOfType(fields, type) !== null) && !isAutomated(kind),
      )
      .filter(([, spec]) => spec.isOffered(self, subject))
      .flatMap(item => buildButtons(mission, item, self, level, subject, targetPeer))

  const messages = dedupeInbox(mission, self).map(({ message, repeatCount }) => {
    const buttons = offeredButtons('message', message)
    const description = describeCard(mission, self, message, buttons)
    return {
      message: message,
      repeatCount,
      description,
      buttons,
      isPending:
        buttons.length > 0 &&
        !description.stale &&
        description.early !== true &&
        self.clockMs - message.atMs < CARD_PENDING_MS,
    }
  })
  const requests = [...self.requests]
    .sort((a, b) => a.deadlineAtMs - b.deadlineAtMs)
    .map(request => ({
      request,
      buttons: offeredButtons('request', request),
      ...mission.view.describeRequest(self, request),
    }))
  const dock = offeredButtons(null, null)

  const stillSelected = messages.find(
    item =>
      item.message.n === previous.message &&
      item.buttons.length > 0 &&
      (item.isPending || item.message.n === previous.pinnedMessage),
  )
  const activeMessage = stillSelected ?? messages.find(item => item.isPending) ?? null
  const due = requests.filter(({ isEarly, request }) => isEarly !== true || request.n === previous.pinnedRequest)
  const candidates = due.length === 0 ? requests : due
  const activeRequest = isTuningOnly
    ? null
    : (candidates.find(item => item.request.n === previous.request) ?? candidates[0] ?? null)
  const freeSlots = BUTTONS_MAX - Math.min(dock.length, BUTTONS_MAX)
  const activeButtonCount = (activeMessage?.buttons.length ?? 0) + (activeRequest?.buttons.length ?? 0)
  const fitsOnlyOne = activeMessage !== null && activeRequest !== null && activeButtonCount > freeSlots
  const isMessageActive = activeMessage !== null && !(fitsOnlyOne && previous.lastColumn === 'request')
  const isRequestActive = activeRequest !== null && !(fitsOnlyOne && isMessageActive)

  const cards = messages.map(({ isPending, ...rest }): MessageCard => {
    const state =
      isMessageActive && rest.message === activeMessage.message
        ? 'hot'
        : isPending
          ? 'new'
          : rest.description.stale || self.clockMs - rest.message.atMs > CARD_FRESH_MS
            ? 'old'
            : 'done'
    return { ...rest, state }
  })
  const tickets = requests.map((item): RequestTicket => ({
    ...item,
    isActive: isRequestActive && item === activeRequest,
  }))

  const activeButtons = [
    ...(isMessageActive ? activeMessage.buttons : []),
    ...(isRequestActive ? activeRequest.buttons : []),
  ]
  // Dock buttons that do not fit, or whose shortcut an active item uses, are hidden until that item is handled. The
  // mission lists its actions by priority.
  const visibleDock = dock
    .filter(({ shortcut }) => shortcut === null || activeButtons.every(hot => hot.shortcut !== shortcut))
    .slice(0, Math.max(0, BUTTONS_MAX - activeButtons.length))
  for (const button of [...messages, ...requests].flatMap(item => item.buttons))
    if (!activeButtons.includes(button)) button.shortcut = null
  const routines = dueRoutines(mission, level, self)
  return {
    view,
    cards: sortCards(cards),
    tickets,
    dock: visibleDock.sort((a, b) => (a.shortcut ?? 0) - (b.shortcut ?? 0)),
    due: visibleDock.filter(({ id }) => routines.includes(id)),
    sliders: isTuningOnly ? buildSliders(mission, self, target) : [],
    selection: {
      message: isMessageActive ? activeMessage.message.n : null,
      request: isRequestActive ? activeRequest.request.n : null,
      pinnedMessage: previous.pinnedMessage,
      pinnedRequest: previous.pinnedRequest,
      lastColumn: previous.lastColumn,
    },
  }
}

/**
 * Returns the ids of the routine rules that the student must perform by hand and whose timer has fired, such as the
 * next heartbeat at help level L0.
 */
const dueRoutines = (mission: Mission, level: Level, self: Self): string[] =>
  dueTimers(mission, self)
    .flatMap(timer => pendingRules(mission, level, self, timer))
    .flatMap(([id, rule]) => (rule.category === 'routine' ? [id] : []))

/**
 * Describes a message for its card. For a handled message, `why` is dropped, because it would be computed from the
 * node's current state and not the state at the time. The reason why a message is stale remains valid.
 */
function describeCard(
  mission: Mission,
  self: Self,
  message: InboxMessage,
  buttons: readonly ActionButton[],
): MessageCardText {
  const description = mission.view.describeMessage(self, message)
  return message.handled && buttons.length === 0 && !description.stale ? { ...description, why: null } : description
}

/** Returns the panel of a crashed node: no actions, and its last known state. */
export function emptyActionPanel(view: StudentView): ActionPanel {
  return {
    view,
    cards: [],
    tickets: [],
    dock: [],
    due: [],
    sliders: [],
    selection: { message: null, request: null, pinnedMessage: null, lastColumn: null },
  }
}

/** Returns the inbox, newest first, with retransmissions collapsed into their latest copy. */
function dedupeInbox(mission: Mission, self: Self): { message: InboxMessage; repeatCount: number }[] {
  const byContent = new Map<string, { message: InboxMessage; repeatCount: number }>()
  for (const message of [...self.inbox].reverse()) {
    const about = mission.protocol.messages[message.body.kind]?.subject(message.body) ?? String(message.n)
    const key = `${message.from} ${message.body.kind} ${about}`
    const same = byContent.get(key)
    if (same === undefined) byContent.set(key, { message: message, repeatCount: 1 })
    else same.repeatCount++
  }
  return [...byContent.values()]
}

/** Sorts in place: the active card, then pending ones, then the rest, each newest first. */
function sortCards(cards: MessageCard[]): MessageCard[] {
  const rank = { hot: 0, new: 1, done: 2, old: 2 }
  return cards.sort((a, b) => rank[a.state] - rank[b.state] || b.message.n - a.message.n)
}

/** Returns the button with this number key, or null. */
export function buttonForShortcut(panel: ActionPanel, number: number): ActionButton | null {
  const all = [
    ...panel.cards.flatMap(card => card.buttons),
    ...panel.tickets.flatMap(ticket => ticket.buttons),
    ...panel.dock,
  ]
  return all.find(button => button.shortcut === number) ?? null
}
