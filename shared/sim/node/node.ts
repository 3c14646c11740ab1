// The steps of a running node: receiving a message, firing a timer, completing an fsync, and running the rules that
// these events trigger. Actions of rules and of students both go through `performAction`.

import { getOrInsert } from '../../util/collections.ts'
import type { FactOf } from '../model/facts.ts'
import { assert, fail, unreachable } from '../model/assert.ts'
import { INBOX_MAX } from '../model/limits.ts'
import type { Disk } from '../engine/disk.ts'
import { answersReservedMessage, isReserved, withoutReserved } from '../engine/reserved-decisions.ts'
import { findInboxIndex } from '../engine/inbox.ts'
import { changeState } from '../engine/snapshot.ts'
import { sendOutgoing } from './effects.ts'
import { emitAtNode, nodeAt, predecessorsOf, updateClockReading, emitLocal } from '../engine/context.ts'
import type { RuleIndex, Run } from '../model/run.ts'
import type { ActionModel, MissionModel, RuleModel, Effects } from '../model/mission-model.ts'
import type { ClockMs, InboxMessage, Json, MissionTypes, NodeEvent, Rng, Self } from '../model/types.ts'
import type { NodeWorld, Packet } from '../model/world.ts'
import { hasFired, recordFired, rescheduleTimers } from './timers.ts'
import type { Refusal } from '../model/refusals.ts'
import { actionSpecOf } from '../model/wait.ts'

/** Returns the ids of the rules that run automatically at this node, given its player, help level and misconception. */
function activeRuleIds(run: Run, node: NodeWorld): readonly string[] {
  const { rules, levels, misconceptions } = run.mission.protocol
  const misconception = node.misconception === null ? null : misconceptions[node.misconception]
  const all = new Set([...Object.keys(rules), ...Object.keys(misconception?.replaces ?? {})])
  const enabled = node.playedBy === 'bot' ? [...all] : levels[node.level]
  return enabled.filter(id => misconception?.replaces[id] !== null)
}

interface RuleEntry {
  id: string
  rule: RuleModel<never>
}

function buildRuleIndex(run: Run, node: NodeWorld): RuleIndex {
  const { rules, misconceptions } = run.mission.protocol
  const replaced = node.misconception === null ? {} : (misconceptions[node.misconception]?.replaces ?? {})
  const index = {
    message: new Map<string, RuleEntry[]>(),
    timer: new Map<string, RuleEntry[]>(),
    request: [] as RuleEntry[],
    start: [] as RuleEntry[],
  }
  for (const id of activeRuleIds(run, node)) {
    const rule = (Object.hasOwn(replaced, id) ? replaced[id] : rules[id]) as RuleModel<never> | undefined
    assert(rule !== undefined, `no rule ${id} in mission ${run.mission.id}`)
    for (const trigger of rule.on) {
      if (trigger === 'request' || trigger === 'start') {
        index[trigger].push({ id, rule })
        continue
      }
      const [eventKind, name] = trigger.split(' ') as ['message' | 'timer', string]
      index[eventKind].set(name, [...(index[eventKind].get(name) ?? []), { id, rule }])
    }
  }
  return index
}

/** A cache of rule indexes by mission, player or level, and misconception. It speeds up searches over many runs. */
const ruleIndexCache = new WeakMap<MissionModel, Map<string, RuleIndex>>()

function getRuleIndex(run: Run, node: NodeWorld): RuleIndex {
  const cached = getOrInsert(ruleIndexCache, run.mission, () => new Map())
  const key = `${node.playedBy === 'bot' ? 'bot' : node.level} ${node.misconception ?? ''}`
  return getOrInsert(cached, key, () => buildRuleIndex(run, node))
}

/** Returns a seat's rules by trigger. Cached until the seat's level, misconception or player changes. */
function ruleIndexForSeat(run: Run, seat: number): RuleIndex {
  return (run.rules[seat] ??= getRuleIndex(run, nodeAt(run, seat)))
}

function rulesTriggeredBy(index: RuleIndex, event: NodeEvent): readonly RuleEntry[] | undefined {
  switch (event.on) {
    case 'message':
      return index.message.get(event.message.body.kind)
    case 'timer':
      return index.timer.get(event.name)
    case 'request':
      return index.request
    case 'start':
      return index.start
    default:
      return unreachable(event)
  }
}

export type ActionSpecs = { readonly [kind: string]: ActionModel<MissionTypes, MissionTypes['action']> }

