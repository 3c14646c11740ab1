// Checks on raw WebSocket frames that a student of `truetime` cannot work out true time. Two rounds have true times
// that differ by two seconds. In one the polls are slow on their way to the time masters, and in the other on their way
// back.

import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { unpackFacts } from '#shared/recording/packed-facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlannedFault } from '#shared/sim/model/plan.ts'
import { createTestClass, expectOk } from '../harness/classroom.ts'
import { framesOf, framesToText, startRecordingFrames, stopRecordingFrames } from '../harness/frames.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'
import { testPlanOf } from '../../shared/missions/test-plans.ts'
import { withPlan } from '../../shared/missions/test-rounds.ts'

const SEED = 0x5eed_5eed
const EARLY_MS = -1_234
const DIFFERENCE_MS = 2_000
const LATE_MS = EARLY_MS + DIFFERENCE_MS
const OWNERS = ['A', 'B', 'C']
const MASTERS = ['D', 'E']

const delay = (from: string[], to: string[]): PlannedFault => ({
  do: 'fault',
  atMs: 0,
  type: 'latency',
  params: { from, to, extraMs: DIFFERENCE_MS, spreadMs: 0, share: 100, shape: 'uniform', correlation: 0 },
  durationMs: null,
})

/** Returns the mission with a fixed true time and one more fault in its plan. A student's node runs every rule. */
function withTrueTime(id: string, offsetMs: number, fault: PlannedFault): Mission {
  const mission = missions['truetime']!
  return {
    ...withPlan(mission, [fault, ...testPlanOf(mission)]),
    id,
    protocol: { ...mission.protocol, levels: { ...mission.protocol.levels, L2: mission.protocol.levels.L3 } },
    setup: { ...mission.setup, drawClockOffsets: () => [0, 0, 0, offsetMs, offsetMs] },
  }
}

const registry = missions as { [id: string]: Mission }
let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer({ newSeed: () => SEED })
})
beforeAll(() => {
  startRecordingFrames()
})
afterAll(() => {
  stopRecordingFrames()
  delete registry['planted']
})

/** Plays until A has synchronised its clock and committed two writes. Returns the frames of A and of the instructor. */
async function playRound(offsetMs: number, fault: PlannedFault) {
  registry['planted'] = withTrueTime('planted', offsetMs, fault)
  const { instructor, students } = await createTestClass(server.url, 1)
  const student = students[0]!
  const setUp = { missionId: 'planted', level: 'L2', clusterSize: OWNERS.length } as const
  await expectOk(instructor.command({ kind: 'set-up', ...setUp }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await expectOk(instructor.command({ kind: 'pause' }))
  const replyCount = (): number =>
    student
      .all('step')
      .flatMap(({ visibleFacts }) => visibleFacts)
      .filter(fact => fact.kind === 'delivered' && fact.body.kind === 'time-reply').length
  const commitCount = (): number =>
    student
      .all('step')
      .flatMap(({ visibleFacts }) => visibleFacts)
      .filter(fact => fact.kind === 'replied' && fact.reply.kind === 'committed').length
  while (replyCount() < MASTERS.length || commitCount() < 2)
    await expectOk(instructor.command({ kind: 'step', cluster: null }))
  await server.clock.advanceUntil(
    'the instructor’s facts',
    () => unpackFacts(instructor.all('facts').flatMap(({ facts }) => facts)).length > 0,
  )
  const frames = [...framesOf(student.room.sessionId)]
  const instructorFrames = [...framesOf(instructor.room.sessionId)]
  await server.apply(instructor.command({ kind: 'end' }))
  return { frames, instructorFrames }
}

/**
 * Returns the snapshot and the steps of the student's node, up to its second commit. It omits the frames about the
 * class, and the bare clock reading after each of the instructor's single steps, which a running round does not send.
 */
function nodeFrames(frames: readonly Uint8Array[]): string[] {
  // In MessagePack, 0x90 is the empty array.
  const isAboutNode = (text: string): boolean => text.includes('tally') || /visibleFacts[^\x90]/.test(text)
  const texts = frames.map(frame => framesToText([frame])).filter(isAboutNode)
  const [, end = 0] = texts.flatMap((text, index) => (/replied.*committed/s.test(text) ? index + 1 : []))
  return texts.slice(0, end)
}

const containsNumber = (frames: readonly Uint8Array[], encoded: readonly number[]): boolean =>
  frames.some(frame => Buffer.from(frame).includes(Buffer.from(encoded)))

describe('what a student of truetime receives over the wire', () => {
  test('is identical for two true times within the student’s interval', async () => {
    const early = await playRound(EARLY_MS, delay(OWNERS, MASTERS))
    const late = await playRound(LATE_MS, delay(MASTERS, OWNERS))
    expect(nodeFrames(early.frames).join()).toMatch(/earliestMs.*tally.*time-reply/s)
    expect(nodeFrames(late.frames)).toEqual(nodeFrames(early.frames))

    // The comparison can fail: with the same delays, the later true time shows in the replies.
    const sameDelays = await playRound(LATE_MS, delay(OWNERS, MASTERS))
    expect(nodeFrames(sameDelays.frames)).not.toEqual(nodeFrames(early.frames))
  })

  test('contains neither the seed, nor a clock’s offset or drift', async () => {
    const { frames, instructorFrames } = await playRound(EARLY_MS, delay(OWNERS, MASTERS))
    const names = ['seed', 'clockOffsetsMs', 'offsetMs', 'driftPpm', 'msPerSecond']
    // The seed, `EARLY_MS` and A's drift of 90,000 ppm, as MessagePack encodes them.
    const numbers = [
      [0x5e, 0xed, 0x5e, 0xed],
      [0xd1, 0xfb, 0x2e],
      [0xce, 0x00, 0x01, 0x5f, 0x90],
    ]
    const secretsIn = (received: readonly Uint8Array[]) => [
      ...names.filter(name => framesToText(received).includes(name)),
      ...numbers.filter(encoded => containsNumber(received, encoded)),
    ]
    expect(secretsIn(frames)).toEqual([])
    expect(secretsIn(instructorFrames)).toEqual(expect.arrayContaining(['clockOffsetsMs', 'driftPpm', numbers[1]]))
  })
})
