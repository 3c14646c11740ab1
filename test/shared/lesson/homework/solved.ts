import type { Exercise } from '#shared/classroom/exercises.ts'
import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { verifyCodeInSteps } from '#shared/lesson/homework/check.ts'
import type { CodeCheckResult } from '#shared/lesson/homework/check.ts'
import { fingerprintOf } from '#shared/lesson/homework/code/solution.ts'
import type { Solution, HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { extractMoves } from '#shared/lesson/homework/play.ts'
import { setUpSoloRound } from '#shared/recording/solo-round.ts'
import { homeworkRoundOf, studentSeatOf } from '#shared/lesson/homework/round.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { missionOf } from '#shared/missions/index.ts'
import { playWithStudents } from '../../review/debrief/students.ts'
import type { StudentSetup } from '../../review/debrief/students.ts'
import { replay } from '../../../helpers/recordings.ts'

/** Solves homework as a student would. It plays the round without the homework module's own replay. */

export const DUE_AT_MS = Date.UTC(2030, 0, 10)

export function taskOf(id: string, overrides: Partial<Exercise> = {}): HomeworkTask {
  const mission = missionOf({ missionId: id })
  return {
    mission,
    exercise: {
      id: 'first',
      mission: id,
      level: 'L2',
      nodes: nodeCountOf(mission, 5),
      minutes: 2,
      seed: 4711,
      sheets: [],
      dueAtMs: DUE_AT_MS,
      ...overrides,
    },
  }
}

/** `mistakePercent` is as in `StudentSetup`. */
export function solve(
  task: HomeworkTask,
  mistakePercent: StudentSetup['mistakePercent'] = 10,
): { solution: Solution; recording: Recording; digest: string } {
  const { mission, exercise } = task
  const durationMs = minutesToSimulatedMs(mission, exercise.level, exercise.minutes)
  const { recording } = playWithStudents(mission, {
    ...exercise,
    seats: [studentSeatOf(mission)],
    settings: setUpSoloRound(mission, homeworkRoundOf(mission, exercise), studentSeatOf(mission)).settings,
    durationMs,
    mistakePercent,
  })
  const { digest } = replay(recording)
  const solution: Solution = {
    moves: extractMoves(mission, recording),
    name: 'Ana Muñoz',
    pass: 0xffff_ffff,
    createdAtMs: DUE_AT_MS - 3_600_000,
    fingerprint: fingerprintOf(digest),
    sheets: [],
  }
  return { solution, recording, digest }
}

export const check = (code: string, ...tasks: HomeworkTask[]): CodeCheckResult =>
  runToCompletion(verifyCodeInSteps(code, tasks))
