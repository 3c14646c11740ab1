import type { Operation } from '../history.ts'
import type { Placed } from './fit.ts'
import { Unreadable } from './text.ts'

/** An operation with the times that its file gives it, in any unit; ns since 1970 are more than a double holds. */
export interface Timed {
  operation: Omit<Operation, 'call' | 'ret'>
  call: bigint
  ret: bigint | null
  at: number
}

const compareTimes = (a: bigint, b: bigint): number => Number(a - b)

/** A client that was never answered may go on: the old operation may still take effect. */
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
 * Gives each call and answer a position of its own, and sorts by calls. Intervals are closed, as in Porcupine:
 * [10, 20] and [20, 30] overlap, so at one time calls come before answers; `touching` says whether times repeat.
 * Times that can serve as positions stay. Throws `Unreadable` where a client calls before it was answered.
 */
export function positioned(timed: readonly Timed[]): { placed: Placed[]; touching: boolean } {
  // Of a client's calls at one time only the last can have been waited for beyond it. Else the file's order counts.
  const byCall = timed.toSorted(
    (a, b) => compareTimes(a.call, b.call) || compareTimes(a.ret ?? a.call, b.ret ?? b.call),
  )
  refuseTwoAtATime(byCall)
  const spans = byCall.map(one => ({
    one,
    call: { time: one.call, position: Number(one.call) },
    ret: one.ret === null ? null : { time: one.ret, position: Number(one.ret) },
  }))
  // The sort is stable, so calls stay before the answers of their time.
  const events = [...spans.map(({ call }) => call), ...spans.flatMap(({ ret }) => ret ?? [])].sort((a, b) =>
    compareTimes(a.time, b.time),
  )
  // A history is cut half way between two positions, so halves must be exact too.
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
