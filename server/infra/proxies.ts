import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import proxyaddr from 'proxy-addr'
import { PUBLIC_LINK_NETWORK, withoutPort } from './networks.ts'

/** A test of whether an address is a proxy whose X-Forwarded-For header is trusted. */
export type ProxyTrust = (address: string, hops: number) => boolean

/**
 * Parses a comma-separated list of trusted proxies: addresses, subnets such as `10.0.0.0/8`, and the keywords
 * `loopback`, `linklocal` and `uniquelocal`. Without a list, no proxy is trusted. Throws a `TypeError` for an invalid
 * entry.
 */
export function parseTrustedProxies(list: string | undefined): ProxyTrust {
  if (list === undefined) return () => false
  const isListed = proxyaddr.compile(list.split(',').map(entry => entry.trim()))
  return (address, hops) => isListed(withoutPort(address), hops)
}

const publicSockets = new WeakSet<Duplex>()

/** Records that the listener of the public link has accepted a connection. */
export const markPublic = (socket: Duplex): void => void publicSockets.add(socket)

/** Returns whether a request came through the public link. No header can change that. */
export const isPublicRequest = ({ socket }: IncomingMessage): boolean => publicSockets.has(socket)

/** Returns the requester's address: the nearest hop that is not a trusted proxy. Hops beyond it could be forged. */
export function requesterAddress(request: IncomingMessage, trust: ProxyTrust): string | undefined {
  if (isPublicRequest(request)) return PUBLIC_LINK_NETWORK
  // A socket that has already closed has no remote address.
  return request.socket.remoteAddress === undefined ? undefined : proxyaddr(request, trust)
}

/** Removes `basePath`, such as `/netsplit`, from the start of a request's URL, unless a proxy has already done so. */
export function stripBasePath(request: IncomingMessage, basePath: string): void {
  const { url = '' } = request
  const rest = url.slice(basePath.length)
  if (url.startsWith(basePath) && /^(?:[/?]|$)/.test(rest)) request.url = rest.startsWith('/') ? rest : `/${rest}`
}
