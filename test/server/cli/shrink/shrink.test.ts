import { beforeAll, describe, expect, test } from 'vitest'
import { truncateAtFailure, findFailure } from '#server/cli/shrink/failure.ts'
import type { Failure, RunSpec } from '#server/cli/shrink/failure.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { validateSettings } from '#shared/sim/create-world.ts'
import { DURATION_MS_MIN } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import {
  shrink,
  SHRINK_RUNS_MAX,
  validateReproduction,
  shorterVariants,
  faultComplexity,
} from '#server/cli/shrink/shrink.ts'
import type { ShrinkResult } from '#server/cli/shrink/shrink.ts'
import { playFuzzed } from '../../../shared/sim/fuzz.ts'
import { failuresOf, firstFailing, randomFaultRun, shrinkErrors } from './failing-runs.ts'
import { byTier, sampleCases, sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'

const election = missions['election'] as Mission
const fullBudget = { runsMax: SHRINK_RUNS_MAX }

function shrunkOf(round: RunSpec, failure: Failure, options: Parameters<typeof shrink>[3] = fullBudget): ShrinkResult {
  const shrunk = shrink(election, round, failure, options)
  if (shrunk === null) throw new Error(`seed ${round.seed} does not show ${failure.id}`)
  return shrunk
}

const cases = Object.keys(election.protocol.misconceptions).flatMap(rules =>
  failuresOf(election, rules).map((failure): [string, Failure] => [rules, failure]),
)

describe.each(cases)('a run with random faults that exposes %s', { tags: 'slow' }, (rules, failure) => {
  let round: RunSpec
  let shrunk: ShrinkResult
  beforeAll(() => {
    round = firstFailing(election, rules, failure)
    shrunk = shrunkOf(round, failure)
  })

  test('shrinks to at most a third of its inputs, still fails, and grows in no dimension', () => {
    expect(shrinkErrors(election, round, failure, shrunk)).toEqual([])
    expect(shrunk.after.inputs * 3).toBeLessThanOrEqual(shrunk.before.inputs)
    expect(shrunk.after.facts).toBeLessThan(shrunk.before.facts)
    expect(validateSettings(election, round.seed, shrunk.round.settings)).toBeNull()
  })

  test('shrinks to a minimal run: every input is needed, and shrinking again changes nothing', () => {
    expect(shrunk.isMinimal).toBe(true)
    const { inputs } = shrunk.round
    for (const [index, input] of inputs.entries()) {
      if (input.kind === 'end') continue
      const without = findFailure(election, { ...shrunk.round, inputs: inputs.toSpliced(index, 1) }, failure)
      expect(
        without === null || without.atMs > shrunk.before.ms || without.facts > shrunk.before.facts,
        `input ${index}`,
      ).toBe(true)
    }
    const again = shrunkOf(shrunk.round, failure)
    expect(again.round).toEqual(shrunk.round)
    expect(again.text).toBe(shrunk.text)
  })

  test('respects any budget and still returns a valid result', () => {
    for (const runsMax of sampleCases([1, 12, 3, 2, 7, 20], 3)) {
      const partial = shrunkOf(round, failure, { runsMax })
      expect(partial.runs).toBeLessThanOrEqual(Math.max(runsMax, failure.kind === 'invariant' ? 1 : 2))
      expect(partial.isMinimal || partial.runs > runsMax - 2).toBe(true)
      expect(shrinkErrors(election, round, failure, partial)).toEqual([])
    }
  })

  test('stops when `shouldStop` returns true', () => {
    let calls = 0
    const partial = shrunkOf(round, failure, { ...fullBudget, shouldStop: () => ++calls > 2 })
    expect(partial.isMinimal).toBe(false)
    expect(partial.runs).toBeLessThan(shrunk.runs)
    expect(shrinkErrors(election, round, failure, partial)).toEqual([])
  })

  test('the checks detect a result that loses the failure, grows or misreports its size', () => {
    const { inputs, settings } = shrunk.round
    const withRun = (changed: RunSpec): ShrinkResult => ({
      ...shrunk,
      round: changed,
      text: encodeRecording(recordInputs(election, changed.seed, changed.settings, changed.inputs)),
    })
    const [first = { kind: 'halt', atMs: 0 }] = inputs
    const tooShort = withRun({
      ...shrunk.round,
      inputs: inputs
        .map(input => (input.kind === 'end' ? { ...input, atMs: input.atMs - 2_000 } : input))
        .filter(input => input.atMs <= shrunk.after.ms - 2_000),
    })
    expect(shrinkErrors(election, round, failure, tooShort)).toEqual(
      expect.arrayContaining(['its recording does not reproduce the failure', 'it does not fail so']),
    )
    const grown = withRun({
      ...shrunk.round,
      inputs: [
        ...Array.from({ length: round.inputs.length }, () => ({
          ...first,
          kind: 'bookmark' as const,
          atMs: 0,
          text: 'x',
        })),
        ...inputs,
      ],
    })
    expect(shrinkErrors(election, round, failure, grown).join()).toMatch(/inputs, more than/)
    const withoutMisconception = withRun({ ...shrunk.round, settings: { ...settings, beliefs: {} } })
    expect(shrinkErrors(election, round, failure, withoutMisconception)).toContain('it does not fail so')
    expect(shrinkErrors(election, round, failure, { ...shrunk, after: { ...shrunk.after, inputs: 0 } })).toEqual([
      'it says another size than it has',
    ])
    expect(
      shrinkErrors(election, round, failure, { ...shrunk, text: shrunk.text.replace('"t"', '"u"') }).join(),
    ).toContain('its recording is damaged')
  })
})

test('shrinks runs of every cluster size and many seeds correctly', { tags: 'slow' }, () => {
  for (const [rules, failure] of cases) {
    if (failure.kind === 'metric') continue
    for (let nodes = election.setup.nodes.min; nodes <= election.setup.nodes.max; nodes++) {
      for (let seed = 100 * nodes; seed < 100 * nodes + sampleSize({ test: 1, soak: 3 }); seed++) {
        const round = randomFaultRun(election, rules, seed, nodes)
        if (findFailure(election, round, failure) === null) continue
        expect(
          shrinkErrors(election, round, failure, shrunkOf(round, failure)),
          `${rules}, ${nodes} nodes, seed ${seed}`,
        ).toEqual([])
      }
    }
  }
})

test('shrinks runs with random student actions, seat changes and level changes', { tags: 'slow' }, () => {
  // About one round in five has a violation, and which ones depends on the fault registry. Continue with further seeds
  // until enough rounds have been shrunk.
  const roundsMin = byTier({ test: 2, soak: 26 })
  let shrunkCount = 0
  for (const [index, seed] of seedsUpTo(100, [21]).entries()) {
    if (index >= roundsMin && shrunkCount > 5) break
    const { settings, inputs, facts } = playFuzzed(election, seed, {
      nodes: 5,
      durationMs: 120_000,
      gapMsMax: 900,
      actions: 'legal',
      faults: true,
      level: 'L0',
    })
    const violated = new Set(facts.flatMap(fact => (fact.kind === 'violated' ? [fact.invariant] : [])))
    for (const id of violated) {
      const round: RunSpec = { seed, settings, inputs }
      // Skip rounds with fuzzed inputs that recording validation would reject.
      if (
        validateReproduction(election, encodeRecording(recordInputs(election, seed, settings, inputs)), {
          kind: 'invariant',
          id,
        }) !== null
      )
        continue
      const shrunk = shrunkOf(round, { kind: 'invariant', id }, { runsMax: 150 })
      expect(shrinkErrors(election, round, { kind: 'invariant', id }, shrunk), `seed ${seed}, ${id}`).toEqual([])
      expect(shrunk.after.inputs).toBeLessThan(shrunk.before.inputs)
      shrunkCount++
    }
  }
  expect(shrunkCount).toBeGreaterThan(5)
})

test('returns null if the run does not show the failure', () => {
  const round = randomFaultRun(election, 'good', 1)
  expect(shrink(election, round, { kind: 'invariant', id: 'one-vote' }, fullBudget)).toBeNull()
  expect(shrink(election, round, { kind: 'metric', id: 'leaderless' }, fullBudget)).toBeNull()
})

test('truncates a run exactly at its failure: one millisecond earlier, it does not fail', () => {
  const failure: Failure = { kind: 'invariant', id: 'quorum-to-lead' }
  const round = firstFailing(election, 'eager', failure)
  const point = findFailure(election, round, failure)
  if (point === null) throw new Error('it fails')
  expect(findFailure(election, truncateAtFailure(round, point, DURATION_MS_MIN), failure)).toEqual(point)
  expect(
    findFailure(election, truncateAtFailure(round, { ...point, atMs: point.atMs - 1 }, DURATION_MS_MIN), failure),
  ).toBeNull()
})

test('giving one of two endless faults an end reduces the total duration', () => {
  const endless = {
    kind: 'fault',
    atMs: 1_000,
    id: 'f',
    type: 'partition',
    params: { side: ['A'] },
    durationMs: null,
  } as const
  const [ended] = shorterVariants(endless, 9_000)
  expect(ended).toMatchObject({ durationMs: 8_000 })
  if (ended === undefined) throw new Error('an endless fault can be shorter')
  const [one, other] = [faultComplexity(endless).durationMs, faultComplexity(ended).durationMs]
  expect(one + other).toBeLessThan(one + one)
})
