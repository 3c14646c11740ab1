import type { json, Request, Response } from 'express'
import { KEYS_PER_REQUEST_MAX } from '#shared/wire/share.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import type { Classes } from '../ownership/classes.ts'
import { networkOf } from '../infra/networks.ts'
import type { WindowCounter } from '../infra/rate-limits.ts'
import type { RecordingReader } from './recording-reader.ts'
import { refuse, TOO_MANY } from './errors.ts'
import { recordOf } from '../class/record-store.ts'
import { keysShown, whoShows } from './bearer-keys.ts'
import type { Asker } from './bearer-keys.ts'
import type { ClassRow, NewRecording, Share, Store } from '../store/types.ts'

/** Dependencies of the routes for recordings and other stored data of a class. */
export interface RecordingPorts {
  classes: Classes
  store: Store
  reader: RecordingReader
  /** Failed attempts to guess a code or key, by network. Shared by all class routes. */
  failures: WindowCounter
  /** The JSON body parser. */
  json: ReturnType<typeof json>
  /** The wall clock, in ms since 1970. */
  wallMs(): number
}

const ID_LENGTH_MAX = 60

/** A recording and the share link through which it was requested. `share` is null if its own id was used. */
export interface Found {
  stored: NewRecording
  share: Share | null
  /** Whether the class's personal data has been erased. */
  isErased: boolean
}

/**
 * Finds a recording by its own id or a share link's. Returns null after sending an error response, or if the requester
 * has disconnected. The recording of a round in progress is refused to all requesters.
 */
export async function findRecording(
  { classes, store, reader, wallMs }: RecordingPorts,
  id: string,
  response: Response,
): Promise<Found | null> {
  const direct = id.length > ID_LENGTH_MAX ? null : await reader.read(id)
  const share = direct !== null || id.length > ID_LENGTH_MAX ? null : await store.readShare(id)
  if (share !== null && wallMs() >= share.untilMs)
    return no(response, 410, 'This link has expired. Ask your instructor for a new one.')
  const stored = share === null ? direct : await reader.read(share.recordingId)
  // Skip the remaining reads if the requester has disconnected.
  if (response.destroyed) return null
  if (stored === null) return no(response, 404, 'There is no such recording.')
  const row = classes.find(stored.classId) === null ? await store.readClass(stored.classId) : null
  const record = classes.find(stored.classId)?.record ?? (row === null ? null : recordOf(row))
  if (row?.open !== false && isPlaying(record, stored.round))
    return no(response, 409, 'This round is still being played.')
  return { stored, share, isErased: record === null }
}

/**
 * Returns whether a class is playing this round now. `record` is the live record on the owning server and the stored
 * one elsewhere. Call it only for an open class: one that was closed for its age retains its last phase.
 */
export function isPlaying(record: ClassRecord | null, round: number): boolean {
  return record?.phase === 'round' && record.round === round
}

/**
 * Authenticates a request to this class and counts its wrong keys. Returns null after sending an error response. A
 * valid key is accepted even if the network has exceeded its limit of failed attempts.
 */
export function askerOf(
  { failures }: RecordingPorts,
  row: ClassRow,
  request: Pick<Request, 'headers' | 'ip'>,
  response: Response,
): Asker | null {
  const keys = keysShown(request.headers)
  if (keys === null) return no(response, 400, `Show at most ${KEYS_PER_REQUEST_MAX} keys, with commas between them.`)
  const { asker, wrong } = whoShows(row, keys)
  const network = networkOf(request.ip)
  const nowMs = performance.now()
  if (asker.role === 'anyone' && wrong > 0 && failures.isOver(network, nowMs))
    return no(response, JOIN_ERROR_CODES.tooMany, TOO_MANY)
  for (let n = 0; n < wrong; n++) failures.note(network, nowMs)
  return asker
}

/**
 * Sends the error response for an unauthorised request. `row` is null if the code matches no class. A network that has
 * exceeded its limit of failed attempts gets the same response either way, so it cannot discover valid codes.
 */
export function turnAway(
  { failures }: RecordingPorts,
  row: ClassRow | null,
  request: Pick<Request, 'ip'>,
  response: Response,
  why: string,
): null {
  const network = networkOf(request.ip)
  const nowMs = performance.now()
  if (failures.isOver(network, nowMs)) return no(response, JOIN_ERROR_CODES.tooMany, TOO_MANY)
  if (row !== null) return no(response, JOIN_ERROR_CODES.badSecret, why)
  failures.note(network, nowMs)
  return no(response, JOIN_ERROR_CODES.noClass, 'This code has no class.')
}

function no(response: Response, status: number, error: string): null {
  refuse(response, status, error)
  return null
}
