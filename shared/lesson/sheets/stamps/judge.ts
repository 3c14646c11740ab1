import { PAIRS, concurrencyOf, stampsOf, withZeros } from './history.ts'
import type { History, WrittenStamp } from './history.ts'

/** What is right: by request its clock and its vector, and each of `PAIRS`. Each is one point. */
export interface Judged {
  clocks: boolean[]
  vectors: boolean[]
  pairs: boolean[]
  /** All four clocks are there, and that of a cause is below that of its effect: Lamport's clock condition. */
  doClocksGrow: boolean
}

/** Every way to go on from the first `count` stamps: with each as it was written, or as it should have been. */
const readingsOf = (written: readonly WrittenStamp[], count: number): (WrittenStamp | null)[][] =>
  Array.from({ length: 2 ** count }, (_, bits) =>
    written.map((stamp, request) => ((bits >> request) % 2 === 1 ? stamp : null)),
  )

/**
 * Judges stamps and pairs so that one slip costs one point: an answer is right if it follows from the student's own
 * stamps before it, or from the right ones. Pairs earn nothing until one is marked, for an empty sheet has most of
 * them right. `marked`: for each of `PAIRS`.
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

/** The points earned, and how many there are. */
export function pointsOf({ clocks, vectors, pairs }: Judged): { earned: number; of: number } {
  const all = [...clocks, ...vectors, ...pairs]
  return { earned: all.filter(isRight => isRight).length, of: all.length }
}
