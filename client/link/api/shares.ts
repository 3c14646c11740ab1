import type { RecordingShare, ShareRequest } from '#shared/wire/share.ts'
import { fetchJson } from './http.ts'
import type { ApiResult, Question } from './http.ts'
import { keysHeld } from '../storage/keys-held.ts'

/** Requests with which an instructor lists, creates and revokes a recording's share links. */

const answerMsMax = 8_000

const requestShares = <T>(
  id: string,
  path: string,
  method: Question['method'] & string,
  body?: ShareRequest,
): Promise<ApiResult<T>> =>
  fetchJson(`/api/recordings/${encodeURIComponent(id)}/shares${path}`, {
    answerMsMax,
    method,
    headers: keysHeld(),
    ...(body === undefined ? {} : { body }),
  })

export async function listShares(id: string): Promise<ApiResult<readonly RecordingShare[]>> {
  const listed = await requestShares<{ shares: readonly RecordingShare[] }>(id, '', 'GET')
  return listed.ok ? { ok: true, value: listed.value.shares } : listed
}

export const makeShare = (id: string, wanted: ShareRequest): Promise<ApiResult<RecordingShare>> =>
  requestShares(id, '', 'POST', wanted)
export const revokeShare = (id: string, share: string): Promise<ApiResult<null>> =>
  requestShares(id, `/${encodeURIComponent(share)}`, 'DELETE')
