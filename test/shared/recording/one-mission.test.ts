import { describe, expect, test } from 'vitest'
import { missionOf } from '#shared/missions/index.ts'
import { encodeRecording, recordedMissionId } from '#shared/recording/format.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { parseRecording, replay } from '#shared/recording/replay.ts'

const election = missionOf({ missionId: 'election' })
const recording = recordHeadlessRound(election, { seed: 1, nodes: 3, durationMs: 5_000, rules: 'good', chaos: 'none' })
const text = encodeRecording(recording)

describe('a reader that loads one mission', () => {
  test('learns its id from the header, with either line ending', () =>
    expect([text, text.replaceAll('\n', '\r\n')].map(recordedMissionId)).toEqual(['election', 'election']))

  test('learns no id from a damaged header', () => expect(['', text.slice(1)].map(recordedMissionId)).toEqual(['', '']))

  test('needs no other mission to parse the recording', () =>
    expect(parseRecording({ election }, text)).toEqual({ ok: true, mission: election, recording, damage: null }))

  test('lists the missions that it could load if the recording names another', () =>
    expect(parseRecording({}, text, ['cap', 'lease'])).toEqual({
      ok: false,
      error: 'Line 1: there is no mission "election" here; the missions are cap, lease.',
    }))

  test('cannot replay with the wrong mission', () =>
    expect(() => replay(missionOf({ missionId: 'cap' }), recording)).toThrow('cap cannot replay'))
})
