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

function proxyTimeoutOf({ method, url = '' }: IncomingMessage): number {
  if (method === 'DELETE') return DELETE_TIMEOUT_MS
  return method !== 'GET' && /\/work\/\w+\/round\./.test(url) ? REPLAY_TIMEOUT_MS : PROXY_TIMEOUT_MS
}

/**
 * Maximum number of concurrent owner lookups. Otherwise a flood of guessed codes could starve running classes of
 * database access.
 */
const LOOKUPS_MAX = 32
const WARNING_INTERVAL_MS = 60_000

export interface Forwarder {
  /** Registers the forwarding middleware. Call it before registering the class routes. */
  routes(router: Express): void
  /**
   * Takes over a WebSocket upgrade unless this server has the class in memory, and returns whether it did. The socket
   * is proxied to the owner, or destroyed if there is no other server to forward to.
   */
  readonly forwardUpgrade: (code: string, request: IncomingMessage, socket: Duplex, head: Buffer) => boolean
}

export function createForwarder(classes: ClassRegistry, store: Store, trust: ProxyTrust): Forwarder {
  const proxy = createProxyServer({})
  let activeLookups = 0
  let lastWarningMs = -Infinity

  /** Returns the owner's address, null if the class is temporarily unavailable, or undefined to handle it locally. */
  async function findOwnerAddress(code: string, { headers }: IncomingMessage): Promise<string | null | undefined> {
    if (classes.find(code) !== null || classes.isDormant(code)) return undefined
    if (activeLookups >= LOOKUPS_MAX) return null
    activeLookups++
    const owner = await store.findOwner(code).finally(() => {
      activeLookups--
    })
    return owner === null ? undefined : headers[FORWARDED_HEADER] === undefined ? owner.address : null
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
    routes(router) {
      router.use(CLASS_PATHS, async (request, response, next) => {
        const code = parseClassCode(String(request.params['code']))
        const target = code === null ? undefined : await findOwnerAddress(code, request)
        if (target === undefined) return next()
        const sendUnavailable = (): void => {
          if (response.headersSent) response.destroy()
          else sendError(response, JOIN_ERROR_CODES.unavailable, CLASS_RESTORING)
        }
        if (target === null) return sendUnavailable()
        request.url = request.originalUrl
        const proxyTimeout = proxyTimeoutOf(request)
        await proxy
          .web(request, response, { target, proxyTimeout, headers: forwardedHeaders(request) })
          .catch((error: unknown) => {
            warnUnreachable(target, error)
            sendUnavailable()
          })
      })
    },
    forwardUpgrade: (code, request, socket, head) => {
      if (classes.find(code) !== null) return false
      const end = (): void => {
        socket.destroy()
      }
      socket.on('error', end)
      findOwnerAddress(code, request)
        .then(target =>
          target === undefined || target === null
            ? end()
            : proxy.ws(
                request,
                socket as never,
                { target, upgradeTimeout: PROXY_TIMEOUT_MS, headers: forwardedHeaders(request) },
                head,
              ),
        )
        .catch(end)
      return true
    },
  }
}
