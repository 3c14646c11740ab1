import type { Action, OpenField, Choice, Picked, Desk, MessageCard, Ticket } from './desk.ts'
import type { Field } from '#shared/sim/model/fields.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/scenario.ts'
import type { StudentView, MessageCardText } from '#shared/sim/model/shown/screen.ts'
import type { InboxMessage, Level, NodeId, PendingRequest, Self, MissionTypes } from '#shared/sim/model/types.ts'
import { describeRefusal } from '../../localized/refusals.ts'
import { texts } from '../../texts/play.ts'
import { dialsOf } from './sliders.ts'
import { dueTimers } from '#shared/analysis/decisions/waiting.ts'
import { pendingRules } from '#shared/analysis/decisions/pending-rules.ts'

/** Most buttons on screen at once. */
export const KEYS_MAX = 6
/** A choice field with at most this many options gets one button per option. */
const OPTIONS_MAX = 3
/** Age, by the node's clock, at which a card that needs no action is shown as old. */
const freshMs = 6_000
/** Age at which an unanswered message stops counting as pending. It can still be selected. */
const waitsMs = 20_000

type Spec = ActionSpec<MissionTypes, MissionTypes['action']>
type On = InboxMessage | PendingRequest | null

const names = (fields: Spec['fields'], type: Field['type']): string | null =>
  Object.keys(fields).find(name => fields[name]?.type === type) ?? null

/**
 * Returns the peer that an action targets by default: the one selected on the stage, else the one that the mission
 * suggests, else the most recently heard leader.
 */
export function defaultTargetPeer(view: StudentView, picked: NodeId | null): NodeId | null {
  if (picked !== null && Object.hasOwn(view.peers, picked)) return picked
  if (view.defaultTarget !== undefined && view.defaultTarget !== null) return view.defaultTarget
  const leaders = Object.entries(view.peers).filter(([, peer]) => peer.isLeader && peer.belief === 'alive')
  return leaders.sort(([, a], [, b]) => (b.lastHeardAtMs ?? 0) - (a.lastHeardAtMs ?? 0))[0]?.[0] ?? null
}

function choicesOf(
  mission: Mission,
  [kind, spec]: [string, Spec],
  self: Self,
  level: Level,
  on: On,
  target: NodeId | null,
): Choice[] {
  const filled = level === 'L0' ? {} : (spec.autofill?.(self, on) ?? {})
  const action: Action = { kind, ...filled }
  const asks: OpenField[] = []
  let aimed = false
  for (const [name, field] of Object.entries(spec.fields)) {
    switch (field.type) {
      case 'letter':
      case 'request':
        if (on !== null) action[name] = on.n
        break
      case 'peer':
        if (target === null || spec.shortcutOptions !== undefined) asks.push({ name, field })
        else {
          action[name] = target
          aimed = true
        }
        break
      case 'integer':
      case 'choice':
      case 'stamp':
        if (!Object.hasOwn(action, name)) asks.push({ name, field })
        break
      case 'durable':
        break
    }
  }
  const choice = (
    own: Pick<Choice, 'id' | 'number' | 'label' | 'consequence' | 'action' | 'asks' | 'inRow'>,
  ): Choice => {
    const ready = own.asks.length === 0
    const refusal = ready ? (spec.refusal?.(self, own.action) ?? null) : null
    return {
      ...own,
      fills: Object.keys(filled),
      now: spec.currentValues?.(self, target) ?? {},
      refusal: refusal === null ? null : describeRefusal(refusal, mission),
      warning: ready && level !== 'L0' ? (spec.warning?.(self, own.action) ?? null) : null,
    }
  }
  const id = on === null ? kind : `${kind} ${on.n}`
  // The student has to enter the timestamp, so the button must not give it away.
  const consequence = asks.some(({ field: one }) => one.type === 'stamp')
    ? null
    : (spec.consequence?.(self, on, aimed ? target : null) ?? (aimed && target !== null ? texts.toPeer(target) : null))
  const [{ name, field } = { name: '', field: null }] = asks
  const few = field?.type === 'choice' && field.options.length <= OPTIONS_MAX ? field : null
  const options = spec.shortcutOptions?.(self) ?? few?.options
  if (asks.length !== 1 || options === undefined)
    return [
      choice({ id, number: spec.shortcut ?? null, label: spec.label(self), consequence, action, asks, inRow: false }),
    ]
  const row = options.flatMap((word, at) =>
    word === null
      ? []
      : { word, at, ...(spec.optionLabel?.(self, word) ?? { label: few?.names?.[word] ?? word, consequence }) },
  )
  // The labels are part of each id, so that a changed question yields different buttons. Shortcuts depend on an
  // option's original index, and so do not shift when other options are missing.
  const about = row.map(({ label }) => label).join(' ')
  return row.map(({ word, at, label, consequence: does }) =>
    choice({
      id: `${id} ${word} of ${field?.type === 'integer' ? label : about}`,
      number: spec.shortcut === undefined ? null : spec.shortcut + at,
      label,
      consequence: does,
      action: { ...action, [name]: field?.type === 'integer' ? Number(word) : word },
      asks: [],
      inRow: spec.shortcutOptions === undefined,
    }),
  )
}

