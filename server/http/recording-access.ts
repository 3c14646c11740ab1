import type { json, Request, Response, Router } from 'express'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import { networkOf } from '../infra/networks.ts'
import { recordOf } from '../class/record-store.ts'
import { RequestRefused, unavailableError } from '../infra/refusal.ts'
import type { NewRecording, ShareLink, Store } from '../store/types.ts'
import type { StoryService } from '../stories/story-service.ts'
import type { ClassAccess } from './class-access.ts'
import { FairLookups } from './fair-lookups.ts'
import { GuessLimit } from './guess-limit.ts'
import type { PublicLink } from './public-link/link.ts'
import { isHiddenClass } from './public-link/listener.ts'

/** Dependencies of the routes for recordings and other stored data of a class. */
export interface RouteDependencies {
  classes: ClassRegistry
  store: Store
  access: ClassAccess
  recordings: RecordingFinder
  stories: StoryService
  /** Null if the server has no public link. */
  publicLink: PublicLink | null
  /**
   * The routes that students need in a lesson, which are the only ones that the public link serves. A route here must
   * name its class as `:code`, or find it with `findRecording`.
   */
  studentRouter: Router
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

/** What an id refers to. `stored` is null if it is neither a recording's nor that of a share link to one. */
interface IdTarget {
  stored: NewRecording | null
  share: ShareLink | null
}

/** Resolves the ids of recordings and share links, subject to a limit on wrong guesses. */
export class RecordingFinder {
  /** Separate from the limit on codes and keys, so that a class that opens a dead link can still join. */
  readonly #guesses = new GuessLimit()
  readonly #targets: FairLookups<IdTarget>

  constructor(store: Store) {
    this.#targets = new FairLookups(async id => {
      const direct = id.length > ID_LENGTH_MAX ? null : await store.readRecording(id)
      const share = direct !== null || id.length > ID_LENGTH_MAX ? null : await store.readShare(id)
      return { share, stored: share === null ? direct : await store.readRecording(share.recordingId) }
    })
  }

  /** Resolves the path parameter `:id`. Rejects with `TooManyGuesses`, but never for an id that exists. */
  find(request: Request<{ id: string }>): Promise<IdTarget> {
    const lookup = this.#targets.read(networkOf(request.ip), request.params.id).then(target => {
      const exists = target.stored !== null || target.share !== null
      return { ...target, wrongGuesses: exists ? 0 : 1, isExempt: exists }
    })
    return this.#guesses.require(request, lookup)
  }
}

/**
 * Finds a recording by its own id or a share link's. Throws `RequestRefused` if there is none, or if the requester
 * has disconnected. The recording of a round in progress is refused to all requesters.
 */
export async function findRecording(
  { classes, access, recordings, publicLink, wallMs }: RouteDependencies,
  request: Request<{ id: string }>,
  response: Response,
): Promise<RecordingLookup> {
  const { stored, share } = await recordings.find(request)
  if (stored !== null && isHiddenClass(publicLink, request, stored.classId))
    throw new RequestRefused(404, { code: 'recording-not-found' })
  if (share !== null && wallMs() >= share.untilMs) throw new RequestRefused(410, { code: 'link-expired' })
  // Skip the remaining reads if the requester has disconnected.
  if (response.destroyed) throw unavailableError()
  if (stored === null) throw new RequestRefused(404, { code: 'recording-not-found' })
  const row = classes.find(stored.classId) === null ? await access.readClass(request, stored.classId) : null
  const record = classes.find(stored.classId)?.record ?? (row === null ? null : recordOf(row))
  if (row?.open !== false && isPlaying(record, stored.round))
    throw new RequestRefused(409, { code: 'recording-in-progress' })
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
