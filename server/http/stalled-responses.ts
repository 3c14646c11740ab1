import type { Socket } from 'node:net'
import type { RequestHandler } from 'express'

/** Whoever reads nothing of an answer for so long is cut off, in ms. */
const STALLED_MS_MAX = 20_000
/**
 * Questions on one line that are being answered. No browser asks again before it has its answer; one may be a moment
 * ahead of us.
 */
const AT_ONCE_MAX = 2

/** Bounds what a line of HTTP can hold up: each answer that nobody reads waits in the server's memory. */
export function patience(stalledMs = STALLED_MS_MAX): RequestHandler {
  const answering = new WeakMap<Socket, number>()
  return (request, response, next) => {
    const { socket } = request
    const before = answering.get(socket) ?? 0
    if (before >= AT_ONCE_MAX) return void socket.destroy()
    answering.set(socket, before + 1)
    response.once('close', () => {
      answering.set(socket, (answering.get(socket) ?? 1) - 1)
    })
    // What is not only read may take its time: a class is deleted in small steps.
    if (request.method === 'GET') response.setTimeout(stalledMs)
    next()
  }
}
