import type { PortMessageToClient, PortMessageToServer } from '#shared/wire/demo.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import type { Dial } from './join-room.ts'

/** Creates a function that joins a class in a Web Worker. `join` sends the request, and returns its port. */
export const createPortDialer =
  (join: (options: JoinOptions) => MessagePort | Promise<MessagePort>): Dial =>
  async (_code, options, events) => {
    const port = await join(options)
    port.onmessage = ({ data }: MessageEvent<PortMessageToClient>) => {
      if (data.kind === 'message') events.message(data.type, data.body)
      else if (data.kind === 'lobby') events.lobby(data.state)
      else events.closed(data.code, '')
    }
    return {
      send: (type, body) => port.postMessage({ type, body } satisfies PortMessageToServer),
      close: () => port.close(),
    }
  }
