import type { Operation, Status } from '#shared/consistency/history.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/sim/model/json.ts'
import type { Event } from './events.ts'
import { randomOf, toys } from '../random.ts'

/** The workload of a round: clients with one request at a time each, of which many expire. Times are in ms. */
export interface Round {
  clients: number
  keys: number
  durationMs: number
  lostPercent: number
  answerMs: readonly [min: number, max: number]
  deadlineMs: number
}

/** A five-minute round with slow human nodes, in which a third of the requests get no response. */
export const classRound: Round = {
  clients: 10,
  keys: 2,
  durationMs: 300_000,
  lostPercent: 33,
  answerMs: [4_000, 30_000],
  deadlineMs: 40_000,
}

/**
 * Generates the events of a round on correct objects. Each request takes effect before its response; an expired one may
 * do so minutes later, or never. Written values are distinct. `wrongPercent` of the responses are computed from the
 * initial state instead.
 */
export function roundOf(
  type: string,
  seed: number,
  { clients, keys, durationMs, lostPercent, answerMs: [min, max], deadlineMs }: Round,
  wrong = 0,
): Event[] {
  const random = randomOf(seed)
  const toy = toys[type]!
  const states: Json[] = Array.from({ length: keys }, () => models[type]!.defaultInit)
  const queue: { atMs: number; n: number; run: () => void }[] = []
  const events: Event[] = []
  let position = 0
  let id = 0
  let n = 0
  const at = (atMs: number, run: () => void): void => {
    queue.push({ atMs, n: n++, run })
  }
  const randomRequest = (): Pick<Operation, 'f' | 'arg'> => {
    const { f, arg } = toy.randomRequest(random)
    return { f, arg: f === 'write' || f === 'enqueue' ? id : f === 'put' || f === 'append' ? `${id},` : arg }
  }
  const begin = (client: number, callMs: number): void =>
    at(callMs, () => {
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
      let status: Status = 'ok'
      let result: Json | undefined
      const effect = (): void => {
        const done = toy.act(states[key] as Json, operation)
        if (done === null) {
          status = 'fail'
          return
        }
        states[key] = done.state
        const stale = random(100) < wrong ? toy.act(models[type]!.defaultInit, operation) : null
        result = stale === null ? done.result : stale.result
      }
      if (!lost) at(callMs + 1 + random(tookMs - 1), effect)
      else if (random(3) > 0) at(callMs + 1 + random(random(2) === 0 ? deadlineMs : durationMs / 2), effect)
      const endMs = callMs + (lost ? deadlineMs : tookMs)
      at(endMs, () => {
        events.push({
          kind: 'end',
          operation,
          status: lost ? 'info' : status,
          result: lost ? undefined : result,
          ret: position++,
        })
        begin(client, endMs + random(4_000))
      })
    })
  for (let client = 0; client < clients; client++) begin(client, random(5_000))
  while (queue.length > 0) {
    const first = queue.reduce(
      (best, one, i) =>
        one.atMs < queue[best]!.atMs || (one.atMs === queue[best]!.atMs && one.n < queue[best]!.n) ? i : best,
      0,
    )
    queue.splice(first, 1)[0]!.run()
  }
  return events
}
