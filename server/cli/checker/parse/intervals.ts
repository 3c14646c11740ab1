import type { Operation } from '#shared/consistency/history.ts'
import type { LocatedOperation } from './validate.ts'
import { HistoryParseError } from './scanner.ts'

/**
 * An operation with the file's timestamps, in any unit. They are bigints because nanoseconds since 1970 exceed the
 * precision of a double.
 */
export interface TimedOperation {
  operation: Omit<Operation, 'call' | 'ret'>
  call: bigint
  ret: bigint | null
  offset: number
}

const compareTimes = (a: bigint, b: bigint): number => Number(a - b)

/**
 * Throws if a client has overlapping operations. A client may continue after an indeterminate operation, although that
 * operation can still take effect.
 */
function assertNoClientOverlap(byCall: readonly TimedOperation[]): void {
  const running = new Map<number, TimedOperation>()
  for (const timedOp of byCall) {
    const { client, id } = timedOp.operation
    const previous = running.get(client)
    if (previous !== undefined && previous.ret !== null && previous.ret > timedOp.call)
      throw new HistoryParseError(
        `client ${client} calls operation ${id} at ${timedOp.call}, before its operation ${previous.operation.id} is answered at ${previous.ret}: expected one at a time`,
        timedOp.offset,
      )
    running.set(client, timedOp)
  }
}

/**
 * Assigns each invocation and response a unique position, and sorts the operations by invocation. Intervals are closed,
 * as in Porcupine: [10, 20] and [20, 30] overlap, so invocations precede responses with the same timestamp. `hasTies`
 * reports whether any timestamp repeats. Timestamps are kept as positions where possible. Throws `HistoryParseError` if
 * a client invokes an operation before its previous response.
 */
export function assignPositions(timed: readonly TimedOperation[]): { located: LocatedOperation[]; hasTies: boolean } {
  // Break ties by response time: of a client's simultaneous invocations, only the last can return later. Remaining ties
  // keep the file's order.
  const byCall = timed.toSorted(
    (a, b) => compareTimes(a.call, b.call) || compareTimes(a.ret ?? a.call, b.ret ?? b.call),
  )
  assertNoClientOverlap(byCall)
  const spans = byCall.map(timedOp => ({
    timedOp,
    call: { time: timedOp.call, position: Number(timedOp.call) },
    ret: timedOp.ret === null ? null : { time: timedOp.ret, position: Number(timedOp.ret) },
  }))
  // The sort is stable, so invocations stay before responses with the same timestamp.
  const events = [...spans.map(({ call }) => call), ...spans.flatMap(({ ret }) => ret ?? [])].sort((a, b) =>
    compareTimes(a.time, b.time),
  )
  // Renumber if timestamps repeat or are too large. The linearizability checker splits a history halfway between two
  // positions, so halves must be exact too.
  const hasTies = events.some(({ time }, at) => time === events[at + 1]?.time)
  const renumbered = hasTies || events.some(({ position }) => !Number.isSafeInteger(2 * position))
  if (renumbered) for (const [position, event] of events.entries()) event.position = position
  const located = spans.map(({ timedOp, call, ret }): LocatedOperation => {
    const operation: Operation = { ...timedOp.operation, call: call.position, ret: ret?.position ?? null }
    if (renumbered) operation.timestamps = [String(call.time), ret === null ? null : String(ret.time)]
    return { operation, offset: timedOp.offset }
  })
  return { located, hasTies }
}
