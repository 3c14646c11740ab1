import { PAIRS, concurrentPairs, computeTimestamps, withZeros } from './history.ts'
import type { RequestHistory, EnteredTimestamp } from './history.ts'

/** Which answers are correct: each request's clock and vector, and each of `PAIRS`. Each is worth one point. */
export interface TimestampCheck {
  clocks: boolean[]
  vectors: boolean[]
  pairs: boolean[]
  /** All four clocks are filled in, and each cause has a lower one than its effect (Lamport's clock condition). */
  meetsClockCondition: boolean
}

/** Returns every combination of taking each of the first `count` timestamps as entered or as computed (null). */
const overrideCombinations = (entered: readonly EnteredTimestamp[], count: number): (EnteredTimestamp | null)[][] =>
  Array.from({ length: 2 ** count }, (_, bits) =>
    entered.map((timestamp, request) => ((bits >> request) % 2 === 1 ? timestamp : null)),
  )

/**
 * Checks timestamps and pairs so that one mistake costs one point: an answer is correct if it follows from the
 * student's own earlier timestamps or from the correct ones. Pairs score nothing until one is selected, because a blank
 * worksheet would get most of them right. `selected` has an entry for each of `PAIRS`.
 */
export function checkTimestamps(
  history: RequestHistory,
  typed: readonly EnteredTimestamp[],
  selected: readonly boolean[],
): TimestampCheck {
  const entered = typed.map(withZeros)
  const allowed = entered.map((_, request) =>
    overrideCombinations(entered, request).flatMap(overrides => computeTimestamps(history, overrides)[request] ?? []),
  )
  const trueConcurrency = concurrentPairs(computeTimestamps(history))
  const byOwnVectors = concurrentPairs(computeTimestamps(history, entered))
  return {
    clocks: entered.map(
      ({ clock }, request) => allowed[request]?.some(timestamp => timestamp.clock === clock) ?? false,
    ),
    vectors: entered.map(
      ({ vector }, request) =>
        allowed[request]?.some(timestamp => timestamp.vector.every((count, lane) => count === vector[lane])) ?? false,
    ),
    pairs: PAIRS.map(
      (_, pair) =>
        selected.includes(true) && (selected[pair] === trueConcurrency[pair] || selected[pair] === byOwnVectors[pair]),
    ),
    meetsClockCondition:
      entered.every(({ clock }) => clock !== null) &&
      PAIRS.every(
        ([cause, effect], pair) =>
          trueConcurrency[pair] === true || (entered[cause]?.clock ?? 0) < (entered[effect]?.clock ?? 0),
      ),
  }
}

/** Returns the points scored and the maximum. */
export function pointsOf({ clocks, vectors, pairs }: TimestampCheck): { earned: number; of: number } {
  const all = [...clocks, ...vectors, ...pairs]
  return { earned: all.filter(isCorrect => isCorrect).length, of: all.length }
}
