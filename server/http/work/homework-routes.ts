import type { Express } from 'express'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { belongsToExercise } from '#shared/wire/homework.ts'
import type { PublicExercise, OwnPass, HomeworkPasses } from '#shared/wire/homework.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { parseExercise, parseExerciseChange } from '../../work/parse.ts'
import { homeworkEndMs, extendRetention } from '../../ownership/retention.ts'
import { newExerciseId, NO_HOMEWORK, passOf, withChanged, withExercise } from '../../work/homework.ts'
import { listedForInstructor } from '../../work/piece.ts'
import { notInClass, UNFIT, WorkRefused } from '../../work/refusal.ts'
import type { Roll, Visit } from '../../work/roll.ts'
import type { RecordingPorts } from '../recording-access.ts'
import type { Door } from './door.ts'

const HOMEWORK = '/api/classes/:code/work/homework'

function exerciseIn({ exercises }: ClassRecord, id: string): Exercise {
  const exercise = exercises?.find(one => one.id === id)
  if (exercise === undefined) throw new WorkRefused(JOIN_ERROR_CODES.noClass, NO_HOMEWORK)
  return exercise
}

/** Registers the homework routes for open and closed classes. The browser side is `client/link/api/homework.ts`. */
export function homeworkRoutes(web: Express, only: Door, roll: Roll, ports: RecordingPorts): void {
  const { store } = ports

  /** Changes a class's homework and retains the class for as long as the homework can be submitted. */
  async function change(visit: Visit, reckon: (record: ClassRecord) => ClassChange): Promise<ClassRecord> {
    const record = await roll.change(visit, reckon)
    await extendRetention(store, visit.code, homeworkEndMs(record, ports.wallMs()) ?? 0)
    return record
  }

  web.get(
    `${HOMEWORK}/:exercise`,
    only('anyone', ({ visit: { record }, exercise }): PublicExercise => ({
      title: record.title,
      exercise: exerciseIn(record, exercise),
    })),
  )

  web.get(
    `${HOMEWORK}/:exercise/pass`,
    only('student', ({ visit: { record }, asker, exercise }): OwnPass => {
      const student = record.students.find(({ id }) => id === asker.id)
      if (student === undefined) throw notInClass()
      return { name: student.name, pass: passOf(student, exerciseIn(record, exercise)) }
    }),
  )

  web.get(
    `${HOMEWORK}/:exercise/passes`,
    only('instructor', ({ visit: { record }, exercise: id }): HomeworkPasses => {
      const exercise = exerciseIn(record, id)
      return Object.fromEntries(record.students.map(student => [student.id, passOf(student, exercise)]))
    }),
  )

  web.post(
    HOMEWORK,
    only('instructor', async ({ visit, body }) => {
      const wanted = await body(parseExercise)
      const id = newExerciseId()
      return exerciseIn(await change(visit, record => withExercise(record, id, wanted)), id)
    }),
  )

  web.put(
    `${HOMEWORK}/:exercise`,
    only('instructor', async ({ visit, exercise, body }) => {
      const wanted = await body(parseExerciseChange)
      return exerciseIn(await change(visit, record => withChanged(record, exercise, wanted)), exercise)
    }),
  )

  web.delete(
    `${HOMEWORK}/:exercise`,
    only('instructor', async ({ visit, exercise: id }) => {
      const exercise = exerciseIn(visit.record, id)
      const handed = (await store.listWork(visit.code, null)).flatMap(row => listedForInstructor(row) ?? [])
      if (handed.some(({ item }) => belongsToExercise(exercise, item)))
        throw new WorkRefused(UNFIT, 'Somebody has handed in this homework, so it stays.')
      await roll.change(visit, record => withChanged(record, id, null))
      return exercise
    }),
  )
}
