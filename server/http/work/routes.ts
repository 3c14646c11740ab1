import type { Express } from 'express'
import { hasHomework } from '#shared/classroom/class-record.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { parseEnrolment, parseGrade, parseSubmissionOnBehalf, parseRemoval, parsePieceWrite } from '../../work/parse.ts'
import type { ClassWork, OwnWork, SubmittedPieceWithContent } from '#shared/wire/work.ts'
import { WorkService, requireSubmission } from '../../work/work-service.ts'
import { parseContent, rowToSubmittedPiece, rowToOwnPieceSummary, toOwnPiece } from '../../work/piece.ts'
import { WorkRefused } from '../../work/refusal.ts'
import type { ReplayPool } from '../../work/replay/pool.ts'
import type { RouteDependencies } from '../recording-access.ts'
import { createRoleGuard } from './auth.ts'
import { homeworkRoutes } from './homework-routes.ts'

const WORK_PATH = '/api/classes/:code/work'

/**
 * Registers the routes for students' work and grades. The browser side is `client/link/api/work.ts`. Student routes
 * take the student's identity from the token, never from the path.
 */
export function workRoutes(router: Express, ports: RouteDependencies, replays: ReplayPool): void {
  const { classes, store } = ports
  const workService = new WorkService(classes, store, replays)
  const requireRole = createRoleGuard(ports)
  homeworkRoutes(router, requireRole, workService.roster, ports)

  router.post(
    `${WORK_PATH}/students`,
    requireRole('anyone', async ({ context, body }) => {
      const { name } = await body(parseEnrolment)
      // A student who missed the class can still enrol to do its homework.
      if (!context.open && !hasHomework(context.record))
        throw new WorkRefused(JOIN_ERROR_CODES.ended, { code: 'class-ended' })
      return workService.roster.enrol(context, name)
    }),
  )

  router.delete(
    `${WORK_PATH}/students`,
    requireRole('instructor', async ({ context, body }) => {
      await workService.roster.remove(context, (await body(parseRemoval)).students)
      return {}
    }),
  )

  router.get(
    `${WORK_PATH}/own`,
    requireRole('student', async ({ context: { code, open, record }, requester: { id } }): Promise<OwnWork> => {
      const student = { id, name: record.students.find(candidate => candidate.id === id)?.name ?? '' }
      const pieces = (await store.listWork(code, id)).map(rowToOwnPieceSummary)
      return { title: record.title, open, student, round: record.round, exercises: record.exercises ?? [], pieces }
    }),
  )

  router.get(
    `${WORK_PATH}/own/:item`,
    requireRole('student', async ({ context, requester, item }) =>
      toOwnPiece(await workService.read(context.code, requester.id, item())),
    ),
  )

  router.put(
    `${WORK_PATH}/own/:item`,
    requireRole('student', async ({ context, requester, item, body }) =>
      workService.write(context, requester.id, item(), await body(parsePieceWrite)),
    ),
  )

  router.get(
    WORK_PATH,
    requireRole('instructor', async ({ context: { code, open, record } }): Promise<ClassWork> => {
      const students = record.students.map(({ id, name }) => ({ id, name }))
      const rosterIds = new Set(students.map(({ id }) => id))
      const rows = (await store.listWork(code, null)).filter(({ student }) => rosterIds.has(student))
      const pieces = rows.flatMap(row => rowToSubmittedPiece(row) ?? [])
      return { title: record.title, open, students, pieces, exercises: record.exercises ?? [] }
    }),
  )

  router.get(
    `${WORK_PATH}/handed/:item/:student`,
    requireRole('instructor', async ({ context, student, item }): Promise<SubmittedPieceWithContent> => {
      const piece = await workService.read(context.code, student, item())
      return { ...requireSubmission(piece), content: parseContent(piece.content) }
    }),
  )

  router.put(
    `${WORK_PATH}/handed/:item/:student/mark`,
    requireRole('instructor', async ({ context, student, item, body }) =>
      workService.setGrade(context, student, item(), await body(parseGrade)),
    ),
  )

  router.post(
    `${WORK_PATH}/handed/:item`,
    requireRole('instructor', async ({ context, item, body }) =>
      workService.submitOnBehalf(context, item(), await body(parseSubmissionOnBehalf)),
    ),
  )

  router.post(
    `${WORK_PATH}/students/:student/seat`,
    requireRole('instructor', ({ context, student }) => workService.roster.renewSeatToken(context, student)),
  )
}
