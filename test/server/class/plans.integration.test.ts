import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import {
  advanceToSimTime,
  endedFaultIds,
  makePlan,
  partitionStep,
  refusedWith,
  startedFaults,
} from '../harness/chaos.ts'
import { createTestClass, expectOk, factsOf, formatRejection, startRound, textOf, until } from '../harness/classroom.ts'
import type { Reply } from '../harness/classroom.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

const registry = missions as { [id: string]: Mission }
let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer()
})
beforeAll(() => {
  registry['bendable'] = {
    ...registry['election']!,
    id: 'bendable',
    faults: { ...registry['election']!.faults, allowsClockFaults: true },
  }
})
afterAll(() => {
  delete registry['bendable']
})

describe('the custom plan for the next rounds', () => {
  test('is validated, blocks the start if it does not fit, and does not run without chaos', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    const invalidPlans: [unknown, RegExp][] = [
      [
        { ...makePlan([]), format: 'netsplit-plan/9' },
        /"command\.plan" cannot be read: format is "netsplit-plan\/9"; this program reads netsplit-plan\/1\.$/,
      ],
      [
        makePlan([partitionStep(1, { type: 'loss', params: { from: ['all'], to: ['all'], share: 120 } })]),
        /steps\[0\]\.params\.share must be a whole number from 1 to 100 %, not 120\.$/,
      ],
      [makePlan([partitionStep(1.5)]), /steps\[0\]\.atMs must be/],
      [makePlan([partitionStep(0, { id: 'x.y' })]), /steps\[0\]\.id must be/],
      [
        makePlan([partitionStep(1, { params: JSON.parse('{"side": [[["A"]]]}') as never })]),
        /steps\[0\]\.params\.side/,
      ],
      [7, /The plan must be an object, not 7\.$/],
      [{}, /format is missing/],
      [makePlan([], { missionId: 'chess' }), /missionId must be one of/],
      [makePlan(Array.from({ length: 41 }, (_, n) => partitionStep(n))), /at most 40 steps/],
    ]
    for (const [value, reason] of invalidPlans)
      expect(await instructor.command({ kind: 'plan', plan: value as FaultPlan })).toEqual(refusedWith(reason))
    expect(await students[0]!.command({ kind: 'plan', plan: makePlan([]) })).toEqual({
      ok: false,
      reason: textOf({ code: 'instructor-only' }),
    })
    expect(instructor.all('plan')).toEqual([{ plan: null }])
    await expectOk(
      instructor.command({ kind: 'plan', plan: makePlan([partitionStep(1_000, { params: { side: ['G'] } })]) }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    expect(await instructor.command({ kind: 'start', chaos: true })).toEqual(
      refusedWith(/^The fault plan does not fit this round: steps\[0\]\.params\.side must list/),
    )
    expect(instructor.lobby.phase).toBe('briefing')
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await advanceToSimTime(server, instructor, 3_000)
    expect(factsOf(instructor, 0).filter(fact => fact.kind.startsWith('fault'))).toEqual([])
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('blocks the start if it has a clock fault that the mission does not allow', async () => {
    const { instructor } = await createTestClass(server.url, 1)
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L0', clusterSize: 5 }))
    const plan = makePlan([partitionStep(0, { type: 'clock-bump', params: { nodes: ['any'], byMs: 500 } })])
    await expectOk(instructor.command({ kind: 'plan', plan }))
    await expectOk(instructor.command({ kind: 'brief' }))
    const error = { code: 'refused', path: 'steps[0].type', refusal: { code: 'bent-clocks' } } as const
    expect(await instructor.command({ kind: 'start', chaos: true })).toEqual(
      refusedWith(formatRejection({ code: 'unfit-plan', error })),
    )
  })
})

describe('a running plan', () => {
  /** Starts a round of two clusters, and advances it until the first of three faults has started in both. */
  async function startPlannedRound() {
    const { instructor } = await createTestClass(server.url, 6)
    const plan = makePlan([
      partitionStep(0, { id: 'cut' }),
      partitionStep(5_000, { id: 'pause', type: 'pause', params: { nodes: ['any'] }, durationMs: 2_000 }),
      partitionStep(9_000, { id: 'last' }),
    ])
    await expectOk(instructor.command({ kind: 'plan', plan }))
    await startRound(instructor, 5, true)
    await server.clock.advanceUntil(
      'the cuts',
      () => startedFaults(instructor, 0)[0] && startedFaults(instructor, 1)[0],
    )
    const startedIds = () => [0, 1].map(cluster => startedFaults(instructor, cluster).map(({ fault }) => fault))
    return { instructor, startedIds }
  }

  test('is cancelled by a halt, in that cluster only', async () => {
    const { instructor, startedIds } = await startPlannedRound()
    await server.apply(instructor.command({ kind: 'halt', cluster: 0 }))
    await advanceToSimTime(server, instructor, 11_000)
    expect(startedIds()).toEqual([['own.cut'], ['own.cut', 'own.pause', 'own.last']])
    expect(endedFaultIds(instructor, 0)).toEqual(['own.cut'])
    expect(instructor.all('plans').at(-1)).toEqual({ cluster: 0, plans: [] })
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('skips a cancelled fault, and its recording replays', async () => {
    const { instructor, startedIds } = await startPlannedRound()
    await server.apply(instructor.command({ kind: 'cancel-fault', cluster: null, id: 'own.pause' }))
    await advanceToSimTime(server, instructor, 11_000)
    expect(startedIds()).toEqual([0, 1].map(() => ['own.cut', 'own.last']))
    await server.apply(instructor.command({ kind: 'end' }))
    const { recordings } = await instructor.first('recordings')
    expect(recordings).toHaveLength(2)
    for (const { id } of recordings) {
      const read = parseRecording(await (await fetch(`${server.url}/api/recordings/${id}`)).text())
      if (!read.ok) throw new Error(read.error)
      expect(inputsOf(read.recording).filter(({ kind }) => kind === 'cancel-fault')).toHaveLength(1)
      expect(replay(read.recording, read.damage)).toMatchObject({ damage: null, digestOk: true, closed: true })
    }
  })
})

describe("the mission's plan", () => {
  test('has the same fault times in all clusters', async () => {
    const { instructor } = await createTestClass(server.url, 6)
    // There are many random times, so two seeds practically never agree on all of them.
    await startRound(instructor, 3, true, { mission: 'heartbeat', level: 'L2' })
    const { clusters } = await instructor.first('instructorView')
    const times = clusters.map(({ plans }) => plans.flatMap(({ steps }) => steps.map(({ atMs }) => atMs)))
    const stepCount = missionSteps(registry['heartbeat']!, 1, 300_000).length
    expect(times.map(({ length }) => length)).toEqual([stepCount, stepCount])
    expect(new Set(times.map(String)).size).toBe(1)
    await server.apply(instructor.command({ kind: 'end' }))
  })
})

describe('clocks', () => {
  test('refuses faults that the mission does not allow, and setting clocks has no effect there', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    expect(await instructor.command({ kind: 'set-clocks', cluster: null })).toEqual({
      ok: false,
      reason: textOf({ code: 'no-round' }),
    })
    await startRound(instructor, 5)
    const fault = (type: string, params: { [name: string]: unknown }): Promise<Reply> =>
      instructor.command({ kind: 'fault', cluster: null, type, params: params as never, durationMs: null })
    expect(await fault('clock-bump', { nodes: ['A'], byMs: 4_000 })).toEqual(
      refusedWith(formatRejection({ code: 'bent-clocks' })),
    )
    await server.apply(instructor.command({ kind: 'set-clocks', cluster: null }))
    expect(await instructor.command({ kind: 'set-clocks', cluster: 9 })).toEqual({
      ok: false,
      reason: textOf({ code: 'cluster-not-found' }),
    })
    expect(await instructor.command({ kind: 'set-clocks', cluster: 0, hard: true } as never)).toEqual(
      refusedWith(/cannot be read/),
    )
    expect(await students[0]!.command({ kind: 'set-clocks', cluster: null })).toEqual({
      ok: false,
      reason: textOf({ code: 'instructor-only' }),
    })
    expect(
      factsOf(instructor, 0).filter(item => item.kind === 'clock-changed' || item.kind.startsWith('fault')),
    ).toEqual([])
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('sends a clock jump only to its node, and keeps it after a halt until the clocks are set', async () => {
    const { instructor, students } = await createTestClass(server.url, 2)
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'bendable', level: 'L0', clusterSize: 5 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await Promise.all(students.map(item => item.first('self')))
    await expectOk(instructor.command({ kind: 'pause' }))
    for (const item of students) item.clearReceived()
    const [ada] = students
    const clockJumps = (): FactOf<'clock-changed'>[] =>
      factsOf(instructor, 0).filter(item => item.kind === 'clock-changed')
    await server.apply(
      instructor.command({
        kind: 'fault',
        cluster: 0,
        type: 'clock-bump',
        // Shorter than any initial timeout, so that no timer fires.
        params: { nodes: ['A'], byMs: 5_000 },
        durationMs: null,
      }),
    )
    const ahead = (await ada!.first('step')).clockMs
    await server.apply(instructor.command({ kind: 'halt', cluster: 0 }))
    await server.apply(instructor.command({ kind: 'set-clocks', cluster: 0 }))
    await server.clock.advanceUntil('the second step', () => ada!.all('step').length === 2)
    expect(clockJumps().map(({ node, byMs }) => [node, byMs])).toEqual([
      ['A', 5_000],
      ['A', -5_000],
    ])
    // The round is paused, so the two steps differ only by the clock jumps.
    expect(ada!.all('step').map(step => [step.clockMs - ahead, step.visibleFacts])).toEqual([
      [0, []],
      [-5_000, []],
    ])
    expect(students[1]!.received.filter(item => item.type !== 'pong')).toEqual([])
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
  })
})
