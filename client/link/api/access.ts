import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { fetchJson } from './http.ts'
import type { ApiResult, RequestOptions } from './http.ts'

/** A class code and a credential: a seat token, an instructor key, or '' for none. */
export interface ClassAccess {
  code: string
  key: string
}

const DEFAULT_TIMEOUT_MS = 10_000

/** Sends one request to `path` under the class's API URL, with the key as a bearer token. Never rejects. */
export const fetchClassJson = <T>(
  { code, key }: ClassAccess,
  path: string,
  options: Partial<Omit<RequestOptions, 'headers'>> = {},
): Promise<ApiResult<T>> =>
  fetchJson(`/api/classes/${encodeURIComponent(code)}${path}`, {
    timeoutMs: DEFAULT_TIMEOUT_MS,
    headers: key === '' ? {} : { [KEYS_HEADER]: `Bearer ${key}` },
    ...options,
  })
