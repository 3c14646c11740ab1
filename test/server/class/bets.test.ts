import { afterAll, beforeAll, expect, test } from 'vitest'
import { recordingEndMs, inputsOf } from '#shared/recording/format.ts'
import { QUIET_BEFORE_BET_MS } from '#shared/seat/bet.ts'
import type { PlacedBet } from '#shared/sim/model/inputs.ts'
import { createTestClass, expectOk, startRound, startTestServer, textOf, until } from '../harness/classroom.ts'
import type { TestServer, TestPage } from '../harness/classroom.ts'
import { stopRecordingFrames, framesOf, startRecordingFrames } from '../harness/frames.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'

let server: TestServer
beforeAll(startRecordingFrames)
beforeAll(async () => {
  server = await startTestServer({ store: memoryStore() })
})
afterAll(stopRecordingFrames)
afterAll(async () => {
  await server.stop()
})

const BET: PlacedBet = { bet: 'term', values: [0], answer: 1, agoMs: 0 }
const CLOSED_REPLY = { ok: false, reason: textOf({ code: 'question-closed' }) }

function bet(page: TestPage, seq: number, overrides: Partial<PlacedBet> = {}) {
  page.room.send('bet', { seq, ...BET, ...overrides })
  return page.answer(seq)
}

/** Starts a round with two students in one cluster and pauses it. */
async function pausedRound() {
  const { instructor, students } = await createTestClass(server.url, 2)
  const [ann, bob] = students as [TestPage, TestPage]
  await startRound(instructor, 3)
  await expectOk(instructor.command({ kind: 'pause' }))
  await until('the students to be told of the pause', () => students.every(page => page.lobby.paused))
  return { instructor, ann, bob }
}

/** Ends the round and reads its recording, checking that it replays. */
async function endAndReadRecording(instructor: TestPage) {
  await expectOk(instructor.command({ kind: 'end' }))
  const { recordings } = await instructor.first('recordings')
  const read = parseRecording((await httpRequest(server.url, `/api/recordings/${recordings[0]!.id}`)).text)
  if (!read.ok) throw new Error(read.error)
  expect(replay(read.recording, read.damage)).toMatchObject({ digestOk: true, closed: true, damage: null })
  return { bets: inputsOf(read.recording).filter(input => input.kind === 'bet'), endMs: recordingEndMs(read.recording) }
}

test('acknowledges a duplicate bet twice and records it once', async () => {
  const { instructor, ann } = await pausedRound()
  await Promise.all([bet(ann, 1), bet(ann, 1)])
  await until('both copies to be confirmed', () => ann.all('ack').length === 2)
  expect((await endAndReadRecording(instructor)).bets).toMatchObject([BET])
})

test("refuses an unknown bet or answer, an instructor's bet and a bet after the round", async () => {
  const { instructor, ann, bob } = await pausedRound()
  expect(await bet(ann, 1, { bet: 'unknown' })).toEqual(CLOSED_REPLY)
  expect(await bet(ann, 2, { bet: 'constructor' })).toEqual(CLOSED_REPLY)
  expect(await bet(ann, 3, { answer: 2 })).toEqual(CLOSED_REPLY)
  expect(await bet(instructor, 99)).toEqual({ ok: false, reason: textOf({ code: 'only-students-answer' }) })
  // Refused bets do not count towards the limit.
  expect(await bet(ann, 4)).toEqual({ ok: true })
  expect((await endAndReadRecording(instructor)).bets).toMatchObject([BET])
  expect(await bet(bob, 1)).toEqual({ ok: false, reason: textOf({ code: 'no-round' }) })
})

test('limits a seat to as many bets as could have been offered, without affecting other seats', async () => {
  const { instructor, ann, bob } = await pausedRound()
  // Stay within the rate limit of 20 messages a second.
  const answers = await Promise.all(Array.from({ length: 15 }, (_, n) => bet(ann, n + 1)))
  expect(await bet(bob, 1)).toEqual({ ok: true })
  const { bets, endMs } = await endAndReadRecording(instructor)
  const allowed = 1 + Math.floor(endMs / QUIET_BEFORE_BET_MS)
  expect(answers.filter(({ ok }) => ok)).toHaveLength(allowed)
  expect(answers.at(-1)).toEqual(CLOSED_REPLY)
  expect(bets).toHaveLength(allowed + 1)
})

test('sends nothing about a bet to other students', async () => {
  const { ann, bob } = await pausedRound()
  /** Counts Bob's frames after a ping round trip, which flushes everything sent before it. */
  const framesAtPong = async (n: number): Promise<number> => {
    bob.room.send('ping', { n })
    await bob.first('pong', pong => pong.n === n)
    return framesOf(bob.room.sessionId).length
  }
  const before = await framesAtPong(1)
  expect(await bet(ann, 1)).toEqual({ ok: true })
  expect(await framesAtPong(2)).toBe(before + 1)
})
