import type { IncomingMessage } from 'node:http'
import proxyaddr from 'proxy-addr'
import { withoutPort } from './networks.ts'

/** Whether an address may say for whom it asks. */
export type Trust = (address: string, hops: number) => boolean

/**
 * Trusts the proxies of a list: addresses, networks such as `10.0.0.0/8`, and the words `loopback`, `linklocal` and
 * `uniquelocal`, with commas between them; nobody for no list. Throws a `TypeError` for anything else.
 */
export function trustIn(list: string | undefined): Trust {
  if (list === undefined) return () => false
  const isListed = proxyaddr.compile(list.split(',').map(one => one.trim()))
  return (address, hops) => isListed(withoutPort(address), hops)
}

/**
 * The address of whoever asks: the nearest one that is no trusted proxy. What stands behind it was said by the asker.
 */
export function askerAddress(request: IncomingMessage, trust: Trust): string | undefined {
  // A line that ended meanwhile has no address any more.
  return request.socket.remoteAddress === undefined ? undefined : proxyaddr(request, trust)
}

/** Takes `basePath`, as `/netsplit`, off the address of a request, unless a proxy has done so already. */
export function stripBasePath(request: IncomingMessage, basePath: string): void {
  const { url = '' } = request
  const rest = url.slice(basePath.length)
  if (url.startsWith(basePath) && /^(?:[/?]|$)/.test(rest)) request.url = rest.startsWith('/') ? rest : `/${rest}`
}
