// Lets several servers share one address: a server that receives a request for another server's class proxies it to
// that owner. The lease in the database is the only record of ownership. The load balancer therefore needs no routing
// rules, and there is no separate registry that could disagree with the database.

import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import type { Express } from 'express'
import { createProxyServer } from 'httpxy'
import { REPLAY_TIMEOUT_MS } from '#shared/wire/work.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { CLASS_RESTORING } from '../ownership/class-registry.ts'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import { logger } from '../infra/logger.ts'
import { requesterAddress } from '../infra/proxies.ts'
import type { ProxyTrust } from '../infra/proxies.ts'
import { networkOf } from '../infra/networks.ts'
import type { ClassAccess } from './class-access.ts'
import { FairLookups } from './fair-lookups.ts'
import { LIMIT_REACHED_HEADER } from './guess-limit.ts'
import { sendError } from './errors.ts'
import type { Store } from '../store/types.ts'
import { parseClassCode } from '#shared/classroom/class-code.ts'

/** Header that marks a forwarded request. It prevents forwarding loops when a class changes owner in the meantime. */
const FORWARDED_HEADER = 'x-netsplit-passed-on'
/** The path prefixes of all routes that address a class by its code. */
const CLASS_PATHS = ['/api/classes/:code', '/api/projector/:code', '/matchmake/:method/:code']
/** Timeout for a stalled owner, after which pages retry. Deleting a class and replaying homework take longer. */
const PROXY_TIMEOUT_MS = 4_000
const DELETE_TIMEOUT_MS = 120_000
/** How long the address of a class's owner is reused. After a failover, pages retry for much longer than this. */
const OWNER_CACHE_MS = 1_000

function proxyTimeoutOf({ method, url = '' }: IncomingMessage): number {
  if (method === 'DELETE') return DELETE_TIMEOUT_MS
  return method !== 'GET' && /\/work\/\w+\/round\./.test(url) ? REPLAY_TIMEOUT_MS : PROXY_TIMEOUT_MS
}
const WARNING_INTERVAL_MS = 60_000

export interface Forwarder {
  /** Registers the forwarding middleware. Call it before registering the class routes. */
  routes(router: Express, access: ClassAccess): void
  /**
   * Proxies a WebSocket upgrade to the owner of the class, or calls `handleLocally` if no other server owns it. An
   * unknown code is handled locally too, so that an upgrade without a reservation does not reveal which codes exist.
   */
  readonly forwardUpgrade: (
    code: string,
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
    handleLocally: () => void,
  ) => void
}

export function createForwarder(classes: ClassRegistry, store: Store, trust: ProxyTrust): Forwarder {
  const proxy = createProxyServer({})
  /** The addresses of owners, by class code. */
  const cachedOwners = new Map<string, string>()
  const owners = new FairLookups(async code => {
    const owner = await store.findOwner(code)
    if (typeof owner?.address === 'string') {
      cachedOwners.set(code, owner.address)
      setTimeout(() => cachedOwners.delete(code), OWNER_CACHE_MS).unref()
    }
    return owner
  })
  let lastWarningMs = -Infinity

  /** Returns the owner's address, null if the class is temporarily unavailable, or undefined to handle it locally. */
  async function findOwnerAddress(
    code: string,
    request: IncomingMessage,
    isKnown = false,
  ): Promise<string | null | undefined> {
    if (classes.find(code) !== null || classes.isDormant(code)) return undefined
    const isForwarded = request.headers[FORWARDED_HEADER] !== undefined
    const cached = isForwarded ? undefined : cachedOwners.get(code)
    if (cached !== undefined) return cached
    const owner = await owners.read(networkOf(requesterAddress(request, trust)), code, isKnown)
    return owner === null ? undefined : isForwarded ? null : owner.address
  }

  const warnUnreachable = (address: string, error: unknown): void => {
    if (performance.now() - lastWarningMs < WARNING_INTERVAL_MS) return
    lastWarningMs = performance.now()
    logger.warn(
      { server: address, err: error },
      'A peer server is unreachable. Its PEER_ADDRESS must be reachable from this server.',
    )
  }

  /**
   * Returns the headers for a forwarded request. The owner trusts `X-Forwarded-For` from this server, so the value that
   * the requester sent is overwritten.
   */
  const forwardedHeaders = (request: IncomingMessage): { [header: string]: string } => ({
    [FORWARDED_HEADER]: '1',
    'x-forwarded-for': requesterAddress(request, trust) ?? '',
  })

  return {
    routes(router, { guesses, knownNetworks }) {
      router.use(CLASS_PATHS, async (request, response, next) => {
        const code = parseClassCode(String(request.params['code']))
        if (code === null || classes.find(code) !== null || classes.isDormant(code)) return next()
        const network = networkOf(request.ip)
        const isKnown = knownNetworks.has(code, network)
        const lookup = findOwnerAddress(code, request, isKnown)
        // A code that no server owns is counted by the route that handles it.
        const isBelowLimit = guesses.admits(
          request,
          lookup.then(owner => ({ wrongGuesses: 0, isExempt: isKnown || owner === undefined })),
        )
        const [target, isAdmitted] = await Promise.all([lookup, isBelowLimit])
        if (target === undefined) return next()
        const sendUnavailable = (): void => {
          if (response.headersSent) response.destroy()
          else sendError(response, JOIN_ERROR_CODES.unavailable, CLASS_RESTORING)
        }
        if (target === null) return sendUnavailable()
        request.url = request.originalUrl
        const proxyTimeout = proxyTimeoutOf(request)
        const headers = { ...forwardedHeaders(request), ...(isAdmitted ? {} : { [LIMIT_REACHED_HEADER]: '1' }) }
        response.once('finish', () => {
          if (response.statusCode < 300) knownNetworks.add(code, network)
        })
        await proxy.web(request, response, { target, proxyTimeout, headers }).catch((error: unknown) => {
          cachedOwners.delete(code)
          warnUnreachable(target, error)
          sendUnavailable()
        })
      })
    },
    forwardUpgrade: (code, request, socket, head, handleLocally) => {
      if (classes.find(code) !== null) return handleLocally()
      const end = (): void => {
        socket.destroy()
      }
      socket.on('error', end)
      findOwnerAddress(code, request)
        .then(target =>
          target === undefined || target === null
            ? handleLocally()
            : proxy.ws(
                request,
                socket as never,
                { target, upgradeTimeout: PROXY_TIMEOUT_MS, headers: forwardedHeaders(request) },
                head,
              ),
        )
        .catch(end)
    },
  }
}
