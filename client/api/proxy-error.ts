import type { ErrorBody } from '#shared/wire/errors.ts'
import { BUILD_HEADER, RECEIVED_HOST_HEADER } from '#shared/wire/headers.ts'
import { texts } from '#text/common'

/** Returns a response's JSON, or null, and leaves the response unread. `T` is what the server would send. */
export const readBody = <T = ErrorBody>(response: Response): Promise<Partial<T> | null> =>
  response
    .clone()
    .json()
    .catch(() => null)

/**
 * Tests whether a response appears to come from our server, as opposed to a gateway or login proxy, which also send
 * JSON errors. The server's own errors repeat the status in `code` and have an `error` string.
 */
async function looksLikeServerResponse(response: Response): Promise<boolean> {
  if (response.headers.get('content-type')?.includes('json') !== true) return false
  if (response.ok || response.status >= 500) return true
  const body = await readBody(response)
  return body?.code === response.status && typeof body.error === 'string'
}

/**
 * Returns an error sentence if a proxy altered or answered a JSON request, otherwise null. A proxy's 401 or 404 must
 * not be mistaken for the server's: the page would forget its seat or consider its class deleted.
 */
export async function detectProxyError(response: Response): Promise<string | null> {
  const { status, headers } = response
  const receivedHost = headers.get(RECEIVED_HOST_HEADER)
  if (receivedHost !== null) return texts.proxy.changesInstructor({ own: location.host, receivedHost })
  if (!response.ok && (await readBody(response))?.reason?.code === 'misrouted') return texts.proxy.misrouted
  // Some proxies drop unknown headers.
  const isFromServer = headers.has(BUILD_HEADER) || status === 204 || (await looksLikeServerResponse(response))
  if (isFromServer) return null
  if (status === 429) return texts.proxy.tooMany
  return status >= 500 ? texts.proxy.noServer({ status }) : texts.proxy.inItsPlace({ status })
}
