import { onTestFinished, vi } from 'vitest'
import * as connection from '#client/room/connection.ts'
import type { Dial, RoomSocket, RoomSocketEvents } from '#client/room/join-room.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'

/** An in-memory room that records joins and messages, and lets the test emit events. */
export class FakeRoom {
  readonly sent: { type: string; message: unknown }[] = []
  readonly joins: JoinOptions[] = []
  events: RoomSocketEvents | null = null
  closedByPage = 0
  /** Errors for the next joins. Joins succeed when it is empty. */
  readonly refusals: Error[] = []
  readonly dial: Dial = (_code, options, events) => {
    this.joins.push(options)
    const refusal = this.refusals.shift()
    if (refusal !== undefined) return Promise.reject(refusal)
    this.events = events
    const wire: RoomSocket = {
      send: (type, message) => {
        this.sent.push({ type, message })
      },
      close: () => {
        this.closedByPage++
      },
    }
    return Promise.resolve(wire)
  }
  sentOfType(type: string): unknown[] {
    return this.sent.filter(item => item.type === type).map(item => item.message)
  }
}

/** Returns a fake room that all connections of the current test join. */
export function stubRoom(): FakeRoom {
  const room = new FakeRoom()
  const connect = connection.connectToRoom
  const spy = vi.spyOn(connection, 'connectToRoom').mockImplementation((code, options, handlers) => {
    const link = connect(code, options, handlers, room.dial)
    onTestFinished(() => link.close())
    return link
  })
  onTestFinished(() => spy.mockRestore())
  return room
}
