// A class that is as messy as real ones: the students are slow and wrong on a fifth of their cards, one does nothing,
// and the instructor's faults overlap each other and the planned ones. It plays any mission on real connections, and
// only while the test advances its clock.

import { TokenBucket } from '#server/infra/rate-limiter.ts'
import { ALL_LINKS } from '#shared/faults/common.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { answerCorrectly, judgeOption } from '../../shared/missions/card-students.ts'
import type { Strategy } from '../../shared/missions/card-students.ts'
import { CardStudent } from './card-student.ts'
import { joinAt, until } from './classroom.ts'
import type { ReceivedMessage, TestPage } from './classroom.ts'
import type { TestClock } from './clock.ts'

const WRONG_PERCENT = 20
/** The range of the time for one card. */
export const SLOW_THINK_MS = [4_000, 9_000] as const
/** Half of the server's limit on a student's messages, which keeps real time however fast the test's clock runs. */
const MESSAGE_RATE = [30, 10] as const

export const IDLE_STUDENT = 'Idle student'

const DELAY = { ...ALL_LINKS, extraMs: 2_500, spreadMs: 1_000, share: 100, shape: 'log-normal', correlation: 0 }

/** All three faults are active from 0:40 to 0:55. */
const OVERLAPPING_FAULTS = [
  { atMs: 15_000, durationMs: 50_000, type: 'loss', params: { ...ALL_LINKS, share: 15 } },
  { atMs: 30_000, durationMs: 45_000, type: 'latency', params: DELAY },
  { atMs: 40_000, durationMs: 15_000, type: 'crash', params: { nodes: ['any'] } },
]

/** On a fifth of the cards, chooses an answer that `judge` calls a mistake, if the card has one. */
export const answerMessily: Strategy = turn => {
  if (turn.draw(100) >= WRONG_PERCENT) return answerCorrectly(turn)
  const wrong = turn.situation.options
    .flatMap(option => judgeOption(turn, option))
    .filter(({ mistake }) => mistake !== null)
  return wrong[turn.draw(Math.max(1, wrong.length))]?.answer ?? answerCorrectly(turn)
}

/** Lets a scripted student play on a connection until it closes. Each request takes no time on the clock. */
export async function playOn(page: TestPage, name: string, clock: TestClock): Promise<void> {
  let { nextSeq } = await page.first('welcome')
  const awaitingReply = new Map<number, () => void>()
  const allowance = new TokenBucket(...MESSAGE_RATE, performance.now())
  const student = new CardStudent({
    name,
    clock,
    strategy: answerMessily,
    thinkMs: SLOW_THINK_MS,
    send(type, body) {
      const seq = nextSeq++
      clock.waitFor(new Promise<void>(resolve => void awaitingReply.set(seq, resolve)))
      clock.waitFor(until('the rate limit', () => allowance.take(performance.now())))
      page.room.send(type, { ...body, seq })
    },
  })
  for (const message of page.received) student.receive(message)
  page.room.onMessage('*', (type, body) => {
    const message = { type, body } as ReceivedMessage
    if (message.type === 'ack' || message.type === 'nack') awaitingReply.get(message.body.seq ?? 0)?.()
    student.receive(message)
  })
  page.room.onLeave(() => {
    student.stop()
    for (const resolve of awaitingReply.values()) resolve()
  })
}

export interface MessyClass {
  /** An instructor's connection on a device of its own, so that an instructor view can be open too. */
  readonly instructor: TestPage
  /** The students' connections, by name. */
  readonly students: ReadonlyMap<string, TestPage>
  /** Adds the overlapping faults to every cluster. Call it at the start of a round. */
  addFaults(): void
  /** Connects everybody to their seats again, after a restart of the server. */
  rejoin(): Promise<MessyClass>
}

/**
 * Lets students join a class on a server that runs on `clock`. `who` is their number, or their names with the tokens of
 * any personal links. The last is idle, and the others play every round until the server stops.
 */
export function joinMessyClass(
  url: string,
  { code, secret }: CreatedClass,
  clock: TestClock,
  who: number | readonly { name: string; token?: string | undefined }[],
): Promise<MessyClass> {
  const tokens = new Map<string, string | undefined>(
    typeof who === 'number'
      ? Array.from({ length: who }, (_, index) => [
          index === who - 1 ? IDLE_STUDENT : `Student ${index + 1}`,
          undefined,
        ])
      : who.map(({ name, token }) => [name, token]),
  )
  const names = [...tokens.keys()]

  async function join(): Promise<MessyClass> {
    const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'scripted' })
    const students = new Map<string, TestPage>()
    for (const name of names) {
      const token = tokens.get(name)
      const page = await joinAt(url, code, { role: 'student', name, ...(token !== undefined && { token }) })
      tokens.set(name, (await page.first('welcome')).token)
      students.set(name, page)
      if (name !== names.at(-1)) await playOn(page, name, clock)
    }
    function addFaults(): void {
      for (const { atMs, ...fault } of OVERLAPPING_FAULTS)
        clock.after(atMs / instructor.lobby.speed, () =>
          clock.waitFor(instructor.command({ kind: 'fault', cluster: null, seed: 1, ...fault })),
        )
    }
    return { instructor, students, addFaults, rejoin: join }
  }
  return join()
}
