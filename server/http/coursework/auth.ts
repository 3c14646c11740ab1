import { promisify } from 'node:util'
import express from 'express'
import type { Request, RequestHandler, Response, Router } from 'express'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { hasPersonalLink } from '#shared/classroom/tokens.ts'
import { rankOf } from '#shared/classroom/typed-names.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ParseResult } from '#shared/wire/parse.ts'
import { CONTENT_BYTES_MAX, parseAttendanceKey, parseItemKey } from '#shared/wire/work.ts'
import type { Excusable, WorkItem } from '#shared/wire/work.ts'
import { recordOf } from '../../class/record-store.ts'
import { networkOf } from '../../infra/networks.ts'
import { RateLimiter } from '../../infra/rate-limiter.ts'
import {
  NetworkLimitReached,
  tooManyRequestsError,
  RequestRefused,
  unavailableError,
  requireValid,
} from '../../infra/refusal.ts'
import type { ClassState, Roster, WorkContext } from '../../coursework/roster.ts'
import { identifyRequester, readBearerKeys } from '../bearer-keys.ts'
import type { Requester } from '../bearer-keys.ts'
import type { RouteDependencies } from '../recording-access.ts'
import { explainRefusedToken } from '../../class/attendance/admission.ts'

/**
 * Maximum requests per user in each window of `WINDOW_S`. A page that autosaves makes about 10, an instructor who
 * grades quickly about 100. Requests without a key count by network, from which a whole class may enrol at once.
 */
const REQUESTS_MAX = { student: 50, instructor: 400, anyone: 3 * STUDENTS_MAX } as const satisfies Record<
  Requester['role'],
  number
>
const WINDOW_S = 10
/** The largest allowed content plus room for the other fields of the body. */
const BODY_BYTES_MAX = Math.max(...Object.values(CONTENT_BYTES_MAX)) + 4_096

const readJson = express.json({ limit: BODY_BYTES_MAX, type: 'application/json', strict: true })

/** An authorised request. Its functions throw `RequestRefused` if their part of the request is malformed. */
interface AuthorizedRequest<A extends Requester> {
  context: WorkContext
  requester: A
  /** The path parameters `:student` and `:exercise`. */
  student: string
  exercise: string
  /** The path parameter `:ordinal`, or 0 if it is not a whole number. */
  ordinal: number
  item: () => WorkItem
  /** Like `item`, but also accepts a round's attendance. */
  excusable: () => Excusable
  body: <T>(parse: (body: unknown) => ParseResult<T>) => Promise<T>
}

/** Handles an authorised request. Its result is sent as JSON, and no result as an empty object. */
type Handler<R extends Requester['role']> = (
  authorized: AuthorizedRequest<Extract<Requester, { role: R }>>,
) => object | Promise<object | void>

/** Adds routes below `/api/classes/:code/work` that only the role `R` may use. */
type GuardedRouter<R extends Requester['role']> = Record<
  'get' | 'put' | 'post' | 'delete',
  (path: string, handler: Handler<R>) => void
>

/** The router for each role. The public link serves those of `anyone` and `student`. */
export type WorkRouters = { [R in Requester['role']]: GuardedRouter<R> }

const ROLE_ERRORS = {
  student: { code: 'not-enrolled' },
  instructor: { code: 'instructor-only' },
} as const

