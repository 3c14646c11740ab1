import type { Operation, OperationStatus } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import { recordResponse, recordCall, createOnlineChecker } from '#shared/consistency/online/index.ts'
import type { EventOutcome } from '#shared/consistency/online/index.ts'
import type { ObjectState, OnlineCheckerState } from '#shared/consistency/online/state.ts'
import type { Json } from '#shared/util/json.ts'
import { createRandom } from '../random.ts'

/** An event of a history: the call of an operation, its response, or the news that no response will arrive. */
export type HistoryEvent =
  | { kind: 'call'; operation: Operation }
  | { kind: 'end'; operation: Operation; status: OperationStatus; result: Json | undefined; ret: number }

/**
 * Returns the events of a history in order. An indeterminate operation ends at a random point after its call, or never.
 */
export function eventsOf(operations: readonly Operation[], seed = 0): HistoryEvent[] {
  const random = createRandom(seed)
  const last = operations.reduce((max, { call, ret }) => Math.max(max, call, ret ?? 0), 0)
  const positioned = operations.flatMap((operation): { position: number; event: HistoryEvent }[] => {
    const { call, ret, status, result } = operation
    const position = ret ?? call + 0.5 + random(2 * (last - call + 1))
    const end = { position, event: { kind: 'end' as const, operation, status, result, ret: position } }
    return [{ position: call, event: { kind: 'call', operation } }, ...(position > last + 1 ? [] : [end])]
  })
  return positioned.sort((a, b) => a.position - b.position).map(({ event }) => event)
}

/** Rebuilds the operations from events. Pending operations become indeterminate. */
export function operationsOf(events: readonly HistoryEvent[]): Operation[] {
  const operations = new Map<number, Operation>()
  for (const event of events) {
    const { operation } = event
    if (event.kind === 'call')
      operations.set(operation.id, { ...operation, status: 'info', ret: null, result: undefined })
    else
      operations.set(operation.id, {
        ...operation,
        status: event.status,
        ret: event.status === 'info' ? null : event.ret,
        result: event.result,
      })
  }
  return [...operations.values()]
}

/** Returns the verdict on all events so far: `violated` if any object is, otherwise `unknown` if any object is. */
export function onlineVerdict({ objects }: OnlineCheckerState): ObjectState['verdict'] {
  const verdicts = new Set(Object.values(objects).map(({ verdict }) => verdict))
  return verdicts.has('violated') ? 'violated' : verdicts.has('unknown') ? 'unknown' : 'fine'
}

export function feedEvent(state: OnlineCheckerState, model: Model, event: HistoryEvent): EventOutcome {
  return event.kind === 'call'
    ? recordCall(state, model, event.operation)
    : recordResponse(state, model, event.operation.id, event.status, event.result, event.ret)
}

/** Feeds all events to the checker, and calls `onOutcome` after each. */
export function feedEvents(
  model: Model,
  events: readonly HistoryEvent[],
  state: OnlineCheckerState = createOnlineChecker(),
  onOutcome?: (outcome: EventOutcome, n: number) => void,
): OnlineCheckerState {
  events.forEach((event, n) => {
    const outcome = feedEvent(state, model, event)
    onOutcome?.(outcome, n)
  })
  return state
}

/**
 * A register workload in which each client runs one operation at a time. `values` is the number of distinct values, or
 * null if every write has its own.
 */
export interface TrafficSpec {
  clients: number
  keys: number
  operations: number
  values: number | null
  lostPerMille: number
  wrongPerMille: number
}

/**
 * Generates register events like those of a round's clients: a response takes 2 to 6 s, a client pauses for 0 to 2 s,
 * and a lost response times out after 30 s. Each operation takes effect between its call and its end.
 */
export function generateTraffic(
  seed: number,
  { clients, keys, operations: count, values, lostPerMille, wrongPerMille }: TrafficSpec,
): HistoryEvent[] {
  const random = createRandom(seed)
  const states: Json[] = Array.from({ length: keys }, () => null)
  interface Client {
    atMs: number
    step: 'call' | 'act' | 'end'
    pending: Operation | null
    responseMs: number
    result: Json | undefined
    lost: boolean
  }
  const all = Array.from({ length: clients }, (): Client => ({
    atMs: random(8_000),
    step: 'call',
    pending: null,
    responseMs: 0,
    result: undefined,
    lost: false,
  }))
  const events: HistoryEvent[] = []
  let calls = 0
  for (let position = 0; calls < count;) {
    const client = all.reduce((first, other) => (other.atMs < first.atMs ? other : first))
    if (client.step === 'call') {
      const write = random(2) === 0
      const key = random(keys)
      client.pending = {
        id: calls++,
        client: all.indexOf(client),
        f: write ? 'write' : 'read',
        key: `k${key}`,
        arg: !write ? null : values === null ? calls : random(values),
        status: 'info',
        call: position++,
        ret: null,
        result: undefined,
        atMs: [client.atMs, null],
      }
      events.push({ kind: 'call', operation: client.pending })
      client.lost = random(1_000) < lostPerMille
      client.responseMs = client.atMs + (client.lost ? 30_000 : 2_000 + random(4_000))
      client.atMs += random(client.responseMs - client.atMs)
      client.step = 'act'
      continue
    }
    const pending = client.pending as Operation
    const key = Number((pending.key as string).slice(1))
    if (client.step === 'act') {
      if (pending.f === 'write') states[key] = pending.arg
      else client.result = states[key] as Json
      client.atMs = client.responseMs
      client.step = 'end'
      continue
    }
    const read = random(1_000) < wrongPerMille ? random(values ?? calls) : client.result
    events.push({
      kind: 'end',
      operation: pending,
      status: client.lost ? 'info' : 'ok',
      result: client.lost || pending.f === 'write' ? undefined : read,
      ret: position++,
    })
    client.atMs += random(2_000)
    client.step = 'call'
  }
  return events
}
