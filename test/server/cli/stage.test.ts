import { expect, test } from 'vitest'
import { parseSimRequest } from './parse-sim-request.ts'

const challengeOf = (mission: string) => parseSimRequest(['--mission', mission, '--stage', 'challenge'])

test('sim --stage challenge runs the setup of the challenge at L3', () =>
  expect(challengeOf('quorum-store').plan).toMatchObject({ stage: 'challenge', level: 'L3' }))

test('sim --stage challenge says that a mission has none', () =>
  expect(() => challengeOf('paxos')).toThrow('paxos has no challenge.'))
