import type { Express } from 'express'
import { admissionOf } from '#shared/classroom/admission.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import { setRoundCounted } from '#shared/classroom/counted-rounds.ts'
import { suggestedHomeworkOf } from '#shared/lesson/sessions/ending.ts'
import { roundNumberOf } from '#shared/classroom/practice.ts'
import { toRoster } from '#shared/classroom/students.ts'
import { refreshMistakesSlide } from '#shared/lesson/sessions/transitions.ts'
import {
  parseEnrolment,
  parseGrade,
  parseSubmissionOnBehalf,
  parseMerges,
  parseRemoval,
  parsePieceWrite,
  parseClassList,
  parseAdmission,
  parseRoundState,
} from '../../work/parse.ts'
import type { ClassWork, OwnWork, SubmittedPieceWithContent, PersonalLinks } from '#shared/wire/work.ts'
import { WorkService, requireSubmission } from '../../work/work-service.ts'
import { parseContent, rowToSubmittedPiece, rowToOwnPieceSummary, toOwnPiece } from '../../work/piece.ts'
import type { ReplayPool } from '../../work/replay/pool.ts'
import type { RouteDependencies } from '../recording-access.ts'
import { createRoleGuard } from './auth.ts'
import { homeworkRoutes } from './homework-routes.ts'
import { hasPersonalLink, mergedTokensOf } from '#shared/classroom/tokens.ts'

const WORK_PATH = '/api/classes/:code/work'

/**
 * Registers the routes for students' work and grades. The browser side is `client/link/api/work.ts`. Student routes
 * take the student's identity from the token, never from the path.
 */
export function workRoutes(router: Express, ports: RouteDependencies, replays: ReplayPool): void {
  const { classes, store, studentRouter } = ports
  const workService = new WorkService(classes, store, replays)
  const requireRole = createRoleGuard(ports, workService.roster)
  homeworkRoutes(router, requireRole, workService.roster, ports)

  studentRouter.post(
    `${WORK_PATH}/students`,
    requireRole('anyone', async ({ context, body }) => {
      const { name, namesake } = await body(parseEnrolment)
      return workService.roster.enrolSelf(context, name, namesake)
    }),
  )

  router.post(
    `${WORK_PATH}/list`,
    requireRole('instructor', async ({ context, requester, body }) => {
      await workService.roster.addToList(context, (await body(parseClassList)).people, requester.coInstructorKey)
      return {}
    }),
  )

  router.put(
    `${WORK_PATH}/admission`,
    requireRole('instructor', async ({ context, body }) => {
      await workService.roster.setAdmission(context, (await body(parseAdmission)).admission)
      return {}
    }),
  )

  // This is no socket command, because a closed class is still graded.
  router.put(
    `${WORK_PATH}/rounds`,
    requireRole('instructor', async ({ context, body }) => {
      const { round, isCounted } = await body(parseRoundState)
      await workService.roster.change(context, record => {
        const change = setRoundCounted(record, round, isCounted)
        return change.ok ? acceptChange(refreshMistakesSlide(change.record)) : change
      })
      classes.find(context.code)?.changed()
      return {}
    }),
  )

  router.get(
    `${WORK_PATH}/links`,
    requireRole('instructor', async ({ context, requester }): Promise<PersonalLinks> => ({
      links: await workService.roster.personalLinks(context, requester.coInstructorKey),
    })),
  )

  router.post(
    `${WORK_PATH}/links`,
    requireRole('instructor', async ({ context, requester }) => {
      await workService.roster.renewAllLinks(context, requester.coInstructorKey)
      return {}
    }),
  )

  router.delete(
    `${WORK_PATH}/students`,
    requireRole('instructor', async ({ context, body }) => {
      await workService.roster.remove(context, await body(parseRemoval))
      return {}
    }),
  )

  studentRouter.get(
    `${WORK_PATH}/own`,
    requireRole('student', async ({ context: { code, open, record }, requester: { id } }): Promise<OwnWork> => {
      const entry = record.students.find(candidate => candidate.id === id)
      const student = { id, name: entry?.name ?? '' }
      const isListed = entry?.listKey !== undefined
      const pieces = (await store.listWork(code, id)).map(rowToOwnPieceSummary)
      return {
        title: record.title,
        open,
        student,
        isListed,
        formerIds: entry === undefined ? [] : mergedTokensOf(entry).map(token => token.id),
        round: roundNumberOf(record, record.round),
        exercises: record.exercises ?? [],
        takeHome: record.takeHome,
        pieces,
      }
    }),
  )

  studentRouter.get(
    `${WORK_PATH}/own/:item`,
    requireRole('student', async ({ context, requester, item }) =>
      toOwnPiece(await workService.read(context.code, requester.id, item())),
    ),
  )

  studentRouter.get(
    `${WORK_PATH}/own/:item/history`,
    requireRole('student', ({ context, requester, item }) =>
      workService.listHistory(context.code, requester.id, item(), 'student'),
    ),
  )

  studentRouter.get(
    `${WORK_PATH}/own/:item/history/:ordinal`,
    requireRole('student', ({ context, requester, item, ordinal }) =>
      workService.readHistory(context.code, requester.id, item(), ordinal, 'student'),
    ),
  )

  studentRouter.put(
    `${WORK_PATH}/own/:item`,
    requireRole('student', async ({ context, requester, item, body }) =>
      workService.write(context, requester.id, item(), await body(parsePieceWrite)),
    ),
  )

  router.get(
    WORK_PATH,
    requireRole('instructor', async ({ context: { code, open, record } }): Promise<ClassWork> => {
      const rosterIds = new Set(record.students.map(({ id }) => id))
      // Anybody can add drafts, and only a record that predates `isLinkUsed` needs to know of them.
      const isSubmittedOnly = !record.students.some(
        student => hasPersonalLink(student) && student.isLinkUsed === undefined,
      )
      const rows = (await store.listWork(code, null, isSubmittedOnly)).filter(({ student }) => rosterIds.has(student))
      const students = toRoster(record, new Set(rows.map(({ student }) => student)))
      const pieces = rows.flatMap(row => rowToSubmittedPiece(row) ?? [])
      const { title, exercises = [] } = record
      return {
        title,
        open,
        students,
        admission: admissionOf(record),
        pieces,
        exercises,
        takeHome: record.takeHome,
        suggestedHomework: suggestedHomeworkOf(record),
        scale: record.scale,
      }
    }),
  )

  router.get(
    `${WORK_PATH}/handed/:item/:student`,
    requireRole('instructor', async ({ context, student, item }): Promise<SubmittedPieceWithContent> => {
      const piece = await workService.read(context.code, student, item())
      return { ...requireSubmission(piece), content: parseContent(piece.content) }
    }),
  )

  router.get(
    `${WORK_PATH}/handed/:item/:student/history`,
    requireRole('instructor', ({ context, student, item }) =>
      workService.listHistory(context.code, student, item(), 'instructor'),
    ),
  )

  router.get(
    `${WORK_PATH}/handed/:item/:student/history/:ordinal`,
    requireRole('instructor', ({ context, student, item, ordinal }) =>
      workService.readHistory(context.code, student, item(), ordinal, 'instructor'),
    ),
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
    `${WORK_PATH}/students/merge`,
    requireRole('instructor', async ({ context, body }) => {
      await workService.mergeAll(context, (await body(parseMerges)).merges)
      return {}
    }),
  )

  router.post(
    `${WORK_PATH}/students/:student/seat`,
    requireRole('instructor', ({ context, requester, student }) =>
      workService.roster.renewSeatToken(context, student, requester.coInstructorKey),
    ),
  )
}
