import { once } from 'node:events'
import { createServer } from 'node:http'
import type { Server } from 'node:http'
import { connect } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'
import express from 'express'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { closeStalledConnections } from '#server/http/app.ts'

/** More than the socket buffers at both ends can hold. */
const LONG_BYTES = 32 * 2 ** 20
const STALLED_MS = 1_000
const rawGet = (path: string): string => `GET ${path} HTTP/1.1\r\nHost: here\r\n\r\n`

let server: Server
const sockets: Socket[] = []
beforeEach(async () => {
  const router = express()
  router.use(
    '/patient',
    closeStalledConnections(3_600_000),
    (_request, response) => void response.send(Buffer.alloc(LONG_BYTES)),
  )
  router.use(closeStalledConnections(STALLED_MS))
  router.get('/long', (_request, response) => {
    response.send(Buffer.alloc(LONG_BYTES))
  })
  router.get('/short', (_request, response) => {
    response.send('short')
  })
  server = createServer(router).listen(0, '127.0.0.1')
  await once(server, 'listening')
})
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy()
  server.closeAllConnections()
  server.close()
})

/** Opens a connection and returns both of its ends. */
async function openConnection(): Promise<{ clientSocket: Socket; serverSocket: Socket }> {
  const accepted = once(server, 'connection')
  const clientSocket = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => {})
  sockets.push(clientSocket)
  return { clientSocket, serverSocket: (await accepted)[0] as Socket }
}

test('closes a connection that reads nothing, but not one that reads slowly', async () => {
  const [stalled, slow] = [await openConnection(), await openConnection()]
  stalled.clientSocket.pause().write(rawGet('/long'))
  let read = 0
  slow.clientSocket
    .on('data', (part: Buffer) => {
      read += part.length
      slow.clientSocket.pause()
      setTimeout(() => slow.clientSocket.resume(), 5)
    })
    .write(rawGet('/long'))
  await once(stalled.serverSocket, 'close')
  await expect.poll(() => read).toBeGreaterThanOrEqual(LONG_BYTES)
})

test('closes a connection that pipelines requests, but not one that sends them sequentially', async () => {
  const [pipelining, sequential] = [await openConnection(), await openConnection()]
  pipelining.clientSocket.pause().write(rawGet('/patient').repeat(5))
  await once(pipelining.serverSocket, 'close')
  for (let n = 0; n < 20; n++) {
    sequential.clientSocket.write(rawGet('/short'))
    expect(String((await once(sequential.clientSocket, 'data'))[0])).toMatch(/short$/)
  }
  expect(sequential.serverSocket.destroyed).toBe(false)
})
