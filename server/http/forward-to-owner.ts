// Lets several servers share one address: a server that receives a request for another server's class proxies it to
// that owner. The lease in the database is the only record of ownership. The load balancer therefore needs no routing
// rules, and there is no separate registry that could disagree with the database.

import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import type { Express } from 'express'
import { createProxyServer } from 'httpxy'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { COMING_BACK } from '../ownership/classes.ts'
import type { Classes } from '../ownership/classes.ts'
import { logger } from '../infra/journal.ts'
import { askerAddress } from '../infra/proxies.ts'
import type { Trust } from '../infra/proxies.ts'
import { refuse } from './errors.ts'
import type { Store } from '../store/types.ts'
import { parseClassCode } from '#shared/classroom/class-code.ts'

/** Header that marks a forwarded request. It prevents forwarding loops when a class changes owner in the meantime. */
const PASSED_ON = 'x-netsplit-passed-on'
/** The path prefixes of all routes that address a class by its code. */
const ABOUT_A_CLASS = ['/api/classes/:code', '/api/wall/:code', '/matchmake/:method/:code']
/** Timeout for a stalled owner, after which pages retry. Deleting a class is slow and has a longer timeout. */
const ANSWER_MS_MAX = 4_000
const DELETED_MS_MAX = 120_000
/**
 * Maximum number of concurrent owner lookups. Otherwise a flood of guessed codes could starve running classes of
 * database access.
 */
const SEEKING_MAX = 32
const UNREACHED_EVERY_MS = 60_000

export interface Forwarder {
  /** Registers the forwarding middleware. Call it before registering the class routes. */
  routes(web: Express): void
  /**
   * Takes over a WebSocket upgrade unless this server has the class in memory, and returns whether it did. The socket
   * is proxied to the owner, or destroyed if there is no other server to forward to.
   */
  readonly line: (code: string, request: IncomingMessage, socket: Duplex, head: Buffer) => boolean
}

export function forwarder(classes: Classes, store: Store, trust: Trust): Forwarder {
  const proxy = createProxyServer({})
  let seeking = 0
  let complainedAtMs = -Infinity

  /** Returns the owner's address, null if the class is temporarily unavailable, or undefined to handle it locally. */
  async function wayTo(code: string, { headers }: IncomingMessage): Promise<string | null | undefined> {
    if (classes.find(code) !== null || classes.isDormant(code)) return undefined
    if (seeking >= SEEKING_MAX) return null
    seeking++
    const home = await store.homeOf(code).finally(() => {
      seeking--
    })
    return home === null ? undefined : headers[PASSED_ON] === undefined ? home.address : null
  }

  const unreached = (address: string, error: unknown): void => {
    if (performance.now() - complainedAtMs < UNREACHED_EVERY_MS) return
    complainedAtMs = performance.now()
    logger.warn(
      { server: address, err: error },
      'Another server does not answer here. PEER_ADDRESS there must be an address that this one reaches.',
    )
  }

  /**
   * Returns the headers for a forwarded request. The owner trusts `X-Forwarded-For` from this server, so the value that
   * the requester sent is overwritten.
   */
  const passedOn = (request: IncomingMessage): { [header: string]: string } => ({
    [PASSED_ON]: '1',
    'x-forwarded-for': askerAddress(request, trust) ?? '',
  })

  return {
    routes(web) {
      web.use(ABOUT_A_CLASS, async (request, response, next) => {
        const code = parseClassCode(String(request.params['code']))
        const target = code === null ? undefined : await wayTo(code, request)
        if (target === undefined) return next()
        const moving = (): void => {
          if (response.headersSent) response.destroy()
          else refuse(response, JOIN_ERROR_CODES.unavailable, COMING_BACK)
        }
        if (target === null) return moving()
        request.url = request.originalUrl
        const proxyTimeout = request.method === 'DELETE' ? DELETED_MS_MAX : ANSWER_MS_MAX
        await proxy
          .web(request, response, { target, proxyTimeout, headers: passedOn(request) })
          .catch((error: unknown) => {
            unreached(target, error)
            moving()
          })
      })
    },
    line: (code, request, socket, head) => {
      if (classes.find(code) !== null) return false
      const end = (): void => {
        socket.destroy()
      }
      socket.on('error', end)
      wayTo(code, request)
        .then(target =>
          target === undefined || target === null
            ? end()
            : proxy.ws(
                request,
                socket as never,
                { target, upgradeTimeout: ANSWER_MS_MAX, headers: passedOn(request) },
                head,
              ),
        )
        .catch(end)
      return true
    },
  }
}
