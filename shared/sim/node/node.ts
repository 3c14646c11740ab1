// The steps of a running node: receiving a message, firing a timer, completing an fsync, and running the rules that
// these events trigger. Actions of rules and of students both go through `perform`.

import { assert, fail } from '../model/assert.ts'
import { INBOX_MAX } from '../model/limits.ts'
import type { Disk } from '../engine/disk.ts'
import { isLeft, withoutLeft } from '../engine/reserved-decisions.ts'
import { placeOf } from '../engine/inbox.ts'
import { release } from './out.ts'
import { rulesAt, rulesInForce, triggeredBy } from './rule-book.ts'
import { emitAt, nodeAt, since, wind } from '../engine/context.ts'
import { hasFired, noteFired, rescheduleTimers } from './alarms.ts'
import type { Run } from '../model/run.ts'
import type { Refusal } from '../model/refusals.ts'
import type { ActionSpec, Rng, Out } from '../model/scenario.ts'
import type { Json, InboxMessage, NodeEvent, Self, Shape } from '../model/types.ts'
import type { Flight, NodeWorld } from '../model/world.ts'

export type Specs = { readonly [kind: string]: ActionSpec<Shape, Shape['action']> }

/** Returns why an action is impossible, or null. `message` is the message that it names, if still in the inbox. */
export function refusalAt(
  self: Self,
  spec: ActionSpec<Shape, Shape['action']>,
  action: Shape['action'],
  message: InboxMessage | undefined,
): Refusal | null {
  if (action.letter !== undefined && message === undefined) return { code: 'letter-gone' }
  const waits = action.request === undefined || self.requests.some(one => one.n === action.request)
  return waits ? (spec.refusal?.(self, action) ?? null) : { code: 'request-gone' }
}

/** Performs an action and returns true, or emits `refused` and returns false. `rule` is null for a student's action. */
export function perform(run: Run, seat: number, action: Shape['action'], rule: string | null): boolean {
  const node = nodeAt(run, seat)
  const self = node.self
  const spec = (run.mission.actions as Specs)[action.kind]
  if (spec === undefined) fail(`mission ${run.mission.id} has no action ${action.kind}`)
  const place = action.letter === undefined ? -1 : placeOf(self.inbox, action.letter)
  const message = place < 0 ? undefined : self.inbox[place]
  const refusal = refusalAt(self, spec, action, message)
  if (refusal !== null) {
    refuse(run, node, action as unknown as Json, refusal)
    return false
  }
  if (message !== undefined) message.handled = true
  emitAt(run, node, {
    n: 0,
    atMs: 0,
    kind: 'acted',
    node: self.id,
    action: spec.noted === undefined ? action : { ...action, ...spec.noted(self, action) },
    rule,
    message: place < 0 ? null : (node.origins[place]?.message ?? null),
    request: action.request === undefined ? null : (node.requestIds[action.request] ?? null),
    before: since(node),
    because: [],
  })
  spec.perform(self, action, run.outs[seat] as Out<Shape>)
  return true
}

/** Emits the fact that an action was refused. */
export function refuse(run: Run, node: NodeWorld, action: Json, reason: Refusal): void {
  emitAt(run, node, {
    n: 0,
    atMs: 0,
    kind: 'refused',
    node: node.self.id,
    action,
    reason,
    before: since(node),
    because: [],
  })
}

/** Runs the active rules that an event triggers, in order. If `only` is given, runs just those rules. */
function offer(run: Run, seat: number, event: NodeEvent, only?: ReadonlySet<string>): void {
  const rules = triggeredBy(rulesAt(run, seat), event)
  if (rules === undefined) return
  const node = nodeAt(run, seat)
  const self = node.self as never
  const { leaves } = node
  const own = leaves === undefined ? undefined : run.mission.levels[node.level]
  for (const { id, rule } of rules) {
    if (only !== undefined && !only.has(id)) continue
    const isLeaving = own !== undefined && !own.includes(id)
    if (isLeaving && isLeft(node, event)) continue
    const seen = isLeaving ? (withoutLeft(node) as never) : self
    if (!rule.when(seen, event as never)) continue
    for (const action of rule.act(seen, event as never, run.nodeRngs[seat] as Rng)) perform(run, seat, action, id)
  }
}

/** Runs a node's rules on an event, then reschedules its timers. */
export function handleEvent(run: Run, seat: number, event: NodeEvent): void {
  wind(run, nodeAt(run, seat))
  offer(run, seat, event)
  rescheduleTimers(run, seat)
}

