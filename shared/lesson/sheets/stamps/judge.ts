import { PAIRS, concurrencyOf, stampsOf, withZeros } from './history.ts'
import type { History, WrittenStamp } from './history.ts'

/** Which answers are correct: each request's clock and vector, and each of `PAIRS`. Each is worth one point. */
export interface Judged {
  clocks: boolean[]
  vectors: boolean[]
  pairs: boolean[]
  /** All four clocks are filled in, and each cause has a lower one than its effect (Lamport's clock condition). */
  doClocksGrow: boolean
}

/** Returns every combination of taking each of the first `count` timestamps as entered or as computed (null). */
const readingsOf = (written: readonly WrittenStamp[], count: number): (WrittenStamp | null)[][] =>
  Array.from({ length: 2 ** count }, (_, bits) =>
    written.map((stamp, request) => ((bits >> request) % 2 === 1 ? stamp : null)),
  )

/**
 * Checks timestamps and pairs so that one mistake costs one point: an answer is correct if it follows from the
 * student's own earlier timestamps or from the correct ones. Pairs score nothing until one is selected, because a blank
 * worksheet would get most of them right. `selected` has an entry for each of `PAIRS`.
 */
export function judge(history: History, typed: readonly WrittenStamp[], marked: readonly boolean[]): Judged {
  const written = typed.map(withZeros)
  const allowed = written.map((_, request) =>
    readingsOf(written, request).flatMap(reading => stampsOf(history, reading)[request] ?? []),
  )
  const truly = concurrencyOf(stampsOf(history))
  const byOwnVectors = concurrencyOf(stampsOf(history, written))
  return {
    clocks: written.map(({ clock }, request) => allowed[request]?.some(stamp => stamp.clock === clock) ?? false),
    vectors: written.map(
      ({ vector }, request) =>
        allowed[request]?.some(stamp => stamp.vector.every((count, lane) => count === vector[lane])) ?? false,
    ),
    pairs: PAIRS.map(
      (_, pair) => marked.includes(true) && (marked[pair] === truly[pair] || marked[pair] === byOwnVectors[pair]),
    ),
    doClocksGrow:
      written.every(({ clock }) => clock !== null) &&
      PAIRS.every(
        ([cause, effect], pair) => truly[pair] === true || (written[cause]?.clock ?? 0) < (written[effect]?.clock ?? 0),
      ),
  }
}

/** Returns the points scored and the maximum. */
export function pointsOf({ clocks, vectors, pairs }: Judged): { earned: number; of: number } {
  const all = [...clocks, ...vectors, ...pairs]
  return { earned: all.filter(isRight => isRight).length, of: all.length }
}