/**
 * Builds the inbox cards, request tickets and dock from the mission's action specs. Routines that are automated at this
 * help level get no button. At most one card and one ticket are active, with at most six buttons in all. L3 has sliders
 * instead of buttons.
 */
export function deskOf(mission: Mission, self: Self, level: Level, before: Picked, target: NodeId | null): Desk {
  const view = mission.view(self)
  const aim = defaultTargetPeer(view, target)
  const isPolicy = level === 'L3'
  const specs = Object.entries<Spec>(mission.actions)
  const byItself = (kind: string): boolean =>
    mission.levels[level].includes(kind) && mission.rules[kind]?.sort === 'chore'
  const offered = (type: 'letter' | 'request' | null, on: On): Choice[] =>
    (isPolicy ? [] : specs)
      .filter(
        ([kind, { fields }]) =>
          (type === null
            ? names(fields, 'letter') === null && names(fields, 'request') === null
            : names(fields, type) !== null) && !byItself(kind),
      )
      .filter(([, spec]) => spec.isOffered(self, on))
      .flatMap(one => choicesOf(mission, one, self, level, on, aim))

  const messages = latest(mission, self).map(({ letter: message, times }) => {
    const choices = offered('letter', message)
    const description = describeCard(mission, self, message, choices)
    return {
      letter: message,
      times,
      description,
      choices,
      waits:
        choices.length > 0 && !description.stale && description.early !== true && self.clockMs - message.atMs < waitsMs,
    }
  })
  const requests = [...self.requests]
    .sort((a, b) => a.deadlineAtMs - b.deadlineAtMs)
    .map(request => ({ request, choices: offered('request', request), ...mission.describeRequest(self, request) }))
  const dock = offered(null, null)

  const stillSelected = messages.find(
    each =>
      each.letter.n === before.letter && each.choices.length > 0 && (each.waits || each.letter.n === before.taken),
  )
  const activeMessage = stillSelected ?? messages.find(each => each.waits) ?? null
  const due = requests.filter(({ isEarly: early, request }) => early !== true || request.n === before.takenRequest)
  const first = due.length === 0 ? requests : due
  const hotRequest = isPolicy ? null : (first.find(each => each.request.n === before.request) ?? first[0] ?? null)
  const room = KEYS_MAX - Math.min(dock.length, KEYS_MAX)
  const both = (activeMessage?.choices.length ?? 0) + (hotRequest?.choices.length ?? 0)
  const onlyOne = activeMessage !== null && hotRequest !== null && both > room
  const isMessageActive = activeMessage !== null && !(onlyOne && before.last === 'request')
  const requestHot = hotRequest !== null && !(onlyOne && isMessageActive)

  const cards = messages.map(({ waits, ...rest }): MessageCard => {
    const state =
      isMessageActive && rest.letter === activeMessage.letter
        ? 'hot'
        : waits
          ? 'new'
          : rest.description.stale || self.clockMs - rest.letter.atMs > freshMs
            ? 'old'
            : 'done'
    return { ...rest, state }
  })
  const tickets = requests.map((one): Ticket => ({ ...one, hot: requestHot && one === hotRequest }))

  const hotKeys = [...(isMessageActive ? activeMessage.choices : []), ...(requestHot ? hotRequest.choices : [])]
  // Dock buttons that do not fit, or whose shortcut an active item uses, are hidden until that item is handled. The
  // mission lists its actions by priority.
  const shown = dock
    .filter(({ number }) => number === null || hotKeys.every(hot => hot.number !== number))
    .slice(0, Math.max(0, KEYS_MAX - hotKeys.length))
  for (const choice of [...messages, ...requests].flatMap(one => one.choices))
    if (!hotKeys.includes(choice)) choice.number = null
  const chores = dueChores(mission, level, self)
  return {
    view,
    cards: pinned(cards),
    tickets,
    dock: shown.sort((a, b) => (a.number ?? 0) - (b.number ?? 0)),
    due: shown.filter(({ id }) => chores.includes(id)),
    dials: isPolicy ? dialsOf(mission, self, target) : [],
    picked: {
      letter: isMessageActive ? activeMessage.letter.n : null,
      request: requestHot ? hotRequest.request.n : null,
      taken: before.taken,
      takenRequest: before.takenRequest,
      last: before.last,
    },
  }
}

