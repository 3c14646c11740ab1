// The routes through which a browser enters a class by its code: the lookup of the join page, the projector view and
// joins. Each checks the limit on wrong guesses before it loads a dormant class or redirects to its server.

import type { Express, Request } from 'express'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import { parseJoinOptions } from '#shared/wire/parse.ts'
import { PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import { findInstructorRank, findStudentByToken, refuseToken } from '../class/attendance/admission.ts'
import { recordOf } from '../class/record-store.ts'
import { networkOf } from '../infra/networks.ts'
import { isPublicRequest } from '../infra/proxies.ts'
import { requireValid } from '../infra/refusal.ts'
import { ClassElsewhere } from '../ownership/class-registry.ts'
import { reserveConnection } from '../ownership/reservations.ts'
import { readSingleKey } from './bearer-keys.ts'
import { NO_CLASS } from './class-access.ts'
import { sendError } from './errors.ts'
import { FairLookups } from './fair-lookups.ts'
import { buildProjectorView, countSubmissions, isProjectorKey } from './projector.ts'
import type { RouteDependencies } from './recording-access.ts'

/** What is needed to check a key. `record` is null if the class's personal data has been erased. */
interface ClassKeys {
  readonly open: boolean
  readonly record: ClassRecord | null
  readonly instructorSecretHash: string
}

/** Returns whether the key or token of a join is valid, or null if it has none. */
function checkCredentials({ record, instructorSecretHash }: ClassKeys, options: JoinOptions): boolean | null {
  if (options.role === 'instructor') return findInstructorRank(record, instructorSecretHash, options.secret) !== null
  if (options.token === undefined) return null
  return record !== null && findStudentByToken(record, options.token) !== null
}

/** Registers the routes that look up a class, show its projector view and reserve a connection to it. */
export function joinRoutes(router: Express, ports: RouteDependencies, basePath = ''): void {
  const { classes, access, studentRouter, json } = ports
  const { guesses, knownNetworks } = access
  const summaries = new FairLookups(code => classes.summarize(code))

  /**
   * Returns whether the class already uses the request's network. Such a network passes the limit with this code: it is
   * on the projector there anyway, and one student who guesses would otherwise lock out all who share the address.
   */
  const isKnown = (request: Request, code: string | null): boolean =>
    code !== null && knownNetworks.has(code, networkOf(request.ip))

  async function readKeys(request: Request, code: string | null): Promise<ClassKeys | null> {
    const session = code === null ? null : classes.find(code)
    if (session !== null)
      return { open: true, record: session.record, instructorSecretHash: session.instructorSecretHash }
    const row = await access.readClass(request, code)
    return row === null ? null : { ...row, record: recordOf(row) }
  }

  /** A returning student's page sends their token, with which they find their class even at the limit. */
  async function hasStudentToken(request: Request, code: string | null): Promise<boolean> {
    const token = readSingleKey(request.headers)
    const record = token === '' ? null : ((await readKeys(request, code))?.record ?? null)
    return record !== null && findStudentByToken(record, token) !== null
  }

  studentRouter.get('/api/classes/:code', async (request, response) => {
    const code = parseClassCode(request.params.code)
    const isExempt = isKnown(request, code)
    const lookup = code === null ? Promise.resolve(null) : summaries.read(networkOf(request.ip), code, isExempt)
    const { summary } = await guesses.require(
      request,
      lookup.then(async found => ({
        summary: found,
        wrongGuesses: found === null ? 1 : 0,
        isExempt: isExempt || (await hasStudentToken(request, code)),
      })),
    )
    if (summary === null) return sendError(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
    // Only the owner knows how many students are connected. If it is unavailable, the stored summary will do.
    if (summary.phase !== 'closed') await classes.routeToOwner(summary.code, networkOf(request.ip))
    response.setHeader('Cache-Control', 'no-store').json(summary)
  })

  router.get('/api/projector/:code', async (request, response) => {
    const code = parseClassCode(request.params.code)
    const key = readSingleKey(request.headers)
    const { isOpen, isExempt: hasKey } = await guesses.require(
      request,
      readKeys(request, code).then(found => {
        const isValid = found !== null && isProjectorKey(found.record, found.instructorSecretHash, key)
        return { isOpen: found?.open === true, wrongGuesses: isValid ? 0 : 1, isExempt: isValid }
      }),
    )
    if (code === null || !isOpen) return sendError(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
    if (!hasKey) return sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'wrong-projector-key' })
    // The projector's requests for stories then skip the queue of its network's other lookups.
    knownNetworks.add(code, networkOf(request.ip))
    const refusal = await classes.wake(code, networkOf(request.ip))
    if (refusal !== null) return sendError(response, JOIN_ERROR_CODES.unavailable, refusal)
    const session = classes.find(code)
    if (session === null) return sendError(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
    await session.lessonTimeout.check()
    response.setHeader('Cache-Control', 'no-store').json(buildProjectorView(session, await countSubmissions(session)))
  })

  // The `/preflight` page tests connectivity by joining as a student does. Its Colyseus seat reservation is stateless,
  // so any server can accept the WebSocket connection that follows.
  studentRouter.post(`/matchmake/joinById/${PREFLIGHT_RESERVATION.roomId}`, json, (request, response) => {
    requireValid(parseJoinOptions(request.body))
    response.setHeader('Cache-Control', 'no-store').json(PREFLIGHT_RESERVATION)
  })

  // Admission is checked here, before Colyseus reserves a place, so that joins share the limit on wrong guesses.
  studentRouter.post('/matchmake/:method/:code', json, async (request, response) => {
    if (request.params.method !== 'joinById')
      return sendError(response, JOIN_ERROR_CODES.malformed, { code: 'class-code-required' })
    const options = requireValid(parseJoinOptions(request.body))
    if (options.role !== 'student' && isPublicRequest(request))
      return sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'public-link-students-only' })
    const network = networkOf(request.ip)
    const code = parseClassCode(request.params.code)
    const { found, isValid } = await guesses.require(
      request,
      readKeys(request, code).then(keys => {
        const credentials = keys === null ? null : checkCredentials(keys, options)
        const isWrong = keys === null || (keys.open && credentials === false)
        const isExempt = credentials === true || (!isWrong && isKnown(request, code))
        return { found: keys, isValid: credentials, wrongGuesses: isWrong ? 1 : 0, isExempt }
      }),
    )
    if (code === null || found === null) return sendError(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
    if (!found.open) return sendError(response, JOIN_ERROR_CODES.ended, { code: 'class-ended' })
    if (isValid === false) {
      if (options.role === 'instructor')
        return sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'wrong-instructor-key' })
      const { code: status, reason } = refuseToken(found.record, options.token ?? '')
      return sendError(response, status, reason)
    }
    const refusal = await classes.wake(code, network).catch((error: unknown) => {
      // This server must also let the classroom pass the limit, although it only redirects the joins.
      if (error instanceof ClassElsewhere) knownNetworks.add(code, network)
      throw error
    })
    if (refusal !== null) return sendError(response, JOIN_ERROR_CODES.unavailable, refusal)
    const admission = classes.find(code)?.checkAdmission(options)
    if (admission === undefined) return sendError(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
    if (!admission.ok) return sendError(response, admission.code, admission.reason)
    knownNetworks.add(code, network)
    // The origin has been checked against the host, and a proxy does not change it.
    const host = URL.parse(request.headers.origin ?? '')?.host ?? request.headers.host
    const reservation = await reserveConnection(code, options, `${host}${basePath}`)
    // A browser would reuse a keep-alive connection to rejoin after a network change, and would get no response.
    response.setHeader('Connection', 'close').setHeader('Cache-Control', 'no-store').json(reservation)
  })
}
