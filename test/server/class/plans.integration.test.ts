import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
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
})

describe('a plan started during a round', () => {
  test('runs until a halt cancels it', async () => {
    const { instructor, students } = await createTestClass(server.url, 6)
    expect(await instructor.command({ kind: 'run-plan', cluster: null, plan: makePlan([partitionStep(0)]) })).toEqual({
      ok: false,
      reason: textOf({ code: 'no-round' }),
    })
    await startRound(instructor, 5)
    expect(instructor.lobby.clusters).toHaveLength(2)
    await advanceToSimTime(server, instructor, 2_000)
    const steps = [
      partitionStep(0, { id: 'cut' }),
      partitionStep(1_000, { id: 'again', type: 'pause', params: { nodes: ['any'] }, durationMs: 2_000 }),
      partitionStep(600, { id: 'later', when: { kind: 'after', fault: 'again', ms: 600_000 } }),
      partitionStep(9_000),
    ]
    await server.apply(instructor.command({ kind: 'run-plan', cluster: null, plan: makePlan(steps) }, 102))
    // A resent command is acknowledged but does not start the plan again.
    await server.apply(instructor.command({ kind: 'run-plan', cluster: null, plan: makePlan(steps) }, 102))
    const planNames = (): string[] =>
      [0, 1].map(
        cluster =>
          instructor
            .all('plans')
            .findLast(item => item.cluster === cluster)
            ?.plans.map(({ name }) => name)
            .join(' ') ?? 'nothing',
      )
    await server.clock.advanceUntil('the page to hear of the plan', () => planNames().join() === 'p102,p102')
    await server.clock.advanceUntil(
      'the second steps',
      () => startedFaults(instructor, 1).length === 2 && startedFaults(instructor, 0).length === 2,
    )
    const [first, second] = [startedFaults(instructor, 0), startedFaults(instructor, 1)]
    expect(first.map(({ fault }) => fault).toSorted()).toEqual(['p102.again', 'p102.cut'])
    expect(second.map(({ fault }) => fault)).toEqual(['p102.cut', 'p102.again'])
    expect(second[0]!.atMs).toBeGreaterThan(2_000)
    expect(second[1]!.atMs - second[0]!.atMs).toBe(1_000)
    await server.apply(instructor.command({ kind: 'halt', cluster: 0 }))
    await server.clock.advanceUntil('the partition to end', () => endedFaultIds(instructor, 0).includes('p102.cut'))
    await server.clock.advanceUntil('the page to hear that they are called off', () => planNames().join() === ',p102')
    // The other cluster's plan continues.
    const third = await server.clock.advanceUntil('the last step', () => startedFaults(instructor, 1)[2])
    expect([third.fault, third.atMs - second[0]!.atMs]).toEqual(['p102.plan3', 9_000])
    expect(startedFaults(instructor, 0)).toHaveLength(2)
    for (const [targetCluster, value, reason] of [
      [7, makePlan([partitionStep(0)]), textOf({ code: 'cluster-not-found' })],
      [
        null,
        makePlan([partitionStep(0, { params: { side: ['G'] } })]),
        /^The fault plan does not fit this round: steps\[0\]\.params\.side must list/,
      ],
      [
        null,
        makePlan([partitionStep(0, { type: 'clock-bump', params: { nodes: ['any'], byMs: 500 } })]),
        formatRejection({
          code: 'unfit-plan',
          error: { code: 'refused', path: 'steps[0].type', refusal: { code: 'bent-clocks' } },
        }),
      ],
      [null, makePlan([partitionStep(0, { id: 'x.y' })]), /"command\.plan" cannot be read: steps\[0\]\.id must be/],
      [null, null, /The plan must be an object, not null/],
    ] as const)
      expect(await instructor.command({ kind: 'run-plan', cluster: targetCluster, plan: value as FaultPlan })).toEqual(
        refusedWith(reason),
      )
    expect(await students[0]!.command({ kind: 'run-plan', cluster: null, plan: makePlan([partitionStep(0)]) })).toEqual(
      {
        ok: false,
        reason: textOf({ code: 'instructor-only' }),
      },
    )
    await server.apply(instructor.command({ kind: 'end' }))
    const { recordings } = await instructor.first('recordings')
    for (const { id } of recordings) {
      const read = parseRecording(await (await fetch(`${server.url}/api/recordings/${id}`)).text())
      if (!read.ok) throw new Error(read.error)
      expect(read.recording.entries.filter(entry => entry.t === 'input' && entry.input.kind === 'plan')).toHaveLength(1)
      expect(replay(read.recording, read.damage)).toMatchObject({ damage: null, digestOk: true, closed: true })
    }
  })
})

describe('a replacing plan', () => {
  test("replaces one cluster's plans, leaves active faults alone, and replays", async () => {
    const { instructor, students } = await createTestClass(server.url, 6)
    await startRound(instructor, 5)
    await server.apply(
      instructor.command(
        {
          kind: 'run-plan',
          cluster: null,
          plan: makePlan([
            partitionStep(0, { id: 'now', durationMs: 60_000 }),
            partitionStep(5_000, { id: 'soon' }),
            partitionStep(300_000, { id: 'late' }),
          ]),
        },
        201,
      ),
    )
    await server.clock.advanceUntil(
      'the first cuts',
      () => startedFaults(instructor, 0).length === 1 && startedFaults(instructor, 1).length === 1,
    )
    expect(await students[0]!.command({ kind: 'run-plan', cluster: 0, plan: makePlan([]) })).toEqual({
      ok: false,
      reason: textOf({ code: 'instructor-only' }),
    })
    expect(
      await instructor.command({
        kind: 'run-plan',
        cluster: 0,
        plan: makePlan([partitionStep(0, { params: { side: ['G'] } })]),
      }),
    ).toEqual(refusedWith(/^The fault plan does not fit this round/))
    await server.apply(
      instructor.command(
        { kind: 'run-plan', cluster: 0, plan: makePlan([partitionStep(9_000, { id: 'other' })]) },
        212,
      ),
    )
    const planNames = (): string[] =>
      [0, 1].map(
        cluster =>
          instructor
            .all('plans')
            .findLast(item => item.cluster === cluster)
            ?.plans.map(({ name }) => name)
            .join(' ') ?? 'nothing',
      )
    await server.clock.advanceUntil('the page to hear of it', () => planNames().join() === 'p212,p201')
    await server.clock.advanceUntil(
      'the other cluster to go on as planned',
      () => startedFaults(instructor, 1).length === 2,
    )
    await server.clock.advanceUntil('the other cut', () => startedFaults(instructor, 0).length === 2)
    expect(startedFaults(instructor, 0).map(({ fault }) => fault)).toEqual(['p201.now', 'p212.other'])
    // An empty plan cancels all others and heals nothing.
    await server.apply(instructor.command({ kind: 'run-plan', cluster: 0, plan: makePlan([]) }))
    await server.clock.advanceUntil(
      'nothing to be planned',
      () =>
        (
          instructor
            .all('plans')
            .findLast(item => item.cluster === 0)
            ?.plans.flatMap(({ steps }) => steps) ?? []
        ).length === 0,
    )
    expect(endedFaultIds(instructor, 0)).not.toContain('p201.now')
    await server.apply(instructor.command({ kind: 'end' }))
    for (const { id } of (await instructor.first('recordings')).recordings) {
      const read = parseRecording(await (await fetch(`${server.url}/api/recordings/${id}`)).text())
      if (!read.ok) throw new Error(read.error)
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
