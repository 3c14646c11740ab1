import { expect, test } from 'vitest'
import { parseSoloChoice, formatSoloChoice, presetOfStage } from '#client/solo/choice-url.ts'
import type { SoloChoice } from '#client/solo/solo-game.ts'
import { missions } from '#shared/missions/index.ts'

test.each(Object.values(missions).map(mission => [mission.id, mission] as const))(
  "%s: a practice round's settings round-trip through the URL",
  (_, mission) => {
    const choice: SoloChoice = {
      mission,
      stage: 'unguided',
      level: 'L1',
      nodes: mission.setup.nodes.min,
      minutes: 5,
      seed: 4711,
      chaos: false,
    }
    expect(parseSoloChoice(formatSoloChoice(choice), missions)).toEqual(choice)
  },
)

test('takes only the seed of a challenge from the URL', () =>
  expect(parseSoloChoice('?mission=cap&stage=challenge&seed=7&level=L0&minutes=10&chaos=no', missions)).toEqual({
    ...presetOfStage(missions['cap']!, 'challenge'),
    seed: 7,
  }))

test('omits missing and invalid parameters', () => {
  expect(parseSoloChoice('?mission=heartbeat&seed=7', missions)).toEqual({ mission: missions['heartbeat'], seed: 7 })
  expect(parseSoloChoice('?mission=none&level=L9&nodes=5&minutes=999&seed=0', missions)).toEqual({})
  expect(parseSoloChoice('?mission=heartbeat&nodes=99', missions)).toEqual({ mission: missions['heartbeat'] })
})

test('takes the size and duration from a start position, and ignores an unknown one', () => {
  const choiceFor = (position: string) =>
    parseSoloChoice(`?mission=replicated-log&nodes=3&hidden=yes&position=${position}`, missions)
  expect(choiceFor('figure-7')).toMatchObject({ position: 'figure-7', nodes: 7, minutes: 3 })
  expect(choiceFor('toString')).toEqual({ mission: missions['replicated-log'], nodes: 3 })
})
