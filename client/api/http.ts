import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ErrorBody, ServerError } from '#shared/wire/errors.ts'
import { texts } from '#text/common'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { describeReason } from './server-errors.ts'
import { pathTo } from '../navigation/paths.ts'
import { detectProxyError } from './proxy-error.ts'

/**
 * A response's value, or an error sentence. `isNotFound`: this server does not know the resource, which does not prove
 * that it was deleted. `isErased`: the server knows the class, and has erased its students' data.
 * `isTransient`: the server is unreachable or busy, so a retry may succeed. `needsKey`: the status was 401.
 * `needsLink`: the token was merged or replaced, and only a personal link signs its student in again.
 * `isNotAdmitted`: the class admits personal links only for now, so the token may become valid again.
 * `isRateLimited`: the status was 429, so the network works.
 */
export type ApiResult<T> =
  | { ok: true; value: T }
  | {
      ok: false
      reason: string
      isNotFound: boolean
      isTransient?: true
      isErased?: true
      needsKey?: true
      needsLink?: true
      isNotAdmitted?: true
      isRateLimited?: true
    }

export interface RequestOptions {
  method?: 'GET' | 'POST' | 'PUT' | 'DELETE'
  /** Sent as JSON. */
  body?: object
  /** Extra headers, such as credentials. */
  headers?: Record<string, string>
  timeoutMs: number
}

function describeFailure(reason: ServerError | undefined): string | Promise<string> {
  if (reason === undefined) return texts.link.noAnswerTry
  // A mistyped class code is common, so it has its own message here. `describeReason` would make the join page download
  // all error messages.
  return reason.code === 'class-not-found' ? texts.link.noClass : describeReason(reason)
}

/** Sends a JSON request to the page's own server. Never rejects. */
export async function fetchJson<T>(
  path: string,
  { method = 'GET', body, headers = {}, timeoutMs }: RequestOptions,
): Promise<ApiResult<T>> {
  try {
    const response = await fetch(pathTo(path), {
      method,
      headers: { ...headers, ...(body === undefined ? {} : { 'content-type': 'application/json' }) },
      signal: AbortSignal.timeout(timeoutMs),
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    })
    const rateLimit =
      response.status === JOIN_ERROR_CODES.tooMany && ({ isTransient: true, isRateLimited: true } as const)
    const proxyError = await detectProxyError(response)
    if (proxyError !== null)
      return { ok: false, reason: proxyError, isNotFound: false, isTransient: true, ...rateLimit }
    const text = await response.text()
    // The response comes from our own server, so its type is trusted.
    const payload = text === '' ? null : (JSON.parse(text) as T & Partial<ErrorBody>)
    return response.ok
      ? { ok: true, value: payload as T }
      : {
          ok: false,
          reason: await describeFailure(payload?.reason),
          isNotFound: response.status === JOIN_ERROR_CODES.noClass,
          ...(response.status === 401 ? { needsKey: true } : {}),
          ...(payload?.reason?.code === 'names-erased' ? { isErased: true } : {}),
          ...(['seat-merged', 'seat-link-replaced'].includes(payload?.reason?.code ?? '') ? { needsLink: true } : {}),
          ...(payload?.reason?.code === 'link-required' ? { needsLink: true, isNotAdmitted: true } : {}),
          ...(response.status >= 500 ? { isTransient: true } : {}),
          ...rateLimit,
        }
  } catch {
    return { ok: false, reason: texts.link.noAnswerTry, isNotFound: false, isTransient: true }
  }
}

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
