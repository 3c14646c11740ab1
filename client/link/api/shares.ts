import type { RecordingShare, WantedShare } from '#shared/wire/share.ts'
import { askServer } from './http.ts'
import type { Asked, Question } from './http.ts'
import { keysHeld } from '../storage/keys-held.ts'

/** Requests with which an instructor lists, creates and revokes a recording's share links. */

const answerMsMax = 8_000

const ask = <T>(id: string, path: string, method: Question['method'] & string, body?: WantedShare): Promise<Asked<T>> =>
  askServer(`/api/recordings/${encodeURIComponent(id)}/shares${path}`, {
    answerMsMax,
    method,
    headers: keysHeld(),
    ...(body === undefined ? {} : { body }),
  })

export async function listShares(id: string): Promise<Asked<readonly RecordingShare[]>> {
  const listed = await ask<{ shares: readonly RecordingShare[] }>(id, '', 'GET')
  return listed.ok ? { ok: true, value: listed.value.shares } : listed
}

export const makeShare = (id: string, wanted: WantedShare): Promise<Asked<RecordingShare>> =>
  ask(id, '', 'POST', wanted)
export const revokeShare = (id: string, share: string): Promise<Asked<null>> =>
  ask(id, `/${encodeURIComponent(share)}`, 'DELETE')
