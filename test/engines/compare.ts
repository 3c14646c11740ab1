import type { EngineResult, History, ReplayResult } from './protocol.ts'

/** The result that every engine must produce. */
export interface ExpectedResult {
  tables: EngineResult['tables']
  rounds: readonly { seed: number; history: History }[]
}

/** Describes where two histories first diverge, or returns null if they are identical. */
function describeDivergence(expected: History, actual: History): string | null {
  for (const [index, [fact, digest]] of expected.digests.entries()) {
    const [actualFact, actualDigest] = actual.digests[index] ?? [null, null]
    if (actualFact === null)
      return `has ${actual.facts} facts and no digest after fact ${fact}, which the recording has`
    if (actualFact !== fact || actualDigest !== digest)
      return `has the digest ${actualDigest} after fact ${actualFact}, the recording says ${digest} after fact ${fact}`
  }
  if (actual.facts !== expected.facts) return `has ${actual.facts} facts, the recording says ${expected.facts}`
  if (actual.digests.length !== expected.digests.length)
    return `has ${actual.digests.length} digests on the way, the recording has ${expected.digests.length}`
  return actual.last === expected.last
    ? null
    : `has the digest ${actual.last} after its last fact, the recording says ${expected.last}`
}

function differenceOf(expected: History, actual: ReplayResult | undefined): string | null {
  if (actual === undefined) return 'was not played'
  return 'stopped' in actual ? `stopped: ${actual.stopped}` : describeDivergence(expected, actual.history)
}

/** Returns a sentence for each recording and table in which an engine's result differs from the expected one. */
export function listDifferences(engine: string, expected: ExpectedResult, actual: EngineResult): string[] {
  const bySeed = new Map(actual.rounds.map(round => [round.seed, round]))
  const wrongTables = Object.keys({ ...expected.tables, ...actual.tables }).filter(
    name => actual.tables[name] !== expected.tables[name],
  )
  return [
    ...wrongTables.map(
      name =>
        `${engine}: the table ${name} has the digest ${actual.tables[name] ?? 'none'}, elsewhere ${expected.tables[name] ?? 'none'}`,
    ),
    ...expected.rounds.flatMap(round => {
      const difference = differenceOf(round.history, bySeed.get(round.seed))
      return difference === null ? [] : [`${engine}: the recording of seed ${round.seed} ${difference}`]
    }),
    ...(actual.rounds.length > expected.rounds.length
      ? [`${engine}: played ${actual.rounds.length} recordings of ${expected.rounds.length}`]
      : []),
  ]
}
