import type { Exercise, WantedExercise } from '../../../shared/classroom/exercises.ts'
import type { ExerciseChange, OpenedExercise, Passes } from '../../../shared/wire/homework.ts'
import type { Asked } from './http.ts'
import { askAboutWork } from './work.ts'
import type { Access } from './work.ts'

/** The homework that a class was set, by HTTP. It is handed in as all work is. Nothing here rejects. */

const pathOf = (id: string): string => `/homework/${encodeURIComponent(id)}`

/** For whoever has its address: `key` may be empty, or a token that opens nothing any more. */
export const openExercise = (access: Access, id: string): Promise<Asked<OpenedExercise>> =>
  askAboutWork(access, pathOf(id))

// An instructor's.

export const setExercise = (access: Access, body: WantedExercise): Promise<Asked<Exercise>> =>
  askAboutWork(access, '/homework', { method: 'POST', body })

export const changeExercise = (access: Access, id: string, body: ExerciseChange): Promise<Asked<Exercise>> =>
  askAboutWork(access, pathOf(id), { method: 'PUT', body })

/** Refused once something of it was handed in. */
export const withdrawExercise = (access: Access, id: string): Promise<Asked<null>> =>
  askAboutWork(access, pathOf(id), { method: 'DELETE' })

export const askPasses = (access: Access, id: string): Promise<Asked<Passes>> =>
  askAboutWork(access, `${pathOf(id)}/passes`)
