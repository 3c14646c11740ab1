// Searches a mission's seeds under random faults, which must never break correct rules and must expose every
// misconception. Rounds last five minutes and use the default cluster size, as in `netsplit sim`.

import type { Piscina } from 'piscina'
import { expect } from 'vitest'
import { createWorkerPool, shrinkOnWorker } from '#server/cli/swarm/jobs.ts'
import { playSeeds } from '#server/cli/swarm/swarm.ts'
import { formatTable } from '#server/cli/print.ts'
import type { SwarmTotals } from '#server/cli/swarm/tally.ts'
import type { Failure } from '#server/cli/shrink/failure.ts'
import { withStartPosition } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { SHRINK_RUNS_MAX } from '#server/cli/shrink/shrink.ts'
import type { ShrinkResult } from '#server/cli/shrink/shrink.ts'
import { closeLater } from '../../../../helpers/cleanup.ts'
import { failuresOf } from '../../../../server/cli/shrink/failing-runs.ts'
import { formatViolation, reproCommand, missionOf } from '../rounds.ts'

const DURATION_MS = 300_000
/** Number of seeds within which random faults must expose a misconception. */
const SEEDS_MAX = 1_000

const planOf = (id: string, rules: string): HeadlessOptions =>
  withStartPosition(missionOf(id), {
    seed: 1,
    rules,
    nodes: missionOf(id).setup.nodes.defaultCount,
    durationMs: DURATION_MS,
    chaos: 'random',
    level: 'L2',
  })

/**
 * Creates a worker pool that the calling file's tests share, because a new thread loads all missions and is slow for
 * its first seconds.
 */
export function createFileWorkerPool(threads: number): Piscina {
  const workerPool = createWorkerPool(threads)
  closeLater(() => workerPool.destroy())
  return workerPool
}

/** Plays correct rules from seed 1 onwards. Fails if a round violates an invariant or throws. */
export async function expectNoViolations(workerPool: Piscina, id: string, seeds: number): Promise<void> {
  const plan = planOf(id, 'good')
  const totals = await playSeeds(workerPool, missionOf(id), plan, seeds)
  const first = [...totals.invariants.values()]
    .flatMap(invariant => invariant.first ?? [])
    .toSorted((a, b) => a.seed - b.seed)[0]
  if (first !== undefined)
    expect.fail(`${formatViolation(id, first.violation)}\nRepeat: ${reproCommand(id, { ...plan, seed: first.seed })}`)
  for (const { seed, message } of totals.errors)
    expect.fail(`${message}\nRepeat: ${reproCommand(id, { ...plan, seed })}`)
  expect(totals.seeds).toBe(seeds)
}

/** A misconception's declared failure, the first seed that shows it, and the shrunk round. */
export interface SearchResult {
  rules: string
  failure: Failure
  seed: Seed
  shrunk: ShrinkResult
}

const firstSeed = (totals: SwarmTotals, { kind, id }: Failure): Seed | null =>
  kind === 'invariant' ? (totals.invariants.get(id)?.first?.seed ?? null) : (totals.expectedFailure?.seed ?? null)

/**
 * Input count that is always accepted after shrinking. A failure can need up to six faults, plus the end of the round.
 */
const SHRUNK_INPUTS_FLOOR = 7

/**
 * Finds each declared failure of each misconception, and expects it to shrink to a third of its inputs or to
 * `SHRUNK_INPUTS_FLOOR`. `misconceptionsMax` limits the cost: some failures appear in one round in a hundred, and
 * shrinking one takes as long as hundreds of rounds.
 */
export async function searchMisconceptions(
  workerPool: Piscina,
  id: string,
  misconceptionsMax = Infinity,
): Promise<SearchResult[]> {
  const mission = missionOf(id)
  const results: SearchResult[] = []
  for (const rules of Object.keys(mission.protocol.misconceptions).slice(0, misconceptionsMax)) {
    const failures = failuresOf(mission, rules)
    let isComplete = false
    const totals = await playSeeds(workerPool, mission, planOf(id, rules), SEEDS_MAX, {
      stopped: () => isComplete,
      progress: totalsSoFar => {
        isComplete = failures.every(failure => firstSeed(totalsSoFar, failure) !== null)
      },
    })
    for (const failure of failures) {
      const seed = firstSeed(totals, failure)
      if (seed === null) return expect.fail(`no seed up to ${SEEDS_MAX} shows ${failure.id} with ${rules}`)
      const plan = { ...planOf(id, rules), seed }
      const shrunk = await shrinkOnWorker(workerPool, { missionId: id, plan, failure, runsMax: SHRINK_RUNS_MAX })
      if (shrunk === null)
        return expect.fail(`${failure.id} does not show when it is shrunk: ${reproCommand(id, plan)}`)
      results.push({ rules, failure, seed, shrunk })
    }
  }
  for (const {
    rules,
    shrunk: { before, after },
  } of results)
    expect(after.inputs * 3, `${rules}: ${before.inputs} inputs, shrunk to ${after.inputs}`).toBeLessThanOrEqual(
      Math.max(before.inputs, 3 * SHRUNK_INPUTS_FLOOR),
    )
  return results
}

/** Formats the results as the lines of a table. */
export function formatSearchResults(results: readonly SearchResult[]): string[] {
  return formatTable(
    [
      ['rules', 'shows', 'first seed', 'inputs', 'nodes', 'seconds', 'facts', 'runs'],
      ...results.map(({ rules, failure, seed, shrunk: { before, after, runs } }) => [
        rules,
        failure.id,
        String(seed),
        `${before.inputs} to ${after.inputs}`,
        `${before.nodes} to ${after.nodes}`,
        `${Math.round(before.ms / 1_000)} to ${Math.round(after.ms / 1_000)}`,
        `${before.facts} to ${after.facts}`,
        String(runs),
      ]),
    ],
    [2, 3, 4, 5, 6, 7],
  )
}
