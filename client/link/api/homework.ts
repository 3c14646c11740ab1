import type { Exercise, ExerciseSpec } from '#shared/classroom/exercises.ts'
import type { ExerciseChange, PublicExercise, OwnPass, HomeworkPasses } from '#shared/wire/homework.ts'
import type { ApiResult } from './http.ts'
import { fetchWorkJson } from './work.ts'
import type { Access } from './access.ts'

/** The HTTP API for a class's homework. Submissions go through `work.ts`. No function here rejects. */

const pathOf = (id: string): string => `/homework/${encodeURIComponent(id)}`

/**
 * Fetches an exercise. `key` may be empty, but a seat token exempts the request from the network's limit on wrong
 * guesses.
 */
export const openExercise = (access: Access, id: string): Promise<ApiResult<PublicExercise>> =>
  fetchWorkJson(access, pathOf(id))

/** Fetches the student's own pass for an exercise. */
export const fetchOwnPass = (access: Access, id: string): Promise<ApiResult<OwnPass>> =>
  fetchWorkJson(access, `${pathOf(id)}/pass`)

// Requests that need an instructor key.

export const setExercise = (access: Access, body: ExerciseSpec): Promise<ApiResult<Exercise>> =>
  fetchWorkJson(access, '/homework', { method: 'POST', body })

export const changeExercise = (access: Access, id: string, body: ExerciseChange): Promise<ApiResult<Exercise>> =>
  fetchWorkJson(access, pathOf(id), { method: 'PUT', body })

/** Deletes an exercise. The server refuses once there is a submission. */
export const withdrawExercise = (access: Access, id: string): Promise<ApiResult<Exercise>> =>
  fetchWorkJson(access, pathOf(id), { method: 'DELETE' })

export const fetchPasses = (access: Access, id: string): Promise<ApiResult<HomeworkPasses>> =>
  fetchWorkJson(access, `${pathOf(id)}/passes`)
