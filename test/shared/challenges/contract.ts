// What every challenge must satisfy. A challenge's own test file calls `describeChallenge`.

import { describe, expect, test } from 'vitest'
import { harderOf, parseSetting, valuesOf } from '#shared/challenges/challenge.ts'
import type { Challenge, Measurement, Slider } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { isMet, runChallengeInSteps } from '#shared/challenges/run.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { parseRecording, replay } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { mapValues } from '#shared/util/map-values.ts'

const OTHER_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8]

/** What a run must report, counted from its facts in the plainest way and without the challenge's own code. */
interface Recount extends Pick<Measurement, 'metrics' | 'unsafeSentence'> {
  /** The number of marked samples in each row of the evidence. */
  marked: readonly number[]
}

interface ChallengeSpec<S extends MissionTypes> {
  /** The settings to run, besides the start, the solution, the middle and both ends. */
  grid: readonly ChallengeSetting[]
  /** Returns whether theory says that a setting is safe. */
  isSafe(setting: ChallengeSetting): boolean
  recount(facts: readonly Fact<S>[], setting: ChallengeSetting): Recount
}

/** Runs a setting, and also returns its facts and what the challenge read from them. */
function runAndObserve(challenge: Challenge, setting: ChallengeSetting) {
  const observed: { facts: readonly Fact[]; measurement: Measurement }[] = []
  const measure: Challenge['measure'] = (facts, context) => {
    const measurement = challenge.measure(facts, context)
    observed.push({ facts, measurement })
    return measurement
  }
  const run = runToCompletion(runChallengeInSteps({ ...challenge, measure }, setting))
  return { ...run, ...(observed[0] ?? fail('the run was not measured')) }
}

const countWords = (text: string): number => text.split(' ').length

/** Registers the tests of a challenge. Returns it, and a function that runs each setting once, for further tests. */
export async function describeChallenge<S extends MissionTypes>(missionId: string, spec: ChallengeSpec<S>) {
  const challenge = (await loadChallenge(missionId)) ?? fail(`${missionId} has no challenge`)
  const { start, solution, sliders, text, mission } = challenge
  const cachedRuns = new Map<string, ReturnType<typeof runAndObserve>>()
  const runOf = (setting: ChallengeSetting) =>
    getOrInsert(cachedRuns, challenge.describeSetting(setting), () => runAndObserve(challenge, setting))

  const settingAt = (indexIn: (count: number) => number): ChallengeSetting =>
    mapValues(sliders, (slider: Slider) => valuesOf(slider)[indexIn(valuesOf(slider).length)] ?? NaN)
  const losers = {
    'the start': start,
    'the lower end': settingAt(() => 0),
    'the upper end': settingAt(count => count - 1),
    'the middle, rounded down': settingAt(count => Math.floor((count - 1) / 2)),
    'the middle, rounded up': settingAt(count => Math.ceil((count - 1) / 2)),
  }
  const settings = [...spec.grid, solution, ...Object.values(losers)]
  const grid = [...new Map(settings.map(setting => [challenge.describeSetting(setting), setting]))]

  describe(`the challenge of ${missionId}`, () => {
    test.each(Object.entries(losers))('is lost at %s', (_name, setting) =>
      expect(runOf(setting).attempt.isWon).toBe(false),
    )

    test('is won by its solution', () => expect(runOf(solution).attempt).toMatchObject({ isWon: true }))

    if (challenge.goal.some(({ harder }) => harder))
      test('has a harder goal that only some wins meet', () => {
        const meetsHarder = (setting: ChallengeSetting): boolean =>
          challenge.goal.every((metric, axis) => isMet(harderOf(metric), runOf(setting).attempt.values[axis] ?? null))
        const wins = settings.filter(setting => runOf(setting).attempt.isWon)
        expect(new Set(wins.map(meetsHarder))).toEqual(new Set([true, false]))
      })

    test('is won by its solution on at least three quarters of other seeds', () => {
      const wins = OTHER_SEEDS.filter(seed => runAndObserve({ ...challenge, seed }, solution).attempt.isWon)
      expect(wins.length).toBeGreaterThanOrEqual(0.75 * OTHER_SEEDS.length)
    })

    test.each(grid.filter(([, setting]) => spec.isSafe(setting)))('has no violation with %s', (_name, setting) =>
      expect(runOf(setting).attempt.violations).toBe(0),
    )

    test('says whether it can be unsafe', () =>
      expect(settings.some(setting => runOf(setting).attempt.violations > 0)).toBe(challenge.canBeUnsafe === true))

    test.each(grid)('reports what the facts show with %s', (_name, setting) => {
      const { facts, measurement } = runOf(setting)
      const { metrics, unsafeSentence, evidence } = measurement
      const marked = evidence.map(({ samples }) => samples.filter(({ isMarked }) => isMarked).length)
      expect({ metrics, unsafeSentence, marked }).toEqual(spec.recount(facts as readonly Fact<S>[], setting))
    })

    test('has only values of its sliders in the start, the solution and the grid', () =>
      expect(settings.map(setting => parseSetting(challenge, setting))).toEqual(settings))

    test('has evidence for every slider at the start', () => {
      const rows = runOf(start).evidence.filter(({ samples }) => samples.length > 0)
      expect(new Set(rows.map(({ slider }) => slider))).toEqual(new Set(Object.keys(sliders)))
    })

    test('makes a recording that replays to the same facts', () => {
      const { recording, facts } = runOf(solution)
      const parsed = parseRecording({ [missionId]: mission }, encodeRecording(recording))
      expect(parsed.ok ? replay(mission, parsed.recording).facts : parsed).toEqual(facts)
    })

    test.each([
      ['title', 6],
      ['task', 35],
      ['explanation', 45],
    ] as const)('has a %s of at most %i words', (part, wordsMax) =>
      expect(countWords(text[part])).toBeLessThanOrEqual(wordsMax),
    )
  })
  return { challenge, runOf }
}

/** Returns the mean of durations to a tenth of a second, or null if there are none. */
export function recountMeanMs(durationsMs: readonly number[]): number | null {
  let totalMs = 0
  for (const ms of durationsMs) totalMs += ms
  return durationsMs.length === 0 ? null : 100 * Math.round(totalMs / durationsMs.length / 100)
}

/** Returns the facts of one kind. */
export const factsOfKind = <S extends MissionTypes, K extends Fact['kind']>(facts: readonly Fact<S>[], kind: K) =>
  facts.filter((fact): fact is Extract<Fact<S>, { kind: K }> => fact.kind === kind)