/** Returns the manual routines whose timer has fired, such as the next heartbeat at L0. */
const dueChores = (mission: Mission, level: Level, self: Self): string[] =>
  dueTimers(mission, self)
    .flatMap(timer => pendingRules(mission, level, self, timer))
    .flatMap(([id, rule]) => (rule.sort === 'chore' ? [id] : []))

/**
 * Describes a message for its card. For a handled message, `why` is dropped, because it would be computed from the
 * node's current state and not the state at the time. The reason why a message is stale remains valid.
 */
function describeCard(
  mission: Mission,
  self: Self,
  message: InboxMessage,
  choices: readonly Choice[],
): MessageCardText {
  const description = mission.describeMessage(self, message)
  return message.handled && choices.length === 0 && !description.stale ? { ...description, why: null } : description
}

/** Returns the panel of a crashed node: no actions, and its last known state. */
export function emptyDesk(view: StudentView): Desk {
  return {
    view,
    cards: [],
    tickets: [],
    dock: [],
    due: [],
    dials: [],
    picked: { letter: null, request: null, taken: null, last: null },
  }
}

/** Returns the inbox, newest first, with retransmissions collapsed into their latest copy. */
function latest(mission: Mission, self: Self): { letter: InboxMessage; times: number }[] {
  const found = new Map<string, { letter: InboxMessage; times: number }>()
  for (const message of [...self.inbox].reverse()) {
    const about = mission.messages[message.body.kind]?.subject(message.body) ?? String(message.n)
    const key = `${message.from} ${message.body.kind} ${about}`
    const same = found.get(key)
    if (same === undefined) found.set(key, { letter: message, times: 1 })
    else same.times++
  }
  return [...found.values()]
}

/** Sorts in place: the active card, then pending ones, then the rest, each newest first. */
function pinned(cards: MessageCard[]): MessageCard[] {
  const rank = { hot: 0, new: 1, done: 2, old: 2 }
  return cards.sort((a, b) => rank[a.state] - rank[b.state] || b.letter.n - a.letter.n)
}

/** Returns the button with this number key, or null. */
export function keyAt(desk: Desk, number: number): Choice | null {
  const all = [
    ...desk.cards.flatMap(card => card.choices),
    ...desk.tickets.flatMap(ticket => ticket.choices),
    ...desk.dock,
  ]
  return all.find(choice => choice.number === number) ?? null
}
