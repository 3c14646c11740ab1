// Builders for nodes, messages and requests, and helpers that run one action or rule without a simulation.

import { warningFor } from '#shared/analysis/decisions/judge-move.ts'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import type {
  Action,
  Entry,
  LogicalClocksTypes,
  Message,
  Operation,
  Refusal,
  Self,
  Timestamp,
} from '#shared/missions/logical-clocks/state.ts'
import { ALWAYS_MIN_RNG } from '#shared/sim/engine/rng.ts'
import type { ActionSpec } from '#shared/sim/model/mission.ts'
import type { Effects } from '#shared/sim/model/mission-model.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { InboxMessage, NodeEvent, PendingRequest } from '#shared/sim/model/types.ts'

/** Builds a log entry. The id gives its origin and its sequence number. */
export function entry(id: string, timestamp: Timestamp, overrides: Partial<Entry> = {}): Entry {
  return {
    id,
    origin: id.charAt(0),
    seq: Number(id.slice(1)),
    verb: 'create',
    order: 1,
    timestamp,
    dependencies: timestamp.slice(1).map(() => 0),
    ...overrides,
  }
}
export const operationMessage = (
  n: number,
  from: string,
  logEntry: Entry,
  overrides: Partial<InboxMessage<Message>> = {},
): InboxMessage<Message> => ({
  n,
  from,
  body: { kind: 'operation', entry: logEntry },
  atMs: 90_000,
  handled: false,
  ...overrides,
})
export const ackMessage = (n: number, from: string, id: string): InboxMessage<Message> => ({
  n,
  from,
  body: { kind: 'ack', id },
  atMs: 90_000,
  handled: false,
})
export const place = (
  n: number,
  session: Extract<Operation, { kind: 'place' }>['session'] = null,
): PendingRequest<Operation> => ({
  n,
  operation: { kind: 'place', verb: 'pay', order: 2, session },
  atMs: 90_000,
  deadlineAtMs: 130_000,
})
export const compare = (n: number): PendingRequest<Operation> => ({
  n,
  operation: { kind: 'compare' },
  atMs: 90_000,
  deadlineAtMs: 130_000,
})

type NodeOverrides = Partial<Pick<Self, 'id' | 'clockMs' | 'inbox' | 'requests'>> &
  Partial<LogicalClocksTypes['disk']> & { retransmitTimerStartedAtMs?: number }

/** Builds a node of a three-node cluster. By default it is A, and its physical clock reads 100 s. */
export function node({
  id = 'A',
  clockMs = 100_000,
  inbox = [],
  requests = [],
  timestamp = [0, 0, 0, 0],
  log = [],
  outbox = [],
  retransmitIntervalMs = 8_000,
  retransmitTimerStartedAtMs = 99_000,
}: NodeOverrides = {}): Self {
  return {
    id,
    peers: NODE_IDS.slice(0, 3).filter(peer => peer !== id),
    clockMs,
    timings: logicalClocks.setup.timings('L2'),
    disk: { timestamp, log, outbox, retransmitIntervalMs },
    memory: { retransmitTimerStartedAtMs },
    inbox,
    requests,
  }
}

/** An fsync, a message or a reply. */
export type Effect = 'sync' | [to: string, message: Message] | [request: number, reply: LogicalClocksTypes['reply']]
const specOf = (action: Action): ActionSpec<LogicalClocksTypes, Action> =>
  logicalClocks.protocol.actions[action.kind] as unknown as ActionSpec<LogicalClocksTypes, Action>

/** Performs an action without checking its refusal, and returns its effects in order. */
export function perform(self: Self, action: Action): Effect[] {
  const effects: Effect[] = []
  const out: Effects<LogicalClocksTypes> = {
    send: (to, message) => {
      effects.push([to, message])
    },
    sync: () => {
      effects.push('sync')
    },
    choose: () => {
      throw new Error('this mission has no cluster-wide parameters')
    },
    redirect: () => {
      throw new Error('this mission never redirects a client')
    },
    reply: (request, reply) => {
      effects.push([request.n, reply])
      self.requests.splice(self.requests.indexOf(request), 1)
    },
  }
  specOf(action).perform(self, action, out)
  return effects
}
export const refusal = (self: Self, action: Action): Refusal | null => specOf(action).refusal?.(self, action) ?? null
export const warning = (self: Self, action: Action): string | null => warningFor(logicalClocks, self, action)
export const autofill = (
  self: Self,
  kind: Action['kind'],
  subject: InboxMessage<Message> | PendingRequest<Operation>,
): object | undefined => specOf({ kind } as Action).autofill?.(self, subject)
/** Returns the kinds of action that are offered on a message, on a request or (null) in the dock. */
export const offeredActions = (
  self: Self,
  subject: InboxMessage<Message> | PendingRequest<Operation> | null,
): string[] =>
  Object.keys(logicalClocks.protocol.actions).filter(kind => specOf({ kind } as Action).isOffered(self, subject))

/** Returns the actions that a rule takes on an event, or null if its condition does not hold. */
export function runRule(
  self: Self,
  rule: keyof typeof logicalClocks.protocol.rules & string,
  event: NodeEvent<LogicalClocksTypes>,
): readonly Action[] | null {
  const found = logicalClocks.protocol.rules[rule]
  if (found === undefined) throw new Error(`no rule ${rule}`)
  return found.when(self, event) ? found.act(self, event, ALWAYS_MIN_RNG) : null
}
export const logIds = (self: Self): string[] => self.disk.log.map(({ id }) => id)
