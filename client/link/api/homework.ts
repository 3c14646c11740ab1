import type { Exercise, WantedExercise } from '#shared/classroom/exercises.ts'
import type { ExerciseChange, OpenedExercise, OwnPass, Passes } from '#shared/wire/homework.ts'
import type { Asked } from './http.ts'
import { askWork } from './work.ts'
import type { Access } from './access.ts'

/** The homework that a class was set, by HTTP. It is handed in as all work is. Nothing here rejects. */

const pathOf = (id: string): string => `/homework/${encodeURIComponent(id)}`

/** For whoever has its address: `key` may be empty. With a seat's token, wrong guesses of the network do not count. */
export const openExercise = (access: Access, id: string): Promise<Asked<OpenedExercise>> => askWork(access, pathOf(id))

/** For a student. */
export const askOwnPass = (access: Access, id: string): Promise<Asked<OwnPass>> => askWork(access, `${pathOf(id)}/pass`)

// An instructor's.

export const setExercise = (access: Access, body: WantedExercise): Promise<Asked<Exercise>> =>
  askWork(access, '/homework', { method: 'POST', body })

export const changeExercise = (access: Access, id: string, body: ExerciseChange): Promise<Asked<Exercise>> =>
  askWork(access, pathOf(id), { method: 'PUT', body })

/** Refused once something of it was handed in. */
export const withdrawExercise = (access: Access, id: string): Promise<Asked<Exercise>> =>
  askWork(access, pathOf(id), { method: 'DELETE' })

export const askPasses = (access: Access, id: string): Promise<Asked<Passes>> => askWork(access, `${pathOf(id)}/passes`)
