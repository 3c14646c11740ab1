import { isAdmitted } from '#shared/classroom/admission.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassRecord, RecordUpdate } from '#shared/classroom/class-record.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { validTokensOf } from '#shared/classroom/tokens.ts'
import type { PublicExercise, OwnPass, HomeworkPasses } from '#shared/wire/homework.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { parseExercise, parseExerciseChange, parseGradingScale } from '../../work/parse.ts'
import { homeworkRetentionEndMs } from '../../ownership/retention.ts'
import { newExerciseId, UNKNOWN_HOMEWORK, derivePass, withExerciseChange, withExercise } from '../../work/homework.ts'
import { notInClassError, RequestRefused } from '../../infra/refusal.ts'
import type { Roster, WorkContext } from '../../work/roster.ts'
import type { RouteDependencies } from '../recording-access.ts'
import type { WorkRouters } from './auth.ts'

function requireExercise({ exercises }: ClassRecord, id: string): Exercise {
  const exercise = exercises?.find(candidate => candidate.id === id)
  if (exercise === undefined) throw new RequestRefused(JOIN_ERROR_CODES.noClass, UNKNOWN_HOMEWORK)
  return exercise
}

/** Registers the routes for homework and the grading scale. The browser side is `client/link/api/homework.ts`. */
export function homeworkRoutes(routers: WorkRouters, roster: Roster, ports: RouteDependencies): void {
  /** Changes a class's homework and retains the class for as long as the homework can be submitted. */
  async function change(context: WorkContext, update: RecordUpdate): Promise<ClassRecord> {
    const record = await roster.change(context, update)
    roster.notifyOfWork(context)
    await ports.store.extendRetention(context.code, homeworkRetentionEndMs(record, ports.wallMs()) ?? 0)
    return record
  }

  routers.anyone.get('/homework/:exercise', ({ context: { record }, exercise }): PublicExercise => ({
    title: record.title,
    scale: record.scale,
    exercise: requireExercise(record, exercise),
  }))

  routers.student.get('/homework/:exercise/pass', ({ context: { record }, requester, exercise }): OwnPass => {
    const student = record.students.find(({ id }) => id === requester.id)
    if (student === undefined) throw notInClassError()
    return { name: student.name, pass: derivePass(record, student, requireExercise(record, exercise)) }
  })

  routers.instructor.get('/homework/:exercise/passes', ({ context: { record }, exercise: id }): HomeworkPasses => {
    const exercise = requireExercise(record, id)
    return Object.fromEntries(
      record.students
        .filter(student => isAdmitted(record, student))
        .map(student => [student.id, validTokensOf(student).map(token => derivePass(record, token, exercise))]),
    )
  })

  routers.instructor.post('/homework', async ({ context, body }) => {
    const wanted = await body(parseExercise)
    const id = newExerciseId()
    return requireExercise(await change(context, record => withExercise(record, id, wanted)), id)
  })

  routers.instructor.put('/homework/:exercise', async ({ context, exercise, body }) => {
    const wanted = await body(parseExerciseChange)
    return requireExercise(await change(context, record => withExerciseChange(record, exercise, wanted)), exercise)
  })

  routers.instructor.put('/scale', async ({ context, body }) => {
    const scale = await body(parseGradingScale)
    await roster.change(context, record => acceptChange({ ...record, scale }))
    return scale
  })

  routers.instructor.delete('/homework/:exercise', async ({ context, exercise: id }) => {
    const exercise = requireExercise(context.record, id)
    await roster.change(context, record => withExerciseChange(record, id, null))
    roster.notifyOfWork(context)
    return exercise
  })
}
