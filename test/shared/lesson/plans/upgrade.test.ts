import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { createClassRecord, startDebrief, startRound } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { LESSON_FORMAT } from '#shared/classroom/lesson/plan.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { cuePositionsOf, roundCueAt } from '#shared/lesson/plans/cues.ts'
import { encodeLessonPlan, parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { beginLesson, goToCue, syncLesson } from '#shared/lesson/plans/transitions.ts'
import { firstMission, missions } from '#shared/missions/index.ts'

interface Case {
  mission: { missionId: string; faults: string }
  clusterSize: number
  rounds: unknown[]
}

/** What version 3.0 (ad03630c4) played in the rounds of `STEPS`. Never regenerate it. */
const CASES: Case[] = readFileSync(new URL('rounds-of-3.0.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map(line => JSON.parse(line))

// The challenge is a slide in Leader election, and a round from a start position in Raft.
const STEPS = [{ isPractice: true }, {}, { stage: 'unguided' }, { stage: 'challenge' }, {}, {}].map(settings => ({
  kind: 'play',
  minutes: 8,
  cues: [{ kind: 'round', minutes: 8, ...settings }],
}))

const context = { missions, connected: ['ada'], nowMs: 0 }

function commit(change: ClassChange): ClassRecord {
  if (!change.ok) throw new Error(change.reason.code)
  return syncLesson(missions, change.record, 0)
}

function read(text: string): LessonPlan {
  const parsed = parseLessonPlan(text)
  if (!parsed.ok) throw new Error(parsed.error.code)
  return parsed.plan
}

const fileOf = (mission: Case['mission'], steps: unknown[] = STEPS): string =>
  JSON.stringify({ format: LESSON_FORMAT, ready: 'mission', mission, steps })

/** Returns the set-up and the faults with which each round of a lesson starts. */
function play(plan: LessonPlan, clusterSize: number): unknown[] {
  const fresh = createClassRecord(firstMission, '')
  let record = commit(beginLesson({ ...fresh, setup: { ...fresh.setup, clusterSize } }, plan, context))
  return cuePositionsOf(plan)
    .filter(position => roundCueAt(plan, position))
    .map(position => {
      const briefed = commit(goToCue(record, position, context))
      const started = commit(startRound(missions, briefed, [{ recordingId: 'r', seed: 1 }], true, new Set(['ada'])))
      record = commit(startDebrief(started))
      const { setup, plan: faults } = started.playing ?? {}
      return { setup, seed: faults?.seed, steps: faults?.steps }
    })
}

describe('a lesson of version 3.0', () => {
  test.each(CASES)('plays $mission.faults in $mission.missionId with $clusterSize nodes as it did', stored => {
    const savedAgain = encodeLessonPlan(read(fileOf(stored.mission)))
    expect(play(read(savedAgain), stored.clusterSize)).toEqual(stored.rounds)
  })

  test('opens although the faults of its rounds take it over the limit', () => {
    const lab = { kind: 'concepts', minutes: 1, cues: Array.from({ length: 60 }, () => ({ kind: 'lab' })) }
    const mission = { missionId: 'election', faults: 'partitions-and-crash' }
    const plan = read(fileOf(mission, [...STEPS, ...Array.from({ length: 10 }, () => lab)]))
    expect(parseLessonPlan(encodeLessonPlan(plan))).toEqual({ ok: false, error: { code: 'too-large' } })
  })
})
