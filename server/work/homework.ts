// Anybody can type any name into a homework code. The server therefore gives each student a pass per exercise, an HMAC
// keyed with the hash of their token, and the code includes it. Somebody who sees a student's code can still reuse its
// pass, but only for that exercise.

import { createHmac, randomBytes } from 'node:crypto'
import { rejectChange, acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { EXERCISES_MAX } from '#shared/classroom/exercises.ts'
import type { Exercise, ExerciseSpec } from '#shared/classroom/exercises.ts'
import { checkCodeSteps, verifiedResultOf } from '#shared/lesson/homework/check.ts'
import type { VerifiedResult } from '#shared/lesson/homework/result.ts'
import { canPrefillFrom, isSheetId } from '#shared/lesson/sheets/ids.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import type { ExerciseChange, HomeworkPass } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { WorkItem } from '#shared/wire/work.ts'

export const NO_HOMEWORK = 'This class has no such homework. It may have been withdrawn.'

/** Returns a random 40-bit id. It is not secret; it stops a homework code from matching another class's exercise. */
export const newExerciseId = (): string => randomBytes(5).toString('hex')

/**
 * Derives a student's pass for an exercise from their token's hash, which only the server stores. Renewing the token
 * changes the pass.
 */
export const passOf = ({ tokenHash }: Student, { id }: Exercise): HomeworkPass =>
  createHmac('sha256', tokenHash).update(`netsplit homework ${id}`).digest().readUInt32BE()

const missionNamed = (id: string): Mission | undefined => (Object.hasOwn(scenarios, id) ? scenarios[id] : undefined)

/** Adds an exercise to the record, or refuses if its settings are not valid for the mission. */
export function withExercise(record: ClassRecord, id: string, wanted: ExerciseSpec): ClassChange {
  const { exercises = [] } = record
  const { nodes, role, sheets } = wanted
  const mission = missionNamed(wanted.mission)
  if (exercises.length >= EXERCISES_MAX) return rejectChange(`A class has at most ${EXERCISES_MAX} pieces of homework.`)
  if (mission === undefined) return rejectChange('This server has no such mission.')
  if (nodes < mission.nodes.min || nodes > mission.nodes.max)
    return rejectChange(`A cluster of this mission has ${mission.nodes.min} to ${mission.nodes.max} nodes.`)
  if (role !== undefined && !Object.hasOwn(mission.lesson.roles ?? {}, role))
    return rejectChange('This mission has no such role.')
  if (new Set(sheets).size < sheets.length || !sheets.every(one => isSheetId(one) && canPrefillFrom(one, mission.id)))
    return rejectChange('Each worksheet must be one that a round of this mission fills, and stand there once.')
  return acceptChange({ ...record, exercises: [...exercises, { ...wanted, id, par: null }] })
}

/** Changes an exercise, or removes it if `change` is null. */
export function withChanged(record: ClassRecord, id: string, change: ExerciseChange | null): ClassChange {
  const { exercises = [] } = record
  if (!exercises.some(one => one.id === id)) return rejectChange(NO_HOMEWORK)
  return acceptChange({
    ...record,
    exercises: exercises.flatMap(one => (one.id !== id ? one : change === null ? [] : { ...one, ...change })),
  })
}

/** Verifies a submitted homework code by replaying it, in time slices, against the exercise that was assigned. */
export async function checkRound(offer: {
  record: ClassRecord
  item: WorkItem
  content: Json
  replay: <R>(steps: Iterator<unknown, R>) => Promise<R>
}): Promise<{ ok: true; found: VerifiedResult } | { ok: false; reason: string }> {
  const { record, item, content, replay } = offer
  const exercise = record.exercises?.find(one => itemKey(roundItemOf(one)) === itemKey(item))
  const mission = missionNamed(item.name)
  if (exercise === undefined || mission === undefined) return { ok: false, reason: NO_HOMEWORK }
  const checked = await replay(checkCodeSteps(typeof content === 'string' ? content : '', [{ exercise, mission }]))
  if (checked.ok) return { ok: true, found: verifiedResultOf(checked) }
  return {
    ok: false,
    reason:
      checked.refusal.code === 'other-version'
        ? 'The game was updated since this round was played. Load the page anew, and play it again.'
        : `This round does not pass when it is played again (${checked.refusal.code}).`,
  }
}
