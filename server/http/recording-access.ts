import type { json, Request, Response } from 'express'
import { KEYS_SHOWN_MAX } from '#shared/wire/share.ts'
import { REFUSED } from '#shared/wire/messages.ts'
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

/** What the answers about recordings need. */
export interface RecordingPorts {
  classes: Classes
  store: Store
  reader: RecordingReader
  /** Wrong guesses, by network: those of all doors together. */
  failures: WindowCounter
  /** Reads a body. */
  json: ReturnType<typeof json>
  /** The wall clock, in ms since 1970. */
  wallMs(): number
}

const ID_LENGTH_MAX = 60

/** A recording, and the link that it was asked for by; null for its own id. */
export interface Found {
  stored: NewRecording
  share: Share | null
  /** Whether all that is personal was taken out of its class. */
  isErased: boolean
}

/**
 * The recording of an id, its own or a link's; null once the request was refused. A round that is being played is
 * nobody's to see.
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
  // Whoever hung up meanwhile costs no more.
  if (response.destroyed) return null
  if (stored === null) return no(response, 404, 'There is no such recording.')
  const row = classes.find(stored.classId) === null ? await store.readClass(stored.classId) : null
  const record = classes.find(stored.classId)?.record ?? (row === null ? null : recordOf(row))
  if (row?.open !== false && isPlaying(record, stored.round))
    return no(response, 409, 'This round is still being played.')
  return { stored, share, isErased: record === null }
}

/**
 * Whether a class is playing this round now. `record`: as the server has it that serves the class, or as it is stored,
 * for every other one. Ask only of a class that is open: one that was closed for its age keeps the phase in which it
 * was left.
 */
export function isPlaying(record: ClassRecord | null, round: number): boolean {
  return record?.phase === 'round' && record.round === round
}

/**
 * Who asks about a recording of this class; null once the request was refused. Who has a key comes in, however many
 * others of the network guessed wrong.
 */
export function askerOf(
  { failures }: RecordingPorts,
  row: ClassRow,
  request: Pick<Request, 'headers' | 'ip'>,
  response: Response,
): Asker | null {
  const keys = keysShown(request.headers)
  if (keys === null) return no(response, 400, `Show at most ${KEYS_SHOWN_MAX} keys, with commas between them.`)
  const { asker, wrong } = whoShows(row, keys)
  const network = networkOf(request.ip)
  const nowMs = performance.now()
  if (asker.role === 'anyone' && wrong > 0 && failures.isOver(network, nowMs))
    return no(response, REFUSED.tooMany, TOO_MANY)
  for (let n = 0; n < wrong; n++) failures.note(network, nowMs)
  return asker
}

/**
 * Refuses whoever may not know this of a class; `row`: null for a code without one. Whoever guessed too often learns no
 * more, not even which codes have a class.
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
  if (failures.isOver(network, nowMs)) return no(response, REFUSED.tooMany, TOO_MANY)
  if (row !== null) return no(response, REFUSED.badSecret, why)
  failures.note(network, nowMs)
  return no(response, REFUSED.noClass, 'This code has no class.')
}

function no(response: Response, status: number, error: string): null {
  refuse(response, status, error)
  return null
}
