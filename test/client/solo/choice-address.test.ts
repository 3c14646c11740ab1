import { expect, test } from 'vitest'
import { listOptionalRounds } from '#client/model/course/items.ts'
import { parseSoloChoice, formatSoloChoice, presetOfStage } from '#client/solo/choice-url.ts'
import { missions } from '#shared/missions/index.ts'

const lease = missions['lease']!
const paxos = missions['paxos']!
const replicatedLog = missions['replicated-log']!

test.each(Object.values(missions))('$id: every stage and start position round-trips through the URL', mission => {
  const stages = (['guided', 'unguided'] as const).map(stage => presetOfStage(mission, stage))
  const positions = Object.keys(mission.setup.positions ?? {}).map(position =>
    parseSoloChoice(`?position=${position}`, mission),
  )
  for (const preset of [...stages, ...positions]) {
    const choice = { ...preset, seed: 4711 }
    expect(parseSoloChoice(formatSoloChoice(choice), mission)).toEqual(choice)
  }
})

test.each(['?position=figure-8', '?stage=challenge'])('%s opens the final round, unguided and self-paced', search =>
  expect(parseSoloChoice(search, replicatedLog)).toMatchObject({
    stage: 'unguided',
    position: 'figure-8',
    isSelfPaced: true,
  }),
)

test('a link to a deleted challenge opens the default round', () =>
  expect(parseSoloChoice('?stage=challenge&seed=7', paxos)).toEqual({ ...presetOfStage(paxos, 'unguided'), seed: 7 }))

test('takes the stage, seed and role from a link of version 1.1, and ignores its options', () => {
  const search = '?mission=lease&stage=unguided&level=L0&nodes=7&minutes=10&seed=7&chaos=no&hidden=yes&role=file'
  expect(parseSoloChoice(search, lease)).toEqual({ ...presetOfStage(lease, 'unguided'), seed: 7, role: 'file' })
})

test('ignores invalid parameters', () => {
  const { seed, ...preset } = parseSoloChoice('?stage=none&seed=0&role=none&position=toString', replicatedLog)
  expect(preset).toEqual(presetOfStage(replicatedLog, 'guided'))
  expect(seed).toBeGreaterThan(0)
})

test('the optional rounds are the other start positions, each with its size and length, and self-paced', () => {
  expect(
    listOptionalRounds(replicatedLog).map(({ position }) => parseSoloChoice(`?position=${position}`, replicatedLog)),
  ).toMatchObject([
    { position: 'figure-7', nodes: 7, minutes: 3, isSelfPaced: true },
    { position: 'figure-8e', nodes: 5, isSelfPaced: true },
  ])
})