/** Returns why an action is impossible, or null. `message` is the message that it names, if still in the inbox. */
export function checkAction(
  self: Self,
  spec: ActionModel<MissionTypes, MissionTypes['action']>,
  action: MissionTypes['action'],
  message: InboxMessage | undefined,
): Refusal | null {
  if (action.message !== undefined && message === undefined) return { code: 'message-gone' }
  const isPending = action.request === undefined || self.requests.some(request => request.n === action.request)
  return isPending ? (spec.refusal?.(self, action) ?? null) : { code: 'request-gone' }
}

/** Performs an action, or emits `refused`. `rule` is null for a student's action. */
export function performAction(
  run: Run,
  seat: number,
  action: MissionTypes['action'],
  rule: string | null,
  decidedAtMs?: ClockMs,
  isAutomatic?: true,
): void {
  const node = nodeAt(run, seat)
  const self = node.self
  const spec = actionSpecOf(run.mission, action.kind)
  if (spec === undefined) fail(`mission ${run.mission.id} has no action ${action.kind}`)
  const inboxIndex = action.message === undefined ? -1 : findInboxIndex(self.inbox, action.message)
  const message = inboxIndex < 0 ? undefined : self.inbox[inboxIndex]
  const refusal = checkAction(self, spec, action, message)
  if (refusal !== null) return emitRefusal(run, node, action as unknown as Json, refusal)

  if (message !== undefined) message.handled = true
  const fact: FactOf<'acted'> = {
    n: 0,
    atMs: 0,
    kind: 'acted',
    node: self.id,
    action:
      spec.extraFactFields === undefined ? action : { ...action, ...spec.extraFactFields(self, action, decidedAtMs) },
    rule,
    message: inboxIndex < 0 ? null : (node.origins[inboxIndex]?.message ?? null),
    request: action.request === undefined ? null : (node.requestIds[action.request] ?? null),
    before: predecessorsOf(node),
    because: [],
  }
  if (isAutomatic) fact.isAutomatic = true
  emitAtNode(run, node, fact)
  changeState(run, seat, () => spec.perform(self, action, run.effects[seat] as Effects<MissionTypes>, decidedAtMs))
}

/** Emits the fact that an action was refused. */
export function emitRefusal(run: Run, node: NodeWorld, action: Json, reason: Refusal): void {
  emitLocal(run, node, { kind: 'refused', action, reason })
}

/** Runs the active rules that an event triggers, in order. If `only` is given, runs just those rules. */
function runRules(run: Run, seat: number, event: NodeEvent, only?: ReadonlySet<string>): void {
  const rules = rulesTriggeredBy(ruleIndexForSeat(run, seat), event)
  if (rules === undefined) return
  const node = nodeAt(run, seat)
  const self = node.self as never
  const { reservedIds } = node
  const levelRules = reservedIds === undefined ? undefined : run.mission.protocol.levels[node.level]
  for (const { id, rule } of rules) {
    if (only !== undefined && !only.has(id)) continue
    const skipsReserved = levelRules !== undefined && !levelRules.includes(id)
    if (skipsReserved && isReserved(node, event)) continue
    const view = skipsReserved ? (withoutReserved(node) as never) : self
    if (!rule.when(view, event as never)) continue
    for (const action of rule.act(view, event as never, run.nodeRngs[seat] as Rng))
      if (!skipsReserved || !answersReservedMessage(node, action)) performAction(run, seat, action, id)
  }
}

/** Runs a node's rules on an event, then reschedules its timers. */
export function handleEvent(run: Run, seat: number, event: NodeEvent): void {
  updateClockReading(run, nodeAt(run, seat))
  runRules(run, seat, event)
  rescheduleTimers(run, seat)
}

/** Puts a message in a running node's inbox and runs the node's rules. */
export function deliverToInbox(run: Run, packet: Packet): void {
  const node = nodeAt(run, packet.to)
  const self = node.self
  updateClockReading(run, node)
  const from = run.ids[packet.from] as string
  const message = { n: ++node.messageCount, from, body: packet.body, atMs: self.clockMs, handled: false }
  self.inbox.push(message)
  node.origins.push({ message: packet.message, copy: packet.copy })
  if (self.inbox.length > INBOX_MAX) {
    self.inbox.shift()
    node.origins.shift()
  }
  emitAtNode(run, node, {
    n: 0,
    atMs: 0,
    kind: 'delivered',
    node: self.id,
    message: packet.message,
    from,
    body: packet.body,
    inboxNumber: message.n,
    copy: packet.copy,
    before: predecessorsOf(node, packet.sentFact),
    because: [],
  })
  changeState(run, packet.to, () => run.mission.protocol.onDelivery(self, from, packet.body))
  handleEvent(run, packet.to, { on: 'message', message })
}

