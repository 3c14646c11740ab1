import type { Exercise, WantedExercise } from '#shared/classroom/exercises.ts'
import type { ExerciseChange, OpenedExercise, OwnPass, Passes } from '#shared/wire/homework.ts'
import type { Asked } from './http.ts'
import { askWork } from './work.ts'
import type { Access } from './access.ts'

/** The HTTP API for a class's homework. Submissions go through `work.ts`. No function here rejects. */

const pathOf = (id: string): string => `/homework/${encodeURIComponent(id)}`

/**
 * Fetches an exercise. `key` may be empty, but a seat token exempts the request from the network's limit on wrong
 * guesses.
 */
export const openExercise = (access: Access, id: string): Promise<Asked<OpenedExercise>> => askWork(access, pathOf(id))

/** Fetches the student's own pass for an exercise. */
export const askOwnPass = (access: Access, id: string): Promise<Asked<OwnPass>> => askWork(access, `${pathOf(id)}/pass`)

// Requests that need an instructor key.

export const setExercise = (access: Access, body: WantedExercise): Promise<Asked<Exercise>> =>
  askWork(access, '/homework', { method: 'POST', body })

export const changeExercise = (access: Access, id: string, body: ExerciseChange): Promise<Asked<Exercise>> =>
  askWork(access, pathOf(id), { method: 'PUT', body })

/** Deletes an exercise. The server refuses once there is a submission. */
export const withdrawExercise = (access: Access, id: string): Promise<Asked<Exercise>> =>
  askWork(access, pathOf(id), { method: 'DELETE' })

export const askPasses = (access: Access, id: string): Promise<Asked<Passes>> => askWork(access, `${pathOf(id)}/passes`)
