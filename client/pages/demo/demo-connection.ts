import { batch, signal } from '@preact/signals'
import { SimClock } from '#shared/classroom/sim-clock.ts'
import type {
  DemoKeys,
  MessageFromDemo,
  MessageFromView,
  MessageToDemo,
  Moment,
  TourStatus,
  VisitorInputs,
} from '#shared/wire/demo.ts'
import { startWorker } from '../../workers/start-worker.ts'
import { texts } from '#text/demo'

/** Runs the demo class in a Web Worker, and relays to it what the frames of the views would send to a server. */
export class DemoConnection {
  /** Null while the class is starting. Every new class has new keys. */
  readonly keys = signal<DemoKeys | null>(null)
  /** The status after the latest jump. Null while the class is starting. */
  readonly status = signal<TourStatus | null>(null)
  readonly isJumping = signal(false)
  /** The page of this site that a view has last linked to. */
  readonly linkedUrl = signal<URL | null>(null)
  /** Runs while the class's time does. The countdowns of the views follow it. */
  readonly #clock = new SimClock(0, 1)
  #worker = this.#start('healthy', {})

  constructor() {
    globalThis.classClock = { now: () => this.#clock.simTimeAt(performance.now()) }
    addEventListener('message', ({ origin, data, ports }: MessageEvent<MessageFromView>) => {
      if (origin !== location.origin || ports.length === 0) return
      if (data.kind === 'navigate') this.linkedUrl.value = new URL(data.url)
      else this.post(data, [...ports])
    })
  }

  /** Opens a new class at a moment, because a class cannot go back. The visitor's earlier inputs are repeated. */
  restartAt(moment: Moment): void {
    void this.#worker.then(worker => worker.terminate())
    this.#worker = this.#start(moment, this.status.value?.inputs ?? {})
    batch(() => (this.keys.value = this.status.value = this.linkedUrl.value = null))
  }

  post(message: MessageToDemo, ports: MessagePort[] = []): void {
    void this.#worker.then(worker => worker.postMessage(message, ports))
  }

  #start(moment: Moment, inputs: VisitorInputs): Promise<Worker> {
    const starting = startWorker('tour').then(worker => {
      worker.addEventListener('message', ({ data }: MessageEvent<MessageFromDemo>) => {
        if (starting !== this.#worker) return
        if (data.kind === 'opened') this.keys.value = data.keys
        else batch(() => this.#receiveStatus(data.status))
      })
      worker.postMessage({ kind: 'open', title: texts.title, moment, inputs } satisfies MessageToDemo)
      return worker
    })
    return starting
  }

  #receiveStatus(status: TourStatus): void {
    if (status.time === 'running') this.#clock.run(performance.now())
    else this.#clock.pause(performance.now())
    this.isJumping.value = status.time === 'jumping'
    if (status.time !== 'jumping') this.status.value = status
  }
}