/** Completes the oldest pending fsync and sends the output that was waiting for it. */
export function completeSync(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  const sync = node.pendingSyncs.shift()
  assert(sync !== undefined, 'a write completed that never began')
  updateClockReading(run, node)
  const previousDisk = node.lastReportedDisk ?? node.syncedDisk
  node.syncedDisk = sync.disk
  delete node.lastReportedDisk
  emitAtNode(
    run,
    node,
    { n: 0, atMs: 0, kind: 'stored', node: node.self.id, disk: sync.disk, before: predecessorsOf(node), because: [] },
    previousDisk as Disk,
  )
  for (const out of sync.out) sendOutgoing(run, seat, out)
  rescheduleTimers(run, seat)
}

/** Fires the node's earliest due timer that has not yet fired for its due time. Throws if there is none. */
export function fireTimer(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  updateClockReading(run, node)
  const timers = run.mission.protocol.timers(withoutReserved(node))
  let name: string | null = null
  let dueMs = Infinity
  for (const timerName in timers) {
    const timerDueMs = timers[timerName]
    if (
      timerDueMs !== null &&
      timerDueMs !== undefined &&
      timerDueMs <= node.self.clockMs &&
      timerDueMs < dueMs &&
      !hasFired(node, timerName, timerDueMs)
    ) {
      name = timerName
      dueMs = timerDueMs
    }
  }
  assert(name !== null, 'a timer was expected and none is due')
  recordFired(node, name, dueMs)
  emitAtNode(run, node, {
    n: 0,
    atMs: 0,
    kind: 'timer',
    node: node.self.id,
    name,
    dueMs,
    before: predecessorsOf(node),
    because: [],
  })
  runRules(run, seat, { on: 'timer', name, dueMs })
  rescheduleTimers(run, seat)
}

/**
 * Applies a change of player or help level. Newly enabled rules are run on what is still pending: unhandled messages,
 * requests, and timers that fired without effect. A paused node does this when it resumes.
 */
export function changeActiveRules(run: Run, seat: number, change: (node: NodeWorld) => void): void {
  const node = nodeAt(run, seat)
  const before = new Set(activeRuleIds(run, node))
  change(node)
  run.rules[seat] = null
  if (!node.isUp) return
  const after = activeRuleIds(run, node)
  const newRules = after.filter(id => !before.has(id))
  if (node.pausedAtMs !== null) {
    node.newlyEnabledRules = [
      ...node.newlyEnabledRules.filter(id => after.includes(id) && !newRules.includes(id)),
      ...newRules,
    ]
    return
  }
  runRulesOnPending(run, seat, new Set(newRules))
  runRulesOnFiredTimers(run, seat, new Set(newRules))
}

/** Runs newly enabled rules on unhandled messages and pending requests. */
export function runRulesOnPending(run: Run, seat: number, newRules: ReadonlySet<string>): void {
  if (newRules.size === 0) return
  const node = nodeAt(run, seat)
  updateClockReading(run, node)
  for (const message of [...node.self.inbox])
    if (!message.handled) runRules(run, seat, { on: 'message', message }, newRules)
  for (const request of [...node.self.requests]) {
    if (node.self.requests.includes(request)) runRules(run, seat, { on: 'request', request }, newRules)
  }
  rescheduleTimers(run, seat)
}

/**
 * Runs newly enabled rules on timers that have fired and are still due. Skipped if the node has `reservedIds`: in a
 * fork, its bot leaves those timers to the student's recorded decisions.
 */
export function runRulesOnFiredTimers(run: Run, seat: number, newRules: ReadonlySet<string>): void {
  const node = nodeAt(run, seat)
  if (newRules.size === 0 || node.reservedIds !== undefined) return
  updateClockReading(run, node)
  for (const [name, dueMs] of Object.entries(run.mission.protocol.timers(node.self))) {
    if (dueMs !== null && dueMs <= node.self.clockMs && hasFired(node, name, dueMs))
      runRules(run, seat, { on: 'timer', name, dueMs }, newRules)
  }
  rescheduleTimers(run, seat)
}
