import { describe, expect, test } from 'vitest'
import { parseSetting } from '#shared/challenges/challenge.ts'
import { challengeIds, loadChallenge } from '#shared/challenges/registry.ts'
import { topics } from '#shared/lesson/topics.ts'
import { missions } from '#shared/missions/index.ts'

describe('the registry of challenges', () => {
  test('has those that the topics name', () =>
    expect(challengeIds).toEqual(topics.filter(({ hasChallenge }) => hasChallenge).map(({ id }) => id)))

  test('has one for each mission with the stage', () =>
    expect(challengeIds).toEqual(Object.keys(missions).filter(id => missions[id]?.stages.challenge)))

  test.each(['paxos', 'constructor'])('has none for %s', async id => expect(await loadChallenge(id)).toBeNull())
})

describe('parseSetting', async () => {
  const challenge = (await loadChallenge('heartbeat'))!
  const { E: _, ...withoutE } = challenge.start

  test.each([
    ['a missing slider', withoutE],
    ['an unknown slider', { ...challenge.start, F: 20_000 }],
    ['a value between two steps', { ...withoutE, E: 20_500 }],
    ['a value beyond the end', { ...withoutE, E: 41_000 }],
    ['a number as text', { ...withoutE, E: '20000' }],
    ['null', null],
  ])('refuses %s', (_name, input) => expect(parseSetting(challenge, input)).toBeNull())
})
