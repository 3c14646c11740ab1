import { BUILD_HEADER, HOST_SEEN_HEADER } from '../../../shared/wire/headers.ts'
import { texts } from '../../texts/common.ts'

/**
 * What a proxy has done to a request for JSON, in a sentence; null for an answer that the server meant. A proxy's 401
 * or 404 must not pass for the server's: the page would forget its seat, or take its class for deleted.
 */
export function proxyFault({ status, headers }: Response): string | null {
  const seen = headers.get(HOST_SEEN_HEADER)
  if (seen !== null) return texts.proxy.changesHost(location.host, seen)
  // Some proxies drop headers that they do not know.
  const isOurs = headers.has(BUILD_HEADER) || status === 204 || headers.get('content-type')?.includes('json') === true
  return isOurs ? null : status >= 500 ? texts.proxy.noServer(status) : texts.proxy.inItsPlace(status)
}