/** Creates the authorisation and rate limiting for the work routes. A body is read only after both checks pass. */
export function createWorkRouters(router: Router, ports: RouteDependencies, roster: Roster): WorkRouters {
  const limiters = {
    student: new RateLimiter({ points: REQUESTS_MAX.student, windowS: WINDOW_S }),
    instructor: new RateLimiter({ points: REQUESTS_MAX.instructor, windowS: WINDOW_S }),
    anyone: new RateLimiter({ points: REQUESTS_MAX.anyone, windowS: WINDOW_S }),
  }

  /** Authorises a request, or throws `RequestRefused`. */
  async function authorize(
    role: Requester['role'],
    request: Request,
    response: Response,
  ): Promise<{ context: WorkContext; requester: Requester }> {
    const { row, requester } = await ports.access.authenticate(request, response, {
      exercise: exerciseOf(request),
      isPublic: role === 'anyone',
    })
    const keys = readBearerKeys(request.headers) ?? []
    const refuse = (needed: keyof typeof ROLE_ERRORS, current: ClassRecord | null): RequestRefused => {
      const reason = needed === 'student' ? explainRefusedToken(current, keys[0]?.key ?? '') : null
      return new RequestRefused(JOIN_ERROR_CODES.badSecret, reason ?? ROLE_ERRORS[needed])
    }
    if (role !== 'anyone' && requester.role !== role) throw refuse(role, recordOf(row))
    const network = networkOf(request.ip)
    const record = recordOf(row)
    const key = `${row.classId} ${requester.role === 'student' ? requester.id : requester.role === 'instructor' ? requester.rank : network}`
    if (record === null) throw new RequestRefused(JOIN_ERROR_CODES.ended, { code: 'names-erased' })
    if (!(await limiters[requester.role].consume(key)))
      throw requester.role === 'anyone'
        ? new NetworkLimitReached({ code: 'too-many-requests' })
        : tooManyRequestsError()
    const requireAuthorized = (state: ClassState): void => {
      if (role === 'anyone') return
      const current = identifyRequester({ ...row, ...state }, keys).requester
      if (current.role !== role) throw refuse(role, state.body)
      // The student was merged into another. The page retries, and is then the other student.
      if (current.role === 'student' && requester.role === 'student' && current.id !== requester.id)
        throw unavailableError()
    }
    const studentId = requester.role === 'student' ? requester.id : null
    const hasLink = record.students.some(student => student.id === studentId && hasPersonalLink(student))
    return {
      context: {
        code: row.classId,
        open: row.open,
        record,
        network,
        studentId,
        isVerified: hasLink || requester.role === 'instructor',
        rank: rankOf(record, studentId),
        requireAuthorized,
        signal: disconnectSignalOf(response),
      },
      requester: role === 'anyone' ? { role } : requester,
    }
  }

  function guard<R extends Requester['role']>(role: R, handler: Handler<R>): RequestHandler {
    return async (request, response) => {
      const authorized = await authorize(role, request, response)
      // Any server can read. The owner of the class checks each write and counts it against the limits.
      if (request.method !== 'GET') await roster.owner(authorized.context)
      if (authorized.requester.role === 'student')
        await roster.recordSignIn(authorized.context, authorized.requester.id)
      const result = await handler({
        context: authorized.context,
        // The cast is safe because `authorize` refuses other roles.
        requester: authorized.requester as Extract<Requester, { role: R }>,
        student: String(request.params['student']),
        exercise: String(request.params['exercise']),
        ordinal: Number(/^\d{1,6}$/.exec(String(request.params['ordinal']))?.[0] ?? 0),
        item: () => itemOf(request),
        excusable: () => parseAttendanceKey(String(request.params['item'])) ?? itemOf(request),
        body: parse => bodyOf(request, response, parse),
      })
      response.json(result ?? {})
    }
  }

  function routerFor<R extends Requester['role']>(role: R, routes: Router): GuardedRouter<R> {
    const add = (method: keyof GuardedRouter<R>) => (path: string, handler: Handler<R>) =>
      routes[method](`/api/classes/:code/work${path}`, guard(role, handler))
    return { get: add('get'), put: add('put'), post: add('post'), delete: add('delete') }
  }

  return {
    anyone: routerFor('anyone', ports.studentRouter),
    student: routerFor('student', ports.studentRouter),
    instructor: routerFor('instructor', router),
  }
}

/** Returns the exercise id in the path or, for an enrolment from the homework page, in the query. */
function exerciseOf({ params, query }: Request): string | undefined {
  const id = params['exercise'] ?? query['exercise']
  return typeof id === 'string' ? id : undefined
}

/** Returns a signal that aborts with `RequestRefused` if the connection closes before the response has been sent. */
function disconnectSignalOf(response: Response): AbortSignal {
  const controller = new AbortController()
  const abort = (): void => {
    if (!response.writableEnded) controller.abort(unavailableError())
  }
  if (response.destroyed) abort()
  else response.once('close', abort)
  return controller.signal
}

function itemOf(request: Request): WorkItem {
  const item = parseItemKey(String(request.params['item']))
  if (item === null)
    throw new RequestRefused(JOIN_ERROR_CODES.malformed, {
      code: 'invalid-request',
      detail: 'an item key consists of a kind, a name and an occasion',
    })
  return item
}

async function bodyOf<T>(request: Request, response: Response, parse: (body: unknown) => ParseResult<T>): Promise<T> {
  await promisify(readJson)(request, response)
  return requireValid(parse(request.body))
}
