// A scripted student of a class, who answers the decision cards of any mission through the page's own controller, at a
// human pace, and knows only what the server has sent. The caller provides the connection.

import { signal } from '@preact/signals'
import jsonPatch from 'fast-json-patch'
import { createDecisionCardController } from '#client/model/student/card-controller.ts'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import type { SeatState } from '#client/model/student/student-round.ts'
import type { CancelTimer, Clock } from '#server/infra/clock.ts'
import type { SentAction } from '#shared/seat/action.ts'
import { draw } from '#shared/sim/engine/random.ts'
import { missions } from '#shared/missions/index.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import type { ReceivedMessage } from './classroom.ts'
import { LOOK_INTERVAL_MS, pathTo, THINK_MS } from '../../shared/missions/card-students.ts'
import type { Strategy } from '../../shared/missions/card-students.ts'

interface CardStudentOptions {
  /** Seeds the student's random choices. */
  name: string
  clock: Clock
  strategy: Strategy
  /** The range of the time for one card. Default: `THINK_MS`. */
  thinkMs?: readonly [min: number, max: number]
  /** Numbers a request and sends it. */
  send(type: 'act' | 'play', body: { action?: SentAction }): void
}

export class CardStudent {
  /** Stops playing. */
  readonly stop: CancelTimer
  readonly #options: CardStudentOptions
  readonly #cards = createDecisionCardController({
    now: () => this.#options.clock.now(),
    actions: {
      perform: (_id, action) => this.#options.send('act', { action }),
      queuedActions: () => [],
      queued: signal(new Set()),
    },
    onActivity: () => this.#options.send('play', {}),
  })
  #drawCount = 0
  /** Null between rounds. */
  #seat: SeatState | null = null
  /** Whether the node is crashed or paused. */
  #isDown = false
  /** Whether nothing awaited the student at the last look, and nothing has arrived since. */
  #isQuiet = false
  /** The key of the card that the student is thinking about. */
  #cardKey: string | null = null
  #busyUntilMs = 0

  constructor(options: CardStudentOptions) {
    this.#options = options
    this.stop = options.clock.every(LOOK_INTERVAL_MS, () => this.#look())
  }

  /** Takes the next message from the server. */
  receive({ type, body }: ReceivedMessage): void {
    if (type === 'crashed') this.#isDown = true
    else if (type === 'frozen') this.#isDown = body.frozen
    else if (type === 'recordings') this.#seat = null
    else if (type === 'self') {
      const { round, mission, level, stage, self } = structuredClone(body)
      this.#seat = { round, mission: missions[mission] ?? fail(`there is no mission ${mission}`), level, stage, self }
      this.#isDown = body.frozen || body.crashed !== null
      this.#isQuiet = false
    } else if (type === 'step' && this.#seat !== null) {
      jsonPatch.applyPatch(this.#seat.self, body.patch)
      this.#isDown = this.#isQuiet = false
    }
  }

  #draw(count: number): number {
    return draw(1, this.#options.name, this.#drawCount++, 0) % count
  }

  #look(): void {
    const seat = this.#seat
    const { clock, thinkMs: [thinkMsMin, thinkMsMax] = THINK_MS } = this.#options
    if (seat === null || this.#isDown || this.#isQuiet) return
    if (clock.now() < this.#busyUntilMs) return
    const { boardSituation: situation, options, isQuiet } = this.#cards.update(seat)
    const warned = options.find(({ state }) => state === 'warned')
    this.#isQuiet = isQuiet
    if (warned !== undefined) this.#cards.press(warned.id)
    else if (isQuiet || situation === null) this.#cardKey = null
    else if (situation.key === this.#cardKey) this.#answer(seat, situation)
    else {
      this.#cardKey = situation.key
      this.#busyUntilMs = clock.now() + thinkMsMin + this.#draw(thinkMsMax - thinkMsMin)
    }
  }

  #answer(seat: SeatState, situation: Situation): void {
    const { strategy, clock } = this.#options
    const answer = strategy({ ...seat, situation, atMs: seat.self.clockMs, draw: count => this.#draw(count) })
    this.#cardKey = null
    this.#busyUntilMs = clock.now() + CONFIRM_MS_MIN
    if (answer === null) return this.#cards.showNext()
    for (const id of pathTo(situation.options, answer)) this.#cards.press(id)
    // The card asks for the fields that its option leaves open.
    if (this.#cards.update(seat).prompt !== null) this.#cards.act(answer)
  }
}
