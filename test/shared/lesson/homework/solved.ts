import type { Exercise } from '#shared/classroom/exercises.ts'
import { verifyCodeInSteps } from '#shared/lesson/homework/check.ts'
import type { CodeCheckResult } from '#shared/lesson/homework/check.ts'
import { fingerprintOf } from '#shared/lesson/homework/code/solution.ts'
import type { Solution, HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { extractMoves } from '#shared/lesson/homework/play.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { missionOf } from '#shared/missions/index.ts'
import { playDecisionCards } from '../../missions/card-students.ts'
import { erringOneInTen } from '../../missions/scored-students.ts'
import type { Behaviour } from '../../missions/scored-students.ts'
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
      sheets: [],
      dueAtMs: DUE_AT_MS,
      ...overrides,
    },
  }
}

/** Plays an attempt through the cards. By default the student errs on one card in ten. */
export function solve(
  { mission, exercise }: HomeworkTask,
  { seed = 4711, ...behaviour }: Behaviour & { seed?: number } = {},
): { solution: Solution; recording: Recording; digest: string } {
  const recording = playDecisionCards(mission, { seed, homework: exercise, strategy: erringOneInTen, ...behaviour })
  const { digest } = replay(recording)
  const solution: Solution = {
    seed,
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
