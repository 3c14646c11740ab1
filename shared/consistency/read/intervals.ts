import type { Operation } from '../history.ts'
import type { Placed } from './fit.ts'
import { Unreadable } from './text.ts'

/**
 * An operation with the file's timestamps, in any unit. They are bigints because nanoseconds since 1970 exceed the
 * precision of a double.
 */
export interface Timed {
  operation: Omit<Operation, 'call' | 'ret'>
  call: bigint
  ret: bigint | null
  at: number
}

const compareTimes = (a: bigint, b: bigint): number => Number(a - b)

/**
 * Throws if a client has overlapping operations. A client may continue after an indeterminate operation, although that
 * operation can still take effect.
 */
function refuseTwoAtATime(byCall: readonly Timed[]): void {
  const running = new Map<number, Timed>()
  for (const one of byCall) {
    const { client, id } = one.operation
    const before = running.get(client)
    if (before !== undefined && before.ret !== null && before.ret > one.call)
      throw new Unreadable(
        `client ${client} calls operation ${id} at ${one.call}, before its operation ${before.operation.id} is answered at ${before.ret}: expected one at a time`,
        one.at,
      )
    running.set(client, one)
  }
}

/**
 * Assigns each invocation and response a unique position, and sorts the operations by invocation. Intervals are closed,
 * as in Porcupine: [10, 20] and [20, 30] overlap, so invocations precede responses with the same timestamp. `hasTies`
 * reports whether any timestamp repeats. Timestamps are kept as positions where possible. Throws `HistoryParseError` if
 * a client invokes an operation before its previous response.
 */
export function positioned(timed: readonly Timed[]): { placed: Placed[]; touching: boolean } {
  // Break ties by response time: of a client's simultaneous invocations, only the last can return later. Remaining ties
  // keep the file's order.
  const byCall = timed.toSorted(
    (a, b) => compareTimes(a.call, b.call) || compareTimes(a.ret ?? a.call, b.ret ?? b.call),
  )
  refuseTwoAtATime(byCall)
  const spans = byCall.map(one => ({
    one,
    call: { time: one.call, position: Number(one.call) },
    ret: one.ret === null ? null : { time: one.ret, position: Number(one.ret) },
  }))
  // The sort is stable, so invocations stay before responses with the same timestamp.
  const events = [...spans.map(({ call }) => call), ...spans.flatMap(({ ret }) => ret ?? [])].sort((a, b) =>
    compareTimes(a.time, b.time),
  )
  // Renumber if timestamps repeat or are too large. The linearizability checker splits a history halfway between two
  // positions, so halves must be exact too.
  const touching = events.some(({ time }, at) => time === events[at + 1]?.time)
  const renumbered = touching || events.some(({ position }) => !Number.isSafeInteger(2 * position))
  if (renumbered) for (const [position, event] of events.entries()) event.position = position
  const placed = spans.map(({ one, call, ret }): Placed => {
    const operation: Operation = { ...one.operation, call: call.position, ret: ret?.position ?? null }
    if (renumbered) operation.stamps = [String(call.time), ret === null ? null : String(ret.time)]
    return { operation, at: one.at }
  })
  return { placed, touching }
}
