import { BUILD_HEADER, RECEIVED_HOST_HEADER } from '#shared/wire/headers.ts'
import { texts } from '../../texts/common.ts'

/**
 * Gateways and login proxies also send JSON errors. The server's own errors repeat the status in `code` and have an
 * `error` string.
 */
async function looksOurs(answer: Response): Promise<boolean> {
  if (answer.headers.get('content-type')?.includes('json') !== true) return false
  if (answer.ok || answer.status >= 500) return true
  const body = (await answer
    .clone()
    .json()
    .catch(() => null)) as { code?: unknown; error?: unknown } | null
  return body?.code === answer.status && typeof body.error === 'string'
}

/**
 * Returns an error sentence if a proxy altered or answered a JSON request, otherwise null. A proxy's 401 or 404 must
 * not be mistaken for the server's: the page would forget its seat or consider its class deleted.
 */
export async function proxyFault(answer: Response): Promise<string | null> {
  const { status, headers } = answer
  const seen = headers.get(RECEIVED_HOST_HEADER)
  if (seen !== null) return texts.proxy.changesInstructor(location.host, seen)
  // Some proxies drop unknown headers.
  const isOurs = headers.has(BUILD_HEADER) || status === 204 || (await looksOurs(answer))
  return isOurs ? null : status >= 500 ? texts.proxy.noServer(status) : texts.proxy.inItsPlace(status)
}
