import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { texts } from '../../texts/common.ts'
import { translateServerText } from '../../texts/said.ts'
import { pathTo } from '../page/paths.ts'
import { proxyFault } from './proxy-fault.ts'

/**
 * A response's value, or an error sentence. `isNotFound`: the resource does not exist, or no longer does.
 * `isTransient`: the server is unreachable or busy, so a retry may succeed.
 */
export type ApiResult<T> = { ok: true; value: T } | { ok: false; reason: string; gone: boolean; passing?: true }

export interface Question {
  method?: 'GET' | 'POST' | 'PUT' | 'DELETE'
  /** Sent as JSON. */
  body?: object
  /** Extra headers, such as credentials. */
  headers?: Record<string, string>
  answerMsMax: number
}

/** Sends a JSON request to the page's own server. Never rejects. */
export async function fetchJson<T>(
  path: string,
  { method = 'GET', body, headers = {}, answerMsMax }: Question,
): Promise<ApiResult<T>> {
  try {
    const answer = await fetch(pathTo(path), {
      method,
      headers: { ...headers, ...(body === undefined ? {} : { 'content-type': 'application/json' }) },
      signal: AbortSignal.timeout(answerMsMax),
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    })
    const fault = await proxyFault(answer)
    if (fault !== null) return { ok: false, reason: fault, gone: false, passing: true }
    const text = await answer.text()
    // The response comes from our own server, so its type is trusted.
    const payload = text === '' ? null : (JSON.parse(text) as T & { error?: string })
    return answer.ok
      ? { ok: true, value: payload as T }
      : {
          ok: false,
          reason: translateServerText(payload?.error ?? texts.link.noAnswerTry),
          gone: answer.status === JOIN_ERROR_CODES.noClass,
          ...(answer.status >= 500 || answer.status === JOIN_ERROR_CODES.tooMany ? { passing: true } : {}),
        }
  } catch {
    return { ok: false, reason: texts.link.noAnswerTry, gone: false, passing: true }
  }
}
