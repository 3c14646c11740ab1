import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { parseOutdatedRecording, parseOwnRecording } from '#shared/recording/header.ts'
import { recordTestRound } from '../missions/test-rounds.ts'

const mission = missions['election']!
const recording = recordTestRound(mission, {
  seed: 1,
  nodes: 3,
  durationMs: 60_000,
  rules: 'good',
  chaos: 'default',
})
const text = encodeRecording(recording)

describe('parseOwnRecording', () => {
  test('reads an intact recording', () => expect(parseOwnRecording(text, mission)).toEqual(recording))

  test.each([
    ['empty', ''],
    ['truncated', text.slice(0, -5)],
    ['altered', text.replace('"closed"', '"opened"')],
  ])('refuses one that is %s', (_, damaged) => expect(parseOwnRecording(damaged, mission)).toBeNull())

  test.each([{ missionId: 'paxos' }, { missionVersion: -1 }, { simVersion: -1 }])('refuses one with %o', change => {
    const header = { ...recording.header, ...change }
    expect(parseOwnRecording(encodeRecording({ ...recording, header }), mission)).toBeNull()
  })
})

test.each([
  [{ missionVersion: -1 }, true],
  [{ simVersion: -1 }, true],
  [{ missionId: 'paxos', missionVersion: -1 }, false],
  [{}, false],
])('parseOutdatedRecording reads a recording with %o: %s', (change, isRead) => {
  const changed = { ...recording, header: { ...recording.header, ...change } }
  expect(parseOutdatedRecording(encodeRecording(changed), mission)).toEqual(isRead ? changed : null)
})
