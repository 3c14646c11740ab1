// Scripted students on real connections. Each answers the decision cards of any mission through the page's own
// controller, at a human pace, and knows only what the server has sent it. Hundreds can run in one process.

import { randomInt } from 'node:crypto'
import { signal } from '@preact/signals'
import jsonPatch from 'fast-json-patch'
import { createDecisionCardController } from '#client/model/student/card-controller.ts'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import type { SeatState } from '#client/model/student/student-types.ts'
import { missions } from '#shared/missions/index.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import { until } from './classroom.ts'
import { answerCorrectly, LOOK_INTERVAL_MS, pathTo, THINK_MS } from '../../shared/missions/card-students.ts'
import type { Strategy } from '../../shared/missions/card-students.ts'
import { decodeFrame, deferRead, LoadClient, PING_EVERY_MS } from '../../bench/delay/load-client.ts'
import type { Frame, ServerMessage } from '../../bench/delay/load-client.ts'

interface CardStudentOptions {
  /** Default: `answerCorrectly`. */
  strategy?: Strategy
  onMessage?(message: ServerMessage, frame: Frame): void
}

export class CardStudent {
  token = ''
  /** The recording of the student's cluster, once the round is over. */
  recording: MessagesToClient['recordings']['recordings'][number] | undefined
  readonly #options: CardStudentOptions
  readonly #cards = createDecisionCardController({
    now: () => performance.now(),
    actions: {
      perform: (_id, action) => this.#page?.send('act', { seq: this.#page.nextSeq(), action }),
      queuedActions: () => [],
      queued: signal(new Set()),
    },
    onActivity: () => this.#page?.send('play', { seq: this.#page.nextSeq() }),
  })
  #page: LoadClient | null = null
  #timers: NodeJS.Timeout[] = []
  #seat: SeatState | null = null
  /** Whether the node is crashed or paused. */
  #isDown = false
  /** Whether nothing awaited the student at the last look, and nothing has arrived since. */
  #isQuiet = false
  /** The key of the card that the student is thinking about. */
  #cardKey: string | null = null
  #busyUntilMs = 0

  private constructor(options: CardStudentOptions) {
    this.#options = options
  }

  /** Joins a class, and plays each of its rounds until `leave`. Rejects if the server refuses the student. */
  static async join(url: string, code: string, name: string, options: CardStudentOptions = {}): Promise<CardStudent> {
    const student = new CardStudent(options)
    const read = (frame: Frame): void => student.#read(frame)
    const page = await LoadClient.join(url, code, { role: 'student', name }, frame => deferRead(frame, read))
    student.#page = page
    student.#timers = [
      setInterval(() => student.#look(), LOOK_INTERVAL_MS).unref(),
      setInterval(() => page.send('ping', { n: 1 }), PING_EVERY_MS).unref(),
    ]
    await until('a welcome', () => student.token !== '' || !page.open)
    return page.open ? student : fail(`${name} was refused`)
  }

  get isConnected(): boolean {
    return this.#page?.open === true
  }

  leave(): void {
    for (const timer of this.#timers) clearInterval(timer)
    this.#page?.leave()
  }

  #read(frame: Frame): void {
    const message = decodeFrame(frame)
    const { type, body } = message
    if (type === 'welcome') this.token = body.token
    else if (type === 'crashed') this.#isDown = true
    else if (type === 'frozen') this.#isDown = body.frozen
    else if (type === 'recordings') [this.recording] = body.recordings
    else if (type === 'self') {
      const { round, mission, level, stage, self } = body
      this.#seat = { round, mission: missions[mission] ?? fail(`there is no mission ${mission}`), level, stage, self }
      this.#isDown = body.frozen || body.crashed !== null
      this.#isQuiet = false
      this.recording = undefined
    } else if (type === 'step' && this.#seat !== null) {
      jsonPatch.applyPatch(this.#seat.self, body.patch)
      this.#isDown = this.#isQuiet = false
    }
    this.#options.onMessage?.(message, frame)
  }

  #look(): void {
    const seat = this.#seat
    if (seat === null || this.recording !== undefined || this.#isDown || this.#isQuiet) return
    if (performance.now() < this.#busyUntilMs) return
    const { boardSituation: situation, options, isQuiet } = this.#cards.update(seat)
    const warned = options.find(({ state }) => state === 'warned')
    this.#isQuiet = isQuiet
    if (warned !== undefined) this.#cards.press(warned.id)
    else if (isQuiet || situation === null) this.#cardKey = null
    else if (situation.key === this.#cardKey) this.#answer(seat, situation)
    else {
      this.#cardKey = situation.key
      this.#busyUntilMs = performance.now() + randomInt(...THINK_MS)
    }
  }

  #answer(seat: SeatState, situation: Situation): void {
    const { strategy = answerCorrectly } = this.#options
    const answer = strategy({ ...seat, situation, atMs: seat.self.clockMs, draw: count => randomInt(count) })
    this.#cardKey = null
    this.#busyUntilMs = performance.now() + CONFIRM_MS_MIN
    if (answer === null) return this.#cards.showNext()
    for (const id of pathTo(situation.options, answer)) this.#cards.press(id)
    // The card asks for the fields that its option leaves open.
    if (this.#cards.update(seat).prompt !== null) this.#cards.act(answer)
  }
}
