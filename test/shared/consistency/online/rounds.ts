import type { Operation } from '#shared/consistency/history.ts'
import type { Json } from '#shared/util/json.ts'
import type { HistoryEvent } from './events.ts'
import { createRandom, defaultInit, referenceObjects } from '../random.ts'

/** The workload of a round: clients with one request at a time each, of which many expire. Times are in ms. */
export interface RoundSpec {
  clients: number
  keys: number
  durationMs: number
  lostPercent: number
  responseMs: readonly [min: number, max: number]
  deadlineMs: number
}

/** A five-minute round with slow human nodes, in which a third of the requests get no response. */
export const classRound: RoundSpec = {
  clients: 10,
  keys: 2,
  durationMs: 300_000,
  lostPercent: 33,
  responseMs: [4_000, 30_000],
  deadlineMs: 40_000,
}

/**
 * Generates the events of a round on correct objects. Each request takes effect before its response; an expired one may
 * do so minutes later, or never. Written values are distinct. `wrongPercent` of the responses are computed from the
 * initial state instead.
 */
export function generateRound(
  type: string,
  seed: number,
  { clients, keys, durationMs, lostPercent, responseMs: [min, max], deadlineMs }: RoundSpec,
  wrongPercent = 0,
): HistoryEvent[] {
  const random = createRandom(seed)
  const reference = referenceObjects[type]!
  const states: Json[] = Array.from({ length: keys }, () => defaultInit(type))
  const queue: { atMs: number; n: number; run: () => void }[] = []
  const events: HistoryEvent[] = []
  let position = 0
  let id = 0
  let n = 0
  const schedule = (atMs: number, run: () => void): void => {
    queue.push({ atMs, n: n++, run })
  }
  const randomRequest = (): Pick<Operation, 'f' | 'arg'> => {
    const { f, arg } = reference.randomRequest(random)
    return { f, arg: f === 'write' ? id : arg }
  }
  const begin = (client: number, callMs: number): void =>
    schedule(callMs, () => {
      if (callMs > durationMs) return
      const key = random(keys)
      const lost = random(100) < lostPercent
      const tookMs = min + random(max - min)
      const operation: Operation = {
        ...randomRequest(),
        id: id++,
        client,
        key: `k${key}`,
        status: 'info',
        call: position++,
        ret: null,
        result: undefined,
        atMs: [callMs, null],
      }
      events.push({ kind: 'call', operation })
      let result: Json | undefined
      const effect = (): void => {
        const done = reference.apply(states[key] as Json, operation)
        states[key] = done.state
        const stale = random(100) < wrongPercent ? reference.apply(defaultInit(type), operation) : null
        result = stale === null ? done.result : stale.result
      }
      if (!lost) schedule(callMs + 1 + random(tookMs - 1), effect)
      else if (random(3) > 0) schedule(callMs + 1 + random(random(2) === 0 ? deadlineMs : durationMs / 2), effect)
      const endMs = callMs + (lost ? deadlineMs : tookMs)
      schedule(endMs, () => {
        events.push({
          kind: 'end',
          operation,
          status: lost ? 'info' : 'ok',
          result: lost ? undefined : result,
          ret: position++,
        })
        begin(client, endMs + random(4_000))
      })
    })
  for (let client = 0; client < clients; client++) begin(client, random(5_000))
  while (queue.length > 0) {
    const first = queue.reduce(
      (best, task, i) =>
        task.atMs < queue[best]!.atMs || (task.atMs === queue[best]!.atMs && task.n < queue[best]!.n) ? i : best,
      0,
    )
    queue.splice(first, 1)[0]!.run()
  }
  return events
}
