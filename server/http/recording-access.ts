import type { json, Request, Response } from 'express'
import { KEYS_PER_REQUEST_MAX } from '#shared/wire/share.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import { networkOf } from '../infra/networks.ts'
import type { FixedWindowLimiter } from '../infra/rate-limits.ts'
import type { RecordingReader } from './recording-reader.ts'
import { sendError, TOO_MANY_ATTEMPTS } from './errors.ts'
import { recordOf } from '../class/record-store.ts'
import { readBearerKeys, identifyRequester } from './bearer-keys.ts'
import type { Requester } from './bearer-keys.ts'
import type { ClassRow, NewRecording, ShareLink, Store } from '../store/types.ts'

/** Dependencies of the routes for recordings and other stored data of a class. */
export interface RouteDependencies {
  classes: ClassRegistry
  store: Store
  reader: RecordingReader
  /** Failed attempts to guess a code or key, by network. Shared by all class routes. */
  failures: FixedWindowLimiter
  /** The JSON body parser. */
  json: ReturnType<typeof json>
  /** The wall clock, in ms since 1970. */
  wallMs(): number
}

const ID_LENGTH_MAX = 60

/** A recording and the share link through which it was requested. `share` is null if its own id was used. */
export interface RecordingLookup {
  stored: NewRecording
  share: ShareLink | null
  /** Whether the class's personal data has been erased. */
  isErased: boolean
}

/**
 * Finds a recording by its own id or a share link's. Returns null after sending an error response, or if the requester
 * has disconnected. The recording of a round in progress is refused to all requesters.
 */
export async function findRecording(
  { classes, store, reader, wallMs }: RouteDependencies,
  id: string,
  response: Response,
): Promise<RecordingLookup | null> {
  const direct = id.length > ID_LENGTH_MAX ? null : await reader.read(id)
  const share = direct !== null || id.length > ID_LENGTH_MAX ? null : await store.readShare(id)
  if (share !== null && wallMs() >= share.untilMs) return reject(response, 410, { code: 'link-expired' })
  const stored = share === null ? direct : await reader.read(share.recordingId)
  // Skip the remaining reads if the requester has disconnected.
  if (response.destroyed) return null
  if (stored === null) return reject(response, 404, { code: 'recording-not-found' })
  const row = classes.find(stored.classId) === null ? await store.readClass(stored.classId) : null
  const record = classes.find(stored.classId)?.record ?? (row === null ? null : recordOf(row))
  if (row?.open !== false && isPlaying(record, stored.round))
    return reject(response, 409, { code: 'recording-in-progress' })
  return { stored, share, isErased: record === null }
}

/**
 * Returns whether a class is playing this round now. `record` is the live record on the owning server and the stored
 * one elsewhere. Call it only for an open class: the record of a class that was closed automatically for being too old
 * still shows its last phase.
 */
export function isPlaying(record: ClassRecord | null, round: number): boolean {
  return record?.phase === 'round' && record.round === round
}

/**
 * Authenticates a request to this class and counts its wrong keys. Returns null after sending an error response. A
 * valid key is accepted even if the network has exceeded its limit of failed attempts.
 */
export function authenticate(
  { failures }: RouteDependencies,
  row: ClassRow,
  request: Pick<Request, 'headers' | 'ip'>,
  response: Response,
): Requester | null {
  const keys = readBearerKeys(request.headers)
  if (keys === null) return reject(response, 400, { code: 'too-many-keys', max: KEYS_PER_REQUEST_MAX })
  const { requester, wrongKeys } = identifyRequester(row, keys)
  const network = networkOf(request.ip)
  const nowMs = performance.now()
  if (requester.role === 'anyone' && wrongKeys > 0 && failures.isLimitReached(network, nowMs))
    return reject(response, JOIN_ERROR_CODES.tooMany, TOO_MANY_ATTEMPTS)
  for (let n = 0; n < wrongKeys; n++) failures.record(network, nowMs)
  return requester
}

/**
 * Sends the error response for an unauthorised request. `row` is null if the code matches no class. A network that has
 * exceeded its limit of failed attempts gets the same response either way, so it cannot discover valid codes.
 */
export function sendUnauthorized(
  { failures }: RouteDependencies,
  row: ClassRow | null,
  request: Pick<Request, 'ip'>,
  response: Response,
  why: ServerError,
): null {
  const network = networkOf(request.ip)
  const nowMs = performance.now()
  if (failures.isLimitReached(network, nowMs)) return reject(response, JOIN_ERROR_CODES.tooMany, TOO_MANY_ATTEMPTS)
  if (row !== null) return reject(response, JOIN_ERROR_CODES.badSecret, why)
  failures.record(network, nowMs)
  return reject(response, JOIN_ERROR_CODES.noClass, { code: 'class-not-found' })
}

function reject(response: Response, status: number, error: ServerError): null {
  sendError(response, status, error)
  return null
}
