import { once } from 'node:events'
import { createServer } from 'node:http'
import type { Server } from 'node:http'
import { connect } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'
import { setTimeout as wait } from 'node:timers/promises'
import express from 'express'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { closeStalledConnections } from '#server/http/stalled-responses.ts'

/** More than the socket buffers at both ends can hold. */
const LONG_BYTES = 32 * 2 ** 20
const STALLED_MS = 300
const question = (path: string): string => `GET ${path} HTTP/1.1\r\nHost: here\r\n\r\n`

let server: Server
const lines: Socket[] = []
beforeEach(async () => {
  const web = express()
  web.use(closeStalledConnections(STALLED_MS))
  web.get('/long', (_request, response) => {
    response.send(Buffer.alloc(LONG_BYTES))
  })
  web.get('/short', (_request, response) => {
    response.send('short')
  })
  server = createServer(web).listen(0, '127.0.0.1')
  await once(server, 'listening')
})
afterEach(() => {
  for (const line of lines.splice(0)) line.destroy()
  server.closeAllConnections()
  server.close()
})

/** Opens a connection and returns both of its ends. */
async function line(): Promise<{ near: Socket; far: Socket }> {
  const met = once(server, 'connection')
  const near = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => {})
  lines.push(near)
  return { near, far: (await met)[0] as Socket }
}

test('closes a connection that reads nothing, but not one that reads slowly', async () => {
  const [none, slow] = [await line(), await line()]
  none.near.pause().write(question('/long'))
  let read = 0
  slow.near
    .on('data', (part: Buffer) => {
      read += part.length
      slow.near.pause()
      setTimeout(() => slow.near.resume(), 1)
    })
    .write(question('/long'))
  await once(none.far, 'close')
  expect(slow.far.destroyed).toBe(false)
  while (read < LONG_BYTES) await wait(10)
})

test('closes a connection that pipelines requests, but not one that sends them sequentially', async () => {
  const [many, polite] = [await line(), await line()]
  many.near.pause().write(question('/long').repeat(5))
  await once(many.far, 'close')
  for (let n = 0; n < 20; n++) {
    polite.near.write(question('/short'))
    expect(String((await once(polite.near, 'data'))[0])).toMatch(/short$/)
  }
  expect(polite.far.destroyed).toBe(false)
})
