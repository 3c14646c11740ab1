import { afterAll, beforeAll, expect, test } from 'vitest'
import { endOf, inputsOf } from '#shared/recording/format.ts'
import { readRecording, replay } from '#shared/recording/replay.ts'
import { QUIET_MS } from '#shared/seat/bet.ts'
import type { PlacedBet } from '#shared/sim/model/inputs.ts'
import { classOf, done, serve, startRound, until } from '../harness/classroom.ts'
import type { Served, TestPage } from '../harness/classroom.ts'
import { dropFrames, framesOf, keepFrames } from '../harness/frames.ts'
import { ask } from '../harness/shared-class.ts'
import { memoryStore } from '../store/memory.ts'

let served: Served
beforeAll(keepFrames)
beforeAll(async () => {
  served = await serve({ store: memoryStore() })
})
afterAll(dropFrames)
afterAll(async () => {
  await served.stop()
})

const PLACED: PlacedBet = { bet: 'term', values: [0], answer: 1, agoMs: 0 }
const CLOSED = { ok: false, reason: 'This question is closed.' }

function bet(page: TestPage, seq: number, changed: Partial<PlacedBet> = {}) {
  page.room.send('bet', { seq, ...PLACED, ...changed })
  return page.answer(seq)
}

/** Two students in one cluster, whose time stands still. */
async function pausedRound() {
  const { host, students } = await classOf(served.url, 2)
  const [ann, bob] = students as [TestPage, TestPage]
  await startRound(host, 3)
  await done(host.command({ kind: 'pause' }))
  await until('the students to be told of the pause', () => students.every(page => page.lobby.paused))
  return { host, ann, bob }
}

/** Ends the round, and reads its recording, which must still replay. */
async function recorded(host: TestPage) {
  await done(host.command({ kind: 'end' }))
  const { recordings } = await host.first('recordings')
  const read = readRecording((await ask(served.url, `/api/recordings/${recordings[0]!.id}`)).text)
  if (!read.ok) throw new Error(read.error)
  expect(replay(read.recording, read.damage)).toMatchObject({ digestOk: true, closed: true, damage: null })
  return { bets: inputsOf(read.recording).filter(input => input.kind === 'bet'), endMs: endOf(read.recording) }
}

test('a bet that is sent twice is confirmed twice, and stands in the recording once', async () => {
  const { host, ann } = await pausedRound()
  await Promise.all([bet(ann, 1), bet(ann, 1)])
  await until('both copies to be confirmed', () => ann.all('ack').length === 2)
  expect((await recorded(host)).bets).toMatchObject([PLACED])
})

test("an unknown bet or answer, an instructor's bet and one after the round are refused", async () => {
  const { host, ann, bob } = await pausedRound()
  expect(await bet(ann, 1, { bet: 'unknown' })).toEqual(CLOSED)
  expect(await bet(ann, 2, { bet: 'constructor' })).toEqual(CLOSED)
  expect(await bet(ann, 3, { answer: 2 })).toEqual(CLOSED)
  expect(await bet(host, 99)).toEqual({ ok: false, reason: 'Only students answer.' })
  // What was refused has used nothing up.
  expect(await bet(ann, 4)).toEqual({ ok: true })
  expect((await recorded(host)).bets).toMatchObject([PLACED])
  expect(await bet(bob, 1)).toEqual({ ok: false, reason: 'No round is being played.' })
})

test('of a flood only so many bets count as could have been asked, and another seat can still bet', async () => {
  const { host, ann, bob } = await pausedRound()
  // A page may say twenty things a second.
  const answers = await Promise.all(Array.from({ length: 15 }, (_, n) => bet(ann, n + 1)))
  expect(await bet(bob, 1)).toEqual({ ok: true })
  const { bets, endMs } = await recorded(host)
  const allowed = 1 + Math.floor(endMs / QUIET_MS)
  expect(answers.filter(({ ok }) => ok)).toHaveLength(allowed)
  expect(answers.at(-1)).toEqual(CLOSED)
  expect(bets).toHaveLength(allowed + 1)
})

test('no other student is told of a bet', async () => {
  const { ann, bob } = await pausedRound()
  /** What was sent to Bob before a pong has arrived with it. */
  const framesAtPong = async (n: number): Promise<number> => {
    bob.room.send('ping', { n })
    await bob.first('pong', pong => pong.n === n)
    return framesOf(bob.room.sessionId).length
  }
  const before = await framesAtPong(1)
  expect(await bet(ann, 1)).toEqual({ ok: true })
  expect(await framesAtPong(2)).toBe(before + 1)
})
