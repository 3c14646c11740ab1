import { once } from 'node:events'
import { createServer, get } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Client } from '@colyseus/sdk'
import { describe, expect, test } from 'vitest'
import { closeLater } from './cleanup.ts'

const CLIENTS: Record<string, (url: string) => Promise<unknown>> = {
  fetch: async url => (await fetch(url)).text(),
  'node:http': url => new Promise((resolve, reject) => void get(url, it => resolve(text(it))).on('error', reject)),
  'the Colyseus SDK': async url => (await new Client(url).http.get('/')).data,
}

describe('an HTTP client in a test', () => {
  test.each(Object.entries(CLIENTS))('is answered just as the server closes idle connections: %s', async (_, send) => {
    const server = createServer((_request, response) => response.setHeader('content-type', 'text/plain').end('answer'))
    const sockets: Socket[] = []
    server.on('connection', socket => sockets.push(socket)).listen(0, '127.0.0.1')
    await once(server, 'listening')
    closeLater(() => server.close().closeAllConnections())
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    await send(url)
    // A client that keeps connections returns this one to its pool.
    await nextTurn()
    await nextTurn()
    // The server's idle timer does the same. The client cannot see it before the next turn of the event loop.
    for (const socket of sockets) socket.destroy()
    expect(await send(url)).toBe('answer')
  })
})
