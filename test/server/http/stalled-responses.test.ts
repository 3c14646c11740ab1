import { EventEmitter } from 'node:events'
import type { Request, Response } from 'express'
import { describe, expect, test, vi } from 'vitest'
import { closeStalledConnections } from '#server/http/app.ts'
import { partial } from '../../helpers/partial.ts'

function openConnection() {
  const middleware = closeStalledConnections(5)
  const socket = { destroy: vi.fn() }
  function send(method: string) {
    const response = Object.assign(new EventEmitter(), { setTimeout: vi.fn() })
    void middleware(partial<Request>({ socket, method }), partial<Response>(response), () => {})
    return response
  }
  return { socket, send }
}

describe('a connection', () => {
  test('is closed at its third request in progress', () => {
    const { socket, send } = openConnection()
    send('GET').emit('close')
    for (const method of ['GET', 'PUT']) send(method)
    expect(socket.destroy).not.toHaveBeenCalled()
    send('GET')
    expect(socket.destroy).toHaveBeenCalledOnce()
  })

  test('has a timeout for a download, but not for a slow deletion', () => {
    const { send } = openConnection()
    expect(['GET', 'DELETE'].map(method => send(method).setTimeout.mock.calls)).toEqual([[[5]], []])
  })
})
