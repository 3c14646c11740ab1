import { REFUSED } from '#shared/wire/messages.ts'
import { texts } from '../../texts/common.ts'
import { inOwnWords } from '../../texts/said.ts'
import { pathTo } from '../page/paths.ts'
import { proxyFault } from './proxy-fault.ts'

/**
 * What came of it, or a sentence that says why nothing did. `gone`: the server has nothing by this name, or no more.
 * `passing`: the server did not say no; it is away or busy, and the same may work later.
 */
export type Asked<T> = { ok: true; value: T } | { ok: false; reason: string; gone: boolean; passing?: true }

export interface Question {
  method?: 'GET' | 'POST' | 'PUT' | 'DELETE'
  /** As JSON. */
  body?: object
  /** The keys that are shown. */
  headers?: Record<string, string>
  /** Whoever asks waits no longer than this. */
  answerMsMax: number
}

/** Asks the page's own server for something by HTTP. Never rejects. */
export async function askServer<T>(
  path: string,
  { method = 'GET', body, headers = {}, answerMsMax }: Question,
): Promise<Asked<T>> {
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
    // Our own server's answer, of the type that it is written with.
    const said = text === '' ? null : (JSON.parse(text) as T & { error?: string })
    return answer.ok
      ? { ok: true, value: said as T }
      : {
          ok: false,
          reason: inOwnWords(said?.error ?? texts.link.noAnswerTry),
          gone: answer.status === REFUSED.noClass,
          ...(answer.status >= 500 || answer.status === REFUSED.tooMany ? { passing: true } : {}),
        }
  } catch {
    return { ok: false, reason: texts.link.noAnswerTry, gone: false, passing: true }
  }
}
