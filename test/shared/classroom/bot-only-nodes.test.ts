import { describe, expect, test } from 'vitest'
import { recordingHeadersOf } from '#server/round/recordings.ts'
import { createClassRecord, configureRound, startBriefing, startRound } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { clusterSizeRange } from '#shared/classroom/cluster-size.ts'
import { findFreeSeat } from '#shared/classroom/seats.ts'
import { joinClass } from '#shared/classroom/students.ts'
import { missions, firstMission, missionOf } from '#shared/missions/index.ts'
import { createEntryValidator } from '#shared/recording/validate.ts'
import { validateSettings } from '#shared/sim/create-world.ts'
import { fail } from '#shared/sim/model/assert.ts'

const truetime = missions['truetime']!
const unwrap = (change: ClassChange): ClassRecord => (change.ok ? change.record : fail(change.reason.code))

/** Starts a round of five students in a cluster of five. */
function startFullCluster(): ClassRecord {
  const students = ['s1', 's2', 's3', 's4', 's5']
  const setup = { missionId: truetime.id, level: 'L2', clusterSize: 5 } as const
  const configured = unwrap(configureRound(missions, createClassRecord(firstMission, 'A class'), setup))
  const joined = students.reduce((record, id) => unwrap(joinClass(record, id, id, 'hash')), configured)
  const briefed = unwrap(startBriefing(missions, joined, students))
  return unwrap(startRound(missions, briefed, [{ recordingId: 'r', seed: 1 }], false, new Set(students)))
}

describe('a mission with two bot-only nodes', () => {
  const record = startFullCluster()
  const header = recordingHeadersOf(record.playing!)[0]!

  test('adds them to the seats of a cluster', () => {
    expect(header.settings.playedBy).toEqual([...Array<string>(5).fill('student'), 'bot', 'bot'])
  })

  test('does not count them in the cluster sizes', () => {
    expect(clusterSizeRange(truetime).max).toBe(truetime.setup.nodes.max - 2)
  })

  test('does not offer them to a latecomer', () => {
    expect(findFreeSeat(record)).toBeNull()
  })

  test('refuses settings in which a student plays one', () => {
    const settings = { ...header.settings, playedBy: header.settings.playedBy.with(5, 'student') }
    expect(validateSettings(truetime, 1, settings)).toBe('Students can play only the first 5 nodes of truetime.')
  })

  test('refuses a recording in which a student acts at one', () => {
    const input = { kind: 'act', atMs: 0, seat: 5, action: { kind: 'any' } }
    expect(createEntryValidator(missionOf(header), header)({ t: 'input', input })).toContain('only the first 5 nodes')
  })

  test('refuses a recording in which a student takes one over', () => {
    const input = { kind: 'seat', atMs: 0, seat: 6, playedBy: 'student' }
    expect(createEntryValidator(missionOf(header), header)({ t: 'input', input })).toContain('only the first 5 nodes')
  })
})
