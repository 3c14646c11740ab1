// What the debrief and the replay must show of a round in every mission.

import { expect, test } from 'vitest'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { replay } from '../../../helpers/recordings.ts'
import { sampleCases, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { firstReviewOf, isAboutMistake, playWithPlantedMistake } from '../../review/debrief/planted-mistake.ts'
import { replayDiagramContract } from './replay-diagram.contract.ts'
import type { RoundSet } from './round-set.ts'
import { forkRound } from '../../recording/fork/fork-round.ts'

/** Declares the tests of what follows a mission's round. */
export function debriefContract(mission: Mission, rounds: RoundSet): void {
  const careless = () => rounds.loneStudent('careless', 1).recording
  const replayed = memoize(() => replay(careless()))

  test('opens on the one mistake of a student who otherwise plays correctly', () => {
    const opensOnMistake = memoize((seed: number) => {
      const round = playWithPlantedMistake(mission, seed)
      return round && isAboutMistake(firstReviewOf(mission, round), round)
    })
    const seeds = seedsUpTo(5)
    // `npm run bench -- debrief` allows one miss in twenty. The gate plays all five rounds only after a miss.
    const played = sampleCases(seeds, 2).every(seed => opensOnMistake(seed)) ? sampleCases(seeds, 2) : seeds
    const outcomes = played.flatMap(seed => opensOnMistake(seed) ?? [])
    expect(outcomes.length).toBeGreaterThan(played.length / 2)
    expect(outcomes.filter(isHit => !isHit).length).toBeLessThanOrEqual(1)
  })

  const faultless = (seed: number) => rounds.loneStudent('faultless', seed).recording
  const soundDebriefOf = memoize((seed: number) => runToCompletion(buildDebriefInSteps(mission, faultless(seed), 0)))

  test.each(sampleCases([1, 2], 1))('does not blame a student who plays correctly (seed %i)', seed => {
    expect(soundDebriefOf(seed).reviews.filter(({ source }) => source?.mistake)).toEqual([])
  })

  test("tells the story of the decision in a faultless student's debrief", () => {
    const { fact, incident } = soundDebriefOf(1).firstReview!.getMoment()
    const story = runToCompletion(
      buildStoryInSteps(mission, faultless(1), { incident, ownNode: 'A', correctPress: fact.n }),
    )
    expect(story?.decision).toEqual(fact)
  })

  replayDiagramContract(mission, rounds)

  test('a fork without changes reproduces the round', () => {
    const fork = forkRound(replayed(), 90_001)
    expect(inputsOf(fork)).toEqual(inputsOf(careless()))
    expect(replay(fork).digest).toBe(replayed().digest)
  })
}
