import type { Express } from 'express'
import { isAdmitted } from '#shared/classroom/admission.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { validTokensOf } from '#shared/classroom/tokens.ts'
import type { PublicExercise, OwnPass, HomeworkPasses } from '#shared/wire/homework.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { parseExercise, parseExerciseChange, parseGradingScale } from '../../work/parse.ts'
import { homeworkRetentionEndMs } from '../../ownership/retention.ts'
import { newExerciseId, UNKNOWN_HOMEWORK, derivePass, withExerciseChange, withExercise } from '../../work/homework.ts'
import { notInClassError, WorkRefused } from '../../work/refusal.ts'
import type { Roster, WorkContext } from '../../work/roster.ts'
import type { RouteDependencies } from '../recording-access.ts'
import type { RoleGuard } from './auth.ts'

const HOMEWORK_PATH = '/api/classes/:code/work/homework'

function requireExercise({ exercises }: ClassRecord, id: string): Exercise {
  const exercise = exercises?.find(candidate => candidate.id === id)
  if (exercise === undefined) throw new WorkRefused(JOIN_ERROR_CODES.noClass, UNKNOWN_HOMEWORK)
  return exercise
}

/** Registers the routes for homework and the grading scale. The browser side is `client/link/api/homework.ts`. */
export function homeworkRoutes(
  router: Express,
  requireRole: RoleGuard,
  roster: Roster,
  ports: RouteDependencies,
): void {
  const { store, studentRouter } = ports

  /** Changes a class's homework and retains the class for as long as the homework can be submitted. */
  async function change(context: WorkContext, update: (record: ClassRecord) => ClassChange): Promise<ClassRecord> {
    const record = await roster.change(context, update)
    roster.notifyOfWork(context)
    await store.extendRetention(context.code, homeworkRetentionEndMs(record, ports.wallMs()) ?? 0)
    return record
  }

  studentRouter.get(
    `${HOMEWORK_PATH}/:exercise`,
    requireRole('anyone', ({ context: { record }, exercise }): PublicExercise => ({
      title: record.title,
      scale: record.scale,
      exercise: requireExercise(record, exercise),
    })),
  )

  studentRouter.get(
    `${HOMEWORK_PATH}/:exercise/pass`,
    requireRole('student', ({ context: { record }, requester, exercise }): OwnPass => {
      const student = record.students.find(({ id }) => id === requester.id)
      if (student === undefined) throw notInClassError()
      return { name: student.name, pass: derivePass(record, student, requireExercise(record, exercise)) }
    }),
  )

  router.get(
    `${HOMEWORK_PATH}/:exercise/passes`,
    requireRole('instructor', ({ context: { record }, exercise: id }): HomeworkPasses => {
      const exercise = requireExercise(record, id)
      return Object.fromEntries(
        record.students
          .filter(student => isAdmitted(record, student))
          .map(student => [student.id, validTokensOf(student).map(token => derivePass(record, token, exercise))]),
      )
    }),
  )

  router.post(
    HOMEWORK_PATH,
    requireRole('instructor', async ({ context, body }) => {
      const wanted = await body(parseExercise)
      const id = newExerciseId()
      return requireExercise(await change(context, record => withExercise(record, id, wanted)), id)
    }),
  )

  router.put(
    `${HOMEWORK_PATH}/:exercise`,
    requireRole('instructor', async ({ context, exercise, body }) => {
      const wanted = await body(parseExerciseChange)
      return requireExercise(await change(context, record => withExerciseChange(record, exercise, wanted)), exercise)
    }),
  )

  router.put(
    '/api/classes/:code/work/scale',
    requireRole('instructor', async ({ context, body }) => {
      const scale = await body(parseGradingScale)
      await roster.change(context, record => acceptChange({ ...record, scale }))
      return scale
    }),
  )

  router.delete(
    `${HOMEWORK_PATH}/:exercise`,
    requireRole('instructor', async ({ context, exercise: id }) => {
      const exercise = requireExercise(context.record, id)
      await roster.change(context, record => withExerciseChange(record, id, null))
      roster.notifyOfWork(context)
      return exercise
    }),
  )
}
