import { signal } from '@preact/signals'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { BOTS_CODE, BOTS_KEY } from '#shared/wire/bots.ts'
import type { BotRunStatus, MessageToBots } from '#shared/wire/bots.ts'
import { texts } from '#text/bots'
import { createPortDialer } from '../../room/port-dialer.ts'
import { startWorker } from '../../workers/start-worker.ts'
import { InstructorSession } from '../instructor/state/session.ts'

/** Runs a cluster of bots in a Web Worker. The caller must call `close`. */
export class BotsConnection {
  /** Null until the first run has started. */
  readonly status = signal<BotRunStatus | null>(null)
  readonly #worker = startWorker('bots').then(worker => {
    worker.addEventListener('message', ({ data }: MessageEvent<BotRunStatus>) => (this.status.value = data))
    return worker
  })
  /** Follows every run. */
  readonly session = new InstructorSession(
    BOTS_CODE,
    BOTS_KEY,
    createPortDialer(options => this.#request({ kind: 'join', options })),
  )

  /** Replaces the run with one of a valid set-up. If only the belief differs, the faults so far are repeated. */
  start(setup: BotSetup): void {
    const message: MessageToBots = { kind: 'start', setup, clusterName: texts.clusterName }
    void this.#worker.then(worker => worker.postMessage(message))
  }

  /** Ends the run unless it is over, and resolves to the text of its recording. */
  async end(): Promise<string> {
    const port = await this.#request({ kind: 'end' })
    return new Promise(resolve => {
      port.onmessage = ({ data }: MessageEvent<string>) => {
        port.close()
        resolve(data)
      }
    })
  }

  close(): void {
    this.session.close()
    void this.#worker.then(worker => worker.terminate())
  }

  /** Sends a message once the worker has loaded, and returns the port for its replies. */
  async #request(message: MessageToBots): Promise<MessagePort> {
    const { port1, port2 } = new MessageChannel()
    const worker = await this.#worker
    worker.postMessage(message, [port2])
    return port1
  }
}
