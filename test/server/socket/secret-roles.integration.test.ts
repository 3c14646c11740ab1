// Plays two rounds of `byzantine` that differ only in the traitor, and compares what the loyal student at A receives.
// Both traitors tell A the truth and lie to the others, so that even their own messages to A are the same.

import { applyPatch } from 'fast-json-patch'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { planOf } from '#shared/missions/byzantine/lies.ts'
import { opposite, recipientsOf } from '#shared/missions/byzantine/state.ts'
import type { Self } from '#shared/missions/byzantine/state.ts'
import { orderToRelay } from '#shared/missions/byzantine/votes.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, factsOf } from '../harness/classroom.ts'
import { framesOf, framesToText, startRecordingFrames, stopRecordingFrames } from '../harness/frames.ts'
import { httpRequest } from '../harness/played-class.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

/** Too large for a small integer, so that its bytes cannot occur by chance. */
const SEED = 0x12_3456_789a_bcde
const byzantine = missions['byzantine']!
let traitor = ''

const withChosenTraitor: Mission = {
  ...byzantine,
  id: 'planted',
  setup: {
    ...byzantine.setup,
    secretRoles: { ...byzantine.setup.secretRoles!, assign: () => ({ [traitor]: 'traitor' }) },
  },
  protocol: {
    ...byzantine.protocol,
    rules: {
      ...byzantine.protocol.rules,
      betray: {
        ...byzantine.protocol.rules['betray']!,
        act(self) {
          const truth = orderToRelay(self as Self)!
          const lies = recipientsOf(self as Self).map(id => (id === 'A' ? truth : opposite(truth)))
          return [{ kind: 'betray', plan: planOf(lies) }]
        },
      },
    },
  },
}

const registry = missions as { [id: string]: Mission }
let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer({ newSeed: () => SEED })
})
beforeAll(() => {
  startRecordingFrames()
  registry['planted'] = withChosenTraitor
})
afterAll(() => {
  delete registry['planted']
  stopRecordingFrames()
})

/** Plays until A's army asks for a decision, by when all relays have arrived. Live results are switched on. */
async function playWithTraitor(node: string) {
  traitor = node
  const { opened, instructor, students } = await createTestClass(server.url, 1)
  const student = students[0]!
  await expectOk(instructor.command({ kind: 'set-up', missionId: 'planted', level: 'L2', clusterSize: 5 }))
  await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
  await expectOk(instructor.command({ kind: 'scores', live: true }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: false }))
  await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
  const visibleFacts = () => [...student.all('self'), ...student.all('step')].flatMap(update => update.visibleFacts)
  await server.clock.advanceUntil('the army to ask', () => visibleFacts().some(({ kind }) => kind === 'requested'))
  await expectOk(instructor.command({ kind: 'pause' }))
  const untilRequest = visibleFacts().slice(
    0,
    visibleFacts().findIndex(({ kind }) => kind === 'requested'),
  )
  const { memory, inbox, ...otherState } = student
    .all('step')
    .reduce((self, { patch }) => applyPatch(self, patch, true, false).newDocument, student.all('self')[0]!.self)
  const projector = await httpRequest<ProjectorView>(server.url, `/api/projector/${opened.code}`, {
    keys: [opened.secret],
  })
  const round = {
    projector: { ...projector.body, code: '', elapsedMs: 0 },
    untilRequest,
    state: { memory, inbox, otherKeys: Object.keys(otherState) },
    types: [...new Set(student.received.map(({ type }) => type))].toSorted(),
    seats: JSON.stringify(
      student.lobby.toJSON().clusters.map(({ seats }) => seats.map(seat => ({ ...seat, student: '' }))),
    ),
    frames: framesToText(framesOf(student.room.sessionId)),
    instructorFrames: framesToText(framesOf(instructor.room.sessionId)),
    lies: factsOf(instructor, 0).filter(fact => fact.kind === 'acted' && fact.action.kind === 'betray'),
  }
  await server.apply(instructor.command({ kind: 'end' }))
  await instructor.first('recordings')
  return round
}

/** The seed as MessagePack encodes it, as a float or an integer, and as JSON does. */
function seedEncodings(): string[] {
  const [float, integer] = [Buffer.alloc(8), Buffer.alloc(8)]
  float.writeDoubleBE(SEED)
  integer.writeBigUInt64BE(BigInt(SEED))
  return [float.toString('latin1'), integer.toString('latin1'), String(SEED)]
}

const containsSeed = (frames: string): boolean => seedEncodings().some(encoding => frames.includes(encoding))
const ROLE_WORDS = /traitor|secret|betray/i

describe('what a student receives over the wire in a mission with secret roles', () => {
  test('does not depend on who the traitor is', async () => {
    const withD = await playWithTraitor('D')
    const withE = await playWithTraitor('E')
    expect([withD, withE].map(({ lies }) => lies.map(({ node }) => node))).toEqual([['D'], ['E']])
    expect(withD.untilRequest.filter(({ kind }) => kind === 'delivered')).toHaveLength(4)
    expect(withE.untilRequest).toEqual(withD.untilRequest)
    expect(withE.state).toEqual(withD.state)
    expect(withE.seats).toBe(withD.seats)
    for (const { types, frames, instructorFrames } of [withD, withE]) {
      expect(types).toEqual(['self', 'step', 'welcome'])
      expect([ROLE_WORDS.test(frames), containsSeed(frames)]).toEqual([false, false])
      // The same search finds both in the instructor's frames.
      expect([ROLE_WORDS.test(instructorFrames), containsSeed(instructorFrames)]).toEqual([true, true])
    }
  })

  test('includes the role if the student is the traitor', async () => {
    const { frames } = await playWithTraitor('A')
    expect([frames.includes('traitor'), containsSeed(frames)]).toEqual([true, false])
  })
})

test('the projector shows the same whoever the traitor is, and no results', async () => {
  const { projector } = await playWithTraitor('D')
  expect((await playWithTraitor('E')).projector).toEqual(projector)
  expect(projector.clusters).toMatchObject([{ availability: null, result: null, recording: null }])
  expect(projector.service).toBeUndefined()
})
