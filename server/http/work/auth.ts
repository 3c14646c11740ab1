import express from 'express'
import type { Request, RequestHandler, Response } from 'express'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ParseResult } from '#shared/wire/parse.ts'
import { CONTENT_BYTES_MAX, parseItemKey } from '#shared/wire/work.ts'
import type { WorkItem } from '#shared/wire/work.ts'
import { recordOf } from '../../class/record-store.ts'
import { networkOf } from '../../infra/networks.ts'
import { FixedWindowLimiter } from '../../infra/rate-limits.ts'
import { tooManyRequestsError, WorkRefused } from '../../work/refusal.ts'
import type { ClassState, WorkContext } from '../../work/roster.ts'
import { identifyRequester, readBearerKeys } from '../bearer-keys.ts'
import type { Requester } from '../bearer-keys.ts'
import { sendError, TOO_MANY_ATTEMPTS } from '../errors.ts'
import { authenticate, sendUnauthorized } from '../recording-access.ts'
import type { RouteDependencies } from '../recording-access.ts'

/**
 * Maximum requests per user in each window of `WINDOW_MS`. A page that autosaves makes about 10, an instructor who
 * grades quickly about 100.
 */
const REQUESTS_MAX = { student: 50, instructor: 400, anyone: 200 } as const satisfies Record<Requester['role'], number>
const WINDOW_MS = 10_000
/** The largest allowed content plus room for the other fields of the body. */
const BODY_BYTES_MAX = Math.max(...Object.values(CONTENT_BYTES_MAX)) + 4_096

const readJson = express.json({ limit: BODY_BYTES_MAX, type: 'application/json', strict: true })

/** An authorised request. `item` and `body` throw `WorkRefused` if their part of the request is malformed. */
interface AuthorizedRequest<A extends Requester> {
  context: WorkContext
  requester: A
  /** The path parameters `:student` and `:exercise`. */
  student: string
  exercise: string
  /** The path parameter `:ordinal`, or 0 if it is not a whole number. */
  ordinal: number
  item: () => WorkItem
  body: <T>(parse: (body: unknown) => ParseResult<T>) => Promise<T>
}

/**
 * Creates a route handler that requires `role` and sends the result of `handler` as JSON. The role `anyone` admits all
 * requesters.
 */
export type RoleGuard = <R extends Requester['role']>(
  role: R,
  handler: (authorized: AuthorizedRequest<Extract<Requester, { role: R }>>) => object | Promise<object>,
) => RequestHandler

const ROLE_ERRORS = {
  student: { code: 'not-enrolled' },
  instructor: { code: 'instructor-only' },
} as const

/** Creates the authorisation and rate limiting for the work routes. A body is read only after both checks pass. */
export function createRoleGuard(ports: RouteDependencies): RoleGuard {
  const limiters = {
    student: new FixedWindowLimiter(REQUESTS_MAX.student, WINDOW_MS),
    instructor: new FixedWindowLimiter(REQUESTS_MAX.instructor, WINDOW_MS),
    anyone: new FixedWindowLimiter(REQUESTS_MAX.anyone, WINDOW_MS),
  }

  /** Authorises a request. On refusal, either sends an error response and returns null, or throws `WorkRefused`. */
  async function authorize(
    role: Requester['role'],
    request: Request,
    response: Response,
  ): Promise<{ context: WorkContext; requester: Requester } | null> {
    const code = parseClassCode(String(request.params['code']))
    const row = code === null ? null : await ports.store.readClass(code)
    const network = networkOf(request.ip)
    const nowMs = performance.now()
    if (row === null) return sendUnauthorized(ports, row, request, response, { code: 'class-not-found' })
    const requester = authenticate(ports, row, request, response)
    if (requester === null) return null
    if (role !== 'anyone' && requester.role !== role)
      return sendUnauthorized(ports, row, request, response, ROLE_ERRORS[role])
    // Admitting a request without a key reveals that the class code exists, so the limit on failed attempts applies.
    if (requester.role === 'anyone' && ports.failures.isLimitReached(network, nowMs))
      throw new WorkRefused(JOIN_ERROR_CODES.tooMany, TOO_MANY_ATTEMPTS)
    const record = recordOf(row)
    const key = `${row.classId} ${requester.role === 'student' ? requester.id : requester.role === 'instructor' ? requester.rank : network}`
    if (record === null) throw new WorkRefused(JOIN_ERROR_CODES.ended, { code: 'names-erased' })
    if (limiters[requester.role].isLimitReached(key, nowMs)) throw tooManyRequestsError()
    limiters[requester.role].record(key, nowMs)
    const keys = readBearerKeys(request.headers) ?? []
    const requireAuthorized = (state: ClassState): void => {
      if (role === 'anyone') return
      const current = identifyRequester({ ...row, ...state }, keys).requester
      if (current.role !== role) throw new WorkRefused(JOIN_ERROR_CODES.badSecret, ROLE_ERRORS[role])
      // The student was merged into another. The page retries, and is then the other student.
      if (current.role === 'student' && requester.role === 'student' && current.id !== requester.id)
        throw new WorkRefused(JOIN_ERROR_CODES.unavailable, { code: 'unavailable' })
    }
    return {
      context: { code: row.classId, open: row.open, record, network, requireAuthorized },
      requester: role === 'anyone' ? { role } : requester,
    }
  }

  return (role, handler) => async (request, response) => {
    response.setHeader('Cache-Control', 'no-store')
    try {
      const authorized = await authorize(role, request, response)
      if (authorized === null) return
      const result = await handler({
        context: authorized.context,
        // The cast is safe because `authorize` refuses other roles.
        requester: authorized.requester as Extract<Requester, { role: typeof role }>,
        student: String(request.params['student']),
        exercise: String(request.params['exercise']),
        ordinal: Number(/^\d{1,6}$/.exec(String(request.params['ordinal']))?.[0] ?? 0),
        item: () => itemOf(request),
        body: parse => bodyOf(request, response, parse),
      })
      response.json(result)
    } catch (error) {
      if (!(error instanceof WorkRefused)) throw error
      sendError(response, error.status, error.reason)
    }
  }
}

function itemOf(request: Request): WorkItem {
  const item = parseItemKey(String(request.params['item']))
  if (item === null)
    throw new WorkRefused(JOIN_ERROR_CODES.malformed, {
      code: 'invalid-request',
      detail: 'an item key consists of a kind, a name and an occasion',
    })
  return item
}

async function bodyOf<T>(request: Request, response: Response, parse: (body: unknown) => ParseResult<T>): Promise<T> {
  await new Promise<void>((resolve, reject) => {
    readJson(request, response, (error?: unknown) => (error instanceof Error ? reject(error) : resolve()))
  })
  const parsed = parse(request.body)
  if (!parsed.ok) throw new WorkRefused(JOIN_ERROR_CODES.malformed, parsed.reason)
  return parsed.value
}
