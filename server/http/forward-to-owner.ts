import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import type { Express } from 'express'
import { createProxyServer } from 'httpxy'
import { REFUSED } from '#shared/wire/messages.ts'
import { COMING_BACK } from '../ownership/classes.ts'
import type { Classes } from '../ownership/classes.ts'
import { journal } from '../infra/journal.ts'
import { askerAddress } from '../infra/proxies.ts'
import type { Trust } from '../infra/proxies.ts'
import { refuse } from './errors.ts'
import type { Store } from '../store/types.ts'
import { readCode } from '#shared/classroom/class-code.ts'

/**
 * Several servers behind one address: whichever is asked passes on what concerns a class of another one. The lease in
 * the database says whose it is, so nothing else has to know: neither the proxy before them nor a list beside the
 * database, which might disagree with it.
 */

/** On what was passed on once: a class that moved meanwhile would else be looked for in a circle. */
const PASSED_ON = 'x-netsplit-passed-on'
/** Everything that is asked about a class by its code. */
const ABOUT_A_CLASS = ['/api/classes/:code', '/api/wall/:code', '/matchmake/:method/:code']
/** A server that stands still answers nobody; pages try again. Who deletes a class waits until it is deleted. */
const ANSWER_MS_MAX = 4_000
const DELETED_MS_MAX = 120_000
/**
 * Questions to the database where a class is. Codes that somebody guesses by the thousand would else keep the classes
 * that are played from it.
 */
const SEEKING_MAX = 32
const UNREACHED_EVERY_MS = 60_000

export interface Forwarder {
  /** Puts itself before the routes of a class. */
  routes(web: Express): void
  /** Whether a line into a class leads to another server; then it is taken care of. */
  readonly line: (code: string, request: IncomingMessage, socket: Duplex, head: Buffer) => boolean
}

export function forwarder(classes: Classes, store: Store, trust: Trust): Forwarder {
  const proxy = createProxyServer({})
  let seeking = 0
  let complainedAtMs = -Infinity

  /** Where to go; null: nowhere at the moment; undefined: it is answered here. */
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
    journal.warn(
      { server: address, err: error },
      'Another server does not answer here. PEER_ADDRESS there must be an address that this one reaches.',
    )
  }

  /** The other one believes us who asks; what the asker says of itself does not get there. */
  const passedOn = (request: IncomingMessage): { [header: string]: string } => ({
    [PASSED_ON]: '1',
    'x-forwarded-for': askerAddress(request, trust) ?? '',
  })

  return {
    routes(web) {
      web.use(ABOUT_A_CLASS, async (request, response, next) => {
        const code = readCode(String(request.params['code']))
        const target = code === null ? undefined : await wayTo(code, request)
        if (target === undefined) return next()
        const moving = (): void => {
          if (response.headersSent) response.destroy()
          else refuse(response, REFUSED.unavailable, COMING_BACK)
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