/** Puts a message in a running node's inbox and runs the node's rules. */
export function deliver(run: Run, flight: Flight): void {
  const node = nodeAt(run, flight.to)
  const self = node.self
  wind(run, node)
  const from = run.ids[flight.from] as string
  const message = { n: ++node.messageCount, from, body: flight.body, atMs: self.clockMs, handled: false }
  self.inbox.push(message)
  node.origins.push({ message: flight.message, copy: flight.copy })
  if (self.inbox.length > INBOX_MAX) {
    self.inbox.shift()
    node.origins.shift()
  }
  emitAt(run, node, {
    n: 0,
    atMs: 0,
    kind: 'delivered',
    node: self.id,
    message: flight.message,
    from,
    body: flight.body,
    letter: message.n,
    copy: flight.copy,
    before: since(node, flight.sent),
    because: flight.corrupted === undefined ? [] : [flight.corrupted.because],
  })
  run.mission.arrive(self, from, flight.body)
  handleEvent(run, flight.to, { on: 'message', letter: message })
}

/** Completes the oldest pending fsync and sends the output that was waiting for it. */
export function synced(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  const barrier = node.barriers.shift()
  assert(barrier !== undefined, 'a write completed that never began')
  wind(run, node)
  const previousDisk = node.lastReportedDisk ?? node.syncedDisk
  node.syncedDisk = barrier.disk
  delete node.lastReportedDisk
  emitAt(
    run,
    node,
    { n: 0, atMs: 0, kind: 'stored', node: node.self.id, disk: barrier.disk, before: since(node), because: [] },
    previousDisk as Disk,
  )
  for (const out of barrier.out) release(run, seat, out)
  rescheduleTimers(run, seat)
}

/** Fires the node's earliest due timer that has not yet fired for its due time. Throws if there is none. */
export function ring(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  wind(run, node)
  const timers = run.mission.timers(withoutLeft(node))
  let name: string | null = null
  let dueMs = Infinity
  for (const one in timers) {
    const at = timers[one]
    if (at !== null && at !== undefined && at <= node.self.clockMs && at < dueMs && !hasFired(node, one, at)) {
      name = one
      dueMs = at
    }
  }
  assert(name !== null, 'an alarm was expected and none is due')
  noteFired(node, name, dueMs)
  emitAt(run, node, { n: 0, atMs: 0, kind: 'timer', node: node.self.id, name, dueMs, before: since(node), because: [] })
  offer(run, seat, { on: 'alarm', name, dueMs })
  rescheduleTimers(run, seat)
}

/**
 * Applies a change of player or help level. Newly enabled rules are run on what is still pending: unhandled messages,
 * requests, and timers that fired without effect. A paused node does this when it resumes.
 */
export function reoffer(run: Run, seat: number, change: (node: NodeWorld) => void): void {
  const node = nodeAt(run, seat)
  const before = new Set(rulesInForce(run, node))
  change(node)
  run.rules[seat] = null
  if (!node.up) return
  const now = rulesInForce(run, node)
  const fresh = now.filter(id => !before.has(id))
  if (node.pausedAtMs !== null) {
    node.fresh = [...node.fresh.filter(id => now.includes(id) && !fresh.includes(id)), ...fresh]
    return
  }
  offerWaiting(run, seat, new Set(fresh))
  runRulesOnFiredTimers(run, seat, new Set(fresh))
}

/** Runs newly enabled rules on unhandled messages and pending requests. */
export function offerWaiting(run: Run, seat: number, fresh: ReadonlySet<string>): void {
  if (fresh.size === 0) return
  const node = nodeAt(run, seat)
  wind(run, node)
  for (const message of [...node.self.inbox])
    if (!message.handled) offer(run, seat, { on: 'message', letter: message }, fresh)
  for (const request of [...node.self.requests]) {
    if (node.self.requests.includes(request)) offer(run, seat, { on: 'request', request }, fresh)
  }
  rescheduleTimers(run, seat)
}

/**
 * Runs newly enabled rules on timers that have fired and are still due. Skipped for a bot that leaves earlier decisions
 * to recorded inputs.
 */
export function runRulesOnFiredTimers(run: Run, seat: number, fresh: ReadonlySet<string>): void {
  const node = nodeAt(run, seat)
  if (fresh.size === 0 || node.leaves !== undefined) return
  wind(run, node)
  for (const [name, dueMs] of Object.entries(run.mission.timers(node.self))) {
    if (dueMs !== null && dueMs <= node.self.clockMs && hasFired(node, name, dueMs))
      offer(run, seat, { on: 'alarm', name, dueMs }, fresh)
  }
  rescheduleTimers(run, seat)
}
