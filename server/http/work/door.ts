import express from 'express'
import type { Request, RequestHandler, Response } from 'express'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ParseResult } from '#shared/wire/parse.ts'
import { CONTENT_BYTES_MAX, parseItemKey } from '#shared/wire/work.ts'
import type { WorkItem } from '#shared/wire/work.ts'
import { recordOf } from '../../class/record-store.ts'
import { networkOf } from '../../infra/networks.ts'
import { WindowCounter } from '../../infra/rate-limits.ts'
import { tooMuch, WorkRefused } from '../../work/refusal.ts'
import type { Visit } from '../../work/roll.ts'
import type { Asker } from '../bearer-keys.ts'
import { refuse, TOO_MANY } from '../errors.ts'
import { askerOf, turnAway } from '../recording-access.ts'
import type { RecordingPorts } from '../recording-access.ts'

/** Maximum requests per user and window. A page that autosaves makes about 10, a fast grader about 100. */
const REQUESTS_MAX = { student: 50, instructor: 400, anyone: 200 } as const satisfies Record<Asker['role'], number>
const WINDOW_MS = 10_000
/** The largest allowed content plus room for the other fields of the body. */
const BODY_BYTES_MAX = Math.max(...Object.values(CONTENT_BYTES_MAX)) + 4_096

const readJson = express.json({ limit: BODY_BYTES_MAX, type: 'application/json', strict: true })

/** An authorised request. `item` and `body` throw `WorkRefused` if their part of the request is malformed. */
interface Admitted<A extends Asker> {
  visit: Visit
  asker: A
  /** The path parameters `:student` and `:exercise`. */
  student: string
  exercise: string
  item: () => WorkItem
  body: <T>(parse: (body: unknown) => ParseResult<T>) => Promise<T>
}

/**
 * Creates a route handler that requires `role` and sends the result of `handler` as JSON. The role `anyone` admits all
 * requesters.
 */
export type Door = <R extends Asker['role']>(
  role: R,
  answer: (admitted: Admitted<Extract<Asker, { role: R }>>) => object | Promise<object>,
) => RequestHandler

const ONLY = {
  student: 'Your seat is not known in this class. Ask your instructor for a link to it.',
  instructor: 'Only an instructor of the class can do this.',
} as const

/** Creates the authorisation and rate limiting for the work routes. A body is read only after both checks pass. */
export function workDoor(ports: RecordingPorts): Door {
  const limiters = {
    student: new WindowCounter(REQUESTS_MAX.student, WINDOW_MS),
    instructor: new WindowCounter(REQUESTS_MAX.instructor, WINDOW_MS),
    anyone: new WindowCounter(REQUESTS_MAX.anyone, WINDOW_MS),
  }

  /** Authorises a request. On refusal, either sends an error response and returns null, or throws `WorkRefused`. */
  async function admit(
    role: Asker['role'],
    request: Request,
    response: Response,
  ): Promise<{ visit: Visit; asker: Asker } | null> {
    const code = parseClassCode(String(request.params['code']))
    const row = code === null ? null : await ports.store.readClass(code)
    const network = networkOf(request.ip)
    const nowMs = performance.now()
    if (row === null) return turnAway(ports, row, request, response, '')
    const asker = askerOf(ports, row, request, response)
    if (asker === null) return null
    if (role !== 'anyone' && asker.role !== role) return turnAway(ports, row, request, response, ONLY[role])
    // Admitting a request without a key reveals that the class code exists, so the limit on failed attempts applies.
    if (asker.role === 'anyone' && ports.failures.isOver(network, nowMs))
      throw new WorkRefused(JOIN_ERROR_CODES.tooMany, TOO_MANY)
    const record = recordOf(row)
    const key = `${row.classId} ${asker.role === 'student' ? asker.id : asker.role === 'instructor' ? asker.rank : network}`
    if (record === null)
      throw new WorkRefused(JOIN_ERROR_CODES.ended, 'The names of this class were removed, and all its work with them.')
    if (limiters[asker.role].isOver(key, nowMs)) throw tooMuch()
    limiters[asker.role].note(key, nowMs)
    return {
      visit: { code: row.classId, open: row.open, record, network },
      asker: role === 'anyone' ? { role } : asker,
    }
  }

  return (role, answer) => async (request, response) => {
    response.setHeader('Cache-Control', 'no-store')
    try {
      const admitted = await admit(role, request, response)
      if (admitted === null) return
      const result = await answer({
        visit: admitted.visit,
        // The cast is safe because `authorize` refuses other roles.
        asker: admitted.asker as Extract<Asker, { role: typeof role }>,
        student: String(request.params['student']),
        exercise: String(request.params['exercise']),
        item: () => itemOf(request),
        body: parse => bodyOf(request, response, parse),
      })
      response.json(result)
    } catch (error) {
      if (!(error instanceof WorkRefused)) throw error
      refuse(response, error.status, error.message)
    }
  }
}

function itemOf(request: Request): WorkItem {
  const item = parseItemKey(String(request.params['item']))
  if (item === null)
    throw new WorkRefused(JOIN_ERROR_CODES.malformed, 'An item is named by its kind, its name and its occasion.')
  return item
}

async function bodyOf<T>(request: Request, response: Response, parse: (body: unknown) => ParseResult<T>): Promise<T> {
  await new Promise<void>((done, failed) => {
    readJson(request, response, (error?: unknown) => (error instanceof Error ? failed(error) : done()))
  })
  const parsed = parse(request.body)
  if (!parsed.ok) throw new WorkRefused(JOIN_ERROR_CODES.malformed, parsed.reason)
  return parsed.value
}
