// Runs a cluster of bots in its Web Worker, in real time, and handles the messages of its page.

import { nextTurn } from '#platform'
import type { MessageToBots } from '#shared/wire/bots.ts'
import { systemClock } from '../infra/clock.ts'
import { BotHost } from './bot-host.ts'

// Browsers lack this function of Node, with which a round defers its work.
Object.assign(globalThis, { setImmediate: (callback: () => void) => void nextTurn().then(callback) })

const host = new BotHost(systemClock, status => postMessage(status))

export async function receive({ data, ports: [port] }: MessageEvent<MessageToBots>): Promise<void> {
  switch (data.kind) {
    case 'start':
      return host.start(data.setup, data.clusterName)
    case 'join':
      return port && host.join(data.options, port)
    case 'end':
      return port?.postMessage(await host.end())
  }
}
