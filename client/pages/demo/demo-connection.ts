import { signal } from '@preact/signals'
import { MOMENTS } from '#shared/wire/demo.ts'
import type {
  DemoKeys,
  MessageFromDemo,
  MessageFromView,
  MessageToDemo,
  Moment,
  TourStatus,
} from '#shared/wire/demo.ts'
import { startWorker } from '../../workers/start-worker.ts'
import { texts } from '#text/demo'

/** Runs the demo class in a Web Worker, and relays to it what the frames of the views would send to a server. */
export class DemoConnection {
  /** Null while the class is starting. Every new class has new keys. */
  readonly keys = signal<DemoKeys | null>(null)
  readonly status = signal<TourStatus | null>(null)
  /** The moment that the class is at or on its way to. */
  readonly moment = signal<Moment>('lobby')
  /** The page of this site that a view has last linked to. */
  readonly linkedUrl = signal<URL | null>(null)
  #worker = this.#start()
  #isVisitorPlaying = true

  constructor() {
    addEventListener('message', ({ origin, data, ports }: MessageEvent<MessageFromView>) => {
      if (origin !== location.origin || ports.length === 0) return
      if (data.kind === 'navigate') this.linkedUrl.value = new URL(data.url)
      else this.#post(data, [...ports])
    })
  }

  /** Whether the class has yet to arrive at `moment`. */
  get isBusy(): boolean {
    const status = this.status.value
    return status === null || status.isJumping || (status.isOnScript && status.moment !== this.moment.value)
  }

  /** Jumps to a moment. A class cannot go back or return to the script, so in those cases a new one takes its place. */
  goTo(moment: Moment): void {
    const isAhead = MOMENTS.indexOf(moment) > MOMENTS.indexOf(this.moment.value)
    if (!isAhead || this.status.value?.isOnScript === false) {
      void this.#worker.then(worker => worker.terminate())
      this.keys.value = this.status.value = null
      this.#worker = this.#start()
      this.setVisitorPlaying(this.#isVisitorPlaying)
    }
    this.moment.value = moment
    this.#post({ kind: 'go', to: moment })
  }

  continueStory(): void {
    this.#post({ kind: 'continue-story' })
  }

  setVisitorPlaying(on: boolean): void {
    this.#isVisitorPlaying = on
    this.#post({ kind: 'visitor-plays', on })
  }

  #post(message: MessageToDemo, ports: MessagePort[] = []): void {
    void this.#worker.then(worker => worker.postMessage(message, ports))
  }

  #start(): Promise<Worker> {
    const starting = startWorker().then(worker => {
      worker.addEventListener('message', ({ data }: MessageEvent<MessageFromDemo>) => {
        if (starting !== this.#worker) return
        if (data.kind === 'opened') this.keys.value = data.keys
        else this.#receiveStatus(data.status)
      })
      worker.postMessage({ kind: 'open', title: texts.title } satisfies MessageToDemo)
      return worker
    })
    return starting
  }

  #receiveStatus(status: TourStatus): void {
    this.status.value = status
    // The class also reaches moments by itself.
    if (MOMENTS.indexOf(status.moment) > MOMENTS.indexOf(this.moment.value)) this.moment.value = status.moment
  }
}
