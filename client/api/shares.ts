// Requests with which an instructor lists, creates and revokes a recording's share links.

import type { RecordingShare, ShareRequest } from '#shared/wire/share.ts'
import { fetchJson } from './http.ts'
import type { ApiResult, RequestOptions } from './http.ts'
import { getKeyHeaders } from '../storage/key-headers.ts'

const timeoutMs = 8_000

const requestShares = <T>(
  id: string,
  path: string,
  method: RequestOptions['method'] & string,
  body?: ShareRequest,
): Promise<ApiResult<T>> =>
  fetchJson(`/api/recordings/${encodeURIComponent(id)}/shares${path}`, {
    timeoutMs,
    method,
    headers: getKeyHeaders(),
    ...(body === undefined ? {} : { body }),
  })

export async function listShares(id: string): Promise<ApiResult<readonly RecordingShare[]>> {
  const result = await requestShares<{ shares: readonly RecordingShare[] }>(id, '', 'GET')
  return result.ok ? { ok: true, value: result.value.shares } : result
}

export const createShare = (id: string, request: ShareRequest): Promise<ApiResult<RecordingShare>> =>
  requestShares(id, '', 'POST', request)
export const revokeShare = (id: string, share: string): Promise<ApiResult<null>> =>
  requestShares(id, `/${encodeURIComponent(share)}`, 'DELETE')
