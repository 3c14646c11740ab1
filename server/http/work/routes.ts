import type { Express } from 'express'
import { hasHomework } from '#shared/classroom/class-record.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { parseEnrolment, parseMark, parsePutIn, parseTakeOff, parseWrite } from '../../work/parse.ts'
import type { ClassWork, OwnWork, SubmittedPieceWithContent } from '#shared/wire/work.ts'
import { Desk, handedPiece } from '../../work/desk.ts'
import { contentOf, listedForInstructor, listedForOwner, ownPiece } from '../../work/piece.ts'
import { WorkRefused } from '../../work/refusal.ts'
import type { RecordingPorts } from '../recording-access.ts'
import { workDoor } from './door.ts'
import { homeworkRoutes } from './homework-routes.ts'

const WORK = '/api/classes/:code/work'

/**
 * Registers the routes for students' work and grades. The browser side is `client/link/api/work.ts`. Student routes
 * take the student's identity from the token, never from the path.
 */
export function workRoutes(web: Express, ports: RecordingPorts): void {
  const { classes, store } = ports
  const desk = new Desk(classes, store)
  const only = workDoor(ports)
  homeworkRoutes(web, only, desk.roll, ports)

  web.post(
    `${WORK}/students`,
    only('anyone', async ({ visit, body }) => {
      const { name } = await body(parseEnrolment)
      // A student who missed the class can still enrol to do its homework.
      if (!visit.open && !hasHomework(visit.record))
        throw new WorkRefused(JOIN_ERROR_CODES.ended, 'This class has ended.')
      return desk.roll.enrol(visit, name)
    }),
  )

  web.delete(
    `${WORK}/students`,
    only('instructor', async ({ visit, body }) => {
      await desk.roll.takeOff(visit, (await body(parseTakeOff)).students)
      return {}
    }),
  )

  web.get(
    `${WORK}/own`,
    only('student', async ({ visit: { code, open, record }, asker: { id } }): Promise<OwnWork> => {
      const student = { id, name: record.students.find(one => one.id === id)?.name ?? '' }
      const pieces = (await store.listWork(code, id)).map(listedForOwner)
      return { title: record.title, open, student, round: record.round, exercises: record.exercises ?? [], pieces }
    }),
  )

  web.get(
    `${WORK}/own/:item`,
    only('student', async ({ visit, asker, item }) => ownPiece(await desk.read(visit.code, asker.id, item()))),
  )

  web.put(
    `${WORK}/own/:item`,
    only('student', async ({ visit, asker, item, body }) =>
      desk.write(visit, asker.id, item(), await body(parseWrite)),
    ),
  )

  web.get(
    WORK,
    only('instructor', async ({ visit: { code, open, record } }): Promise<ClassWork> => {
      const students = record.students.map(({ id, name }) => ({ id, name }))
      const listed = new Set(students.map(({ id }) => id))
      const rows = (await store.listWork(code, null)).filter(({ student }) => listed.has(student))
      const pieces = rows.flatMap(row => listedForInstructor(row) ?? [])
      return { title: record.title, open, students, pieces, exercises: record.exercises ?? [] }
    }),
  )

  web.get(
    `${WORK}/handed/:item/:student`,
    only('instructor', async ({ visit, student, item }): Promise<SubmittedPieceWithContent> => {
      const piece = await desk.read(visit.code, student, item())
      return { ...handedPiece(piece), content: contentOf(piece.content) }
    }),
  )

  web.put(
    `${WORK}/handed/:item/:student/mark`,
    only('instructor', async ({ visit, student, item, body }) =>
      desk.mark(visit, student, item(), await body(parseMark)),
    ),
  )

  web.post(
    `${WORK}/handed/:item`,
    only('instructor', async ({ visit, item, body }) => desk.putIn(visit, item(), await body(parsePutIn))),
  )

  web.post(
    `${WORK}/students/:student/seat`,
    only('instructor', ({ visit, student }) => desk.roll.renew(visit, student)),
  )
}
