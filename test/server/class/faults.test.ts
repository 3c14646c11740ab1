import { describe, expect, onTestFinished, test } from 'vitest'
import { DEFERRAL_MS, POLL_INTERVAL_MS } from '#shared/chaos/plan-runner.ts'
import { createTargetContext, resolveSelectors } from '#shared/chaos/selectors.ts'
import { CLUSTERS_MAX } from '#shared/classroom/limits.ts'
import { crash } from '#shared/faults/node/crash.ts'
import { FAULTS_MAX } from '#shared/sim/model/limits.ts'
import type { ActiveFault } from '#shared/sim/model/world.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { endedFaultIds, makePlan, partitionStep, startedFaults } from '../harness/chaos.ts'
import { createTestClass, expectOk, factsOf, joinAt, startRound, textOf, until } from '../harness/classroom.ts'
import { createTestSession, FakeConnection } from '../harness/session.ts'
import { startHeldServer } from '../harness/held-server.ts'

const CRASH = {
  kind: 'fault',
  cluster: null,
  type: 'crash',
  params: { nodes: ['leader'] },
  durationMs: 30_000,
  seed: 7,
} as const

const DROP = { ...CRASH, type: 'loss', params: { from: ['all'], to: ['all'], share: 30 } } as const
const PARTITION = { ...CRASH, type: 'partition', params: { side: ['leaders-minority'] } } as const

/** Starts a round with clusters of three, and pauses it. */
async function startPausedRound(clusterCount: number, missionId = 'quorum-store') {
  const session = await createTestSession()
  onTestFinished(() => session.dispose())
  const instructor = await FakeConnection.instructor(session)
  const run = async (command: InstructorCommand) => expect(await instructor.command(command)).toBeNull()
  const students: FakeConnection[] = []
  for (let n = 0; n < 3 * clusterCount; n++) students.push(await FakeConnection.student(session, `Student ${n}`))
  await run({ kind: 'set-up', missionId, level: 'L2', clusterSize: 3 })
  await run({ kind: 'brief' })
  await run({ kind: 'start', chaos: false })
  await run({ kind: 'pause' })
  const active = () => session.round!.clusters.map(({ sim }) => sim.world.faults)
  return { session, instructor, students, run, active }
}

describe('starting a fault', () => {
  test('takes one command in the largest class, and hits the nodes that a page previews', async () => {
    const { run, active } = await startPausedRound(CLUSTERS_MAX)
    await run(CRASH)
    const previews = Array.from({ length: CLUSTERS_MAX }, () =>
      resolveSelectors(crash, CRASH.params, createTargetContext(['A', 'B', 'C'], null, CRASH.seed)),
    )
    expect(active()).toMatchObject(previews.map(params => [{ params }]))
    await run({ kind: 'heal', cluster: null, id: active()[0]![0]!.id })
    expect(active().flat()).toEqual([])
  })

  test("finds each cluster's own leader", async () => {
    const { session, students, run, active } = await startPausedRound(2, 'election')
    await run({ kind: 'resume' })
    for (const kind of ['start-election', 'become-leader']) await students.at(-1)!.act({ kind })
    await until('a leader', () => session.round!.clusters[1]!.situation.leaders?.[0])
    await run({ kind: 'pause' })
    await run(CRASH)
    expect(active().map(([fault]) => fault?.params)).toEqual([{ nodes: ['A'] }, { nodes: ['C'] }])
  })

  test("hits every cluster on the same side of its partition as the instructor's", async () => {
    const { run, active } = await startPausedRound(3)
    for (const [cluster, node] of [...'ABC'].entries())
      await run({ ...CRASH, cluster, type: 'partition', params: { side: [node] } })
    await run({ ...CRASH, params: { nodes: ['B'] }, model: 1 })
    expect(active().flatMap(([, fault]) => fault?.params['nodes'])).toEqual([...'ABC'])
  })

  test.each([
    ['plays', null],
    ['is idle', 'idle'],
  ] as const)("partitions a cluster's only student from the bots while the student %s", async (_, reason) => {
    const { session, run, active } = await startPausedRound(1)
    for (const seat of [0, 1]) await session.round!.setPlayer(0, seat, 'bot', 'absent')
    if (reason !== null) await session.round!.setPlayer(0, 2, 'bot', reason)
    await run({ ...CRASH, type: 'partition', params: { side: ['leaders-minority'] } })
    expect(active()).toMatchObject([[{ params: { side: ['C'] } }]])
  })

  test('refuses to follow a cluster that does not exist', async () => {
    const { instructor } = await startPausedRound(1)
    expect(await instructor.command({ ...CRASH, model: 1 })).toBe(textOf({ code: 'cluster-not-found' }))
  })

  test('changes no cluster if one of them refuses', async () => {
    const { instructor, run, active } = await startPausedRound(2)
    for (let n = 0; n < FAULTS_MAX; n++) await run({ ...DROP, cluster: 1, params: { ...DROP.params, share: n + 1 } })
    expect(await instructor.command(CRASH)).toBe(textOf({ code: 'too-many-active-faults', max: FAULTS_MAX }))
    expect(active()[0]).toEqual([])
  })

  test('refuses parameters that are neither nodes nor selectors', async () => {
    const { instructor, active } = await startPausedRound(1)
    for (const params of [null, [], { nodes: 'leader' }, { nodes: ['constructor'] }, { nodes: [['all']] }])
      expect(await instructor.command({ ...CRASH, params })).toHaveProperty('code')
    expect(active()).toEqual([[]])
  })
})

describe('repeating a fault', () => {
  const durationsOf = (faults: readonly ActiveFault[]) =>
    faults.map(({ startedMs, endsAtMs }) => endsAtMs && endsAtMs - startedMs)

  test('adds its duration to the running one, and starts it where none runs', async () => {
    const { run, active } = await startPausedRound(2)
    await run({ ...DROP, cluster: 0 })
    await run(DROP)
    expect(active().map(durationsOf)).toEqual([[60_000], [30_000]])
  })

  test('starts another fault if the settings differ', async () => {
    const { run, active } = await startPausedRound(1)
    await run(DROP)
    await run({ ...DROP, params: { ...DROP.params, share: 50 } })
    expect(active().map(durationsOf)).toEqual([[30_000, 30_000]])
  })

  test('recognises a partition by either side, and the Partition button extends any', async () => {
    const { run, active } = await startPausedRound(1)
    for (const side of [['A'], ['B', 'C']]) await run({ ...PARTITION, params: { side } })
    for (const seed of [1, 2, 3, 4]) await run({ ...PARTITION, seed })
    expect(active().map(durationsOf)).toEqual([[180_000]])
  })

  test('extends it on the second press of a double click', async () => {
    const { instructor, active } = await startPausedRound(1)
    await Promise.all([instructor.command(DROP), instructor.command(DROP)])
    expect(active().map(durationsOf)).toEqual([[60_000]])
  })

  test('holds it until healed, which a later press does not undo', async () => {
    const { instructor, run, active } = await startPausedRound(1)
    await run(PARTITION)
    await run({ ...PARTITION, durationMs: null })
    expect(await instructor.command(PARTITION)).toBe(textOf({ code: 'fault-held' }))
    expect(active().map(durationsOf)).toEqual([[null]])
  })

  test('keeps a node down for no longer than the limit', async () => {
    const { instructor, run, active } = await startPausedRound(1)
    for (const durationMs of [20_000, 20_000]) await run({ ...CRASH, durationMs })
    expect(await instructor.command(CRASH)).toBe(textOf({ code: 'fault-at-limit', maxMs: crash.durationMsMax }))
    expect(active().map(durationsOf)).toEqual([[crash.durationMsMax]])
  })

  test('makes a clock jump again', async () => {
    const { run, active } = await startPausedRound(1)
    for (const seed of [1, 2]) await run({ ...CRASH, seed, type: 'clock-bump', params: { nodes: ['B'], byMs: 10_000 } })
    expect(active().map(durationsOf)).toEqual([[30_000, 30_000]])
  })
})

test.each([false, true])(
  "planned partitions wait for the instructor's, and for each other (restart: %s)",
  async restarts => {
    const server = await startHeldServer()
    const { opened, instructor } = await createTestClass(server.url, 3)
    const plan = makePlan([20_000, 30_000].map(atMs => partitionStep(atMs, { durationMs: 5_000 })))
    await expectOk(instructor.command({ kind: 'plan', plan }))
    await startRound(instructor, 3, true)
    await server.apply(instructor.command({ ...PARTITION, durationMs: 50_000 }))
    await server.clock.advance(10_000)
    await expectOk(instructor.command({ kind: 'pause' }))
    if (restarts) await server.restart()
    const page = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    await page.first('instructorView')
    await expectOk(page.command({ kind: 'resume' }))
    await server.clock.advanceUntil('both planned partitions', () => startedFaults(page)[2])
    const started = startedFaults(page)
    const gapsMs = started.slice(1).map(({ atMs }, index) => atMs - started[index]!.endsAtMs!)
    for (const gapMs of gapsMs) expect(Math.abs(gapMs - DEFERRAL_MS)).toBeLessThanOrEqual(POLL_INTERVAL_MS)
  },
)

/** Starts a paused round of two clusters with a plan. `resume` goes on, after a restart of the server if asked. */
async function startPlannedRound(steps: Parameters<typeof makePlan>[0]) {
  const server = await startHeldServer()
  const { opened, instructor } = await createTestClass(server.url, 6)
  await expectOk(instructor.command({ kind: 'plan', plan: makePlan(steps) }))
  await startRound(instructor, 3, true)
  const resume = async (restarts: boolean) => {
    await expectOk(instructor.command({ kind: 'pause' }))
    if (restarts) await server.restart()
    const page = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    await page.first('instructorView')
    await expectOk(page.command({ kind: 'resume' }))
    return page
  }
  return { server, instructor, resume }
}

test.each([false, true])(
  "a planned partition that is due just after the instructor's has ended waits too (restart: %s)",
  async restarts => {
    const { server, instructor, resume } = await startPlannedRound([partitionStep(14_000)])
    await server.apply(instructor.command({ ...PARTITION, durationMs: 5_000 }))
    await server.clock.advanceUntil('its end', () => endedFaultIds(instructor)[0])
    const page = await resume(restarts)
    const planned = await server.clock.advanceUntil('the planned partition', () => startedFaults(page)[1])
    const gapMs = planned.atMs - startedFaults(page)[0]!.endsAtMs!
    expect(gapMs).toBeGreaterThanOrEqual(DEFERRAL_MS)
    expect(gapMs).toBeLessThanOrEqual(DEFERRAL_MS + POLL_INTERVAL_MS)
  },
)

describe('cancelling a coming fault', () => {
  const steps = [partitionStep(10_000, { id: 'first' }), partitionStep(12_000, { id: 'second' })]
  const CANCEL = { kind: 'cancel-fault', cluster: 0, id: 'own.first' } as const

  test.each([false, true])(
    'spares the chosen cluster, and keeps the rest of the plan (restart: %s)',
    async restarts => {
      const { server, instructor, resume } = await startPlannedRound(steps)
      await server.apply(instructor.command(CANCEL))
      const page = await resume(restarts)
      await server.clock.advanceUntil('the second', () => startedFaults(page, 0)[0] && startedFaults(page, 1)[1])
      expect([0, 1].map(cluster => startedFaults(page, cluster).map(({ fault }) => fault))).toEqual([
        ['own.second'],
        ['own.first', 'own.second'],
      ])
    },
  )

  test('is refused the second time', async () => {
    const { server, instructor } = await startPlannedRound(steps)
    await server.apply(instructor.command(CANCEL))
    expect(await instructor.command(CANCEL)).toEqual({ ok: false, reason: textOf({ code: 'fault-not-coming' }) })
  })
})

describe('healing', () => {
  test("all faults keeps the plan's adversary and its later faults", async () => {
    const server = await startHeldServer()
    const { instructor } = await createTestClass(server.url, 3)
    const adversary = { type: 'adversary', params: { from: ['all'], to: ['all'] } }
    const plan = makePlan([
      partitionStep(0, { id: 'adversary', ...adversary, durationMs: null }),
      partitionStep(0, { id: 'first', durationMs: null }),
      partitionStep(40_000, { id: 'later' }),
    ])
    await expectOk(instructor.command({ kind: 'plan', plan }))
    await startRound(instructor, 3, true)
    await server.clock.advanceUntil('the first faults', () => startedFaults(instructor)[1])
    for (const fault of [CRASH, { ...CRASH, ...adversary }]) await server.apply(instructor.command(fault))
    await server.apply(instructor.command({ kind: 'heal-all', cluster: null }))
    await server.clock.advanceUntil('the later fault', () => startedFaults(instructor)[4])
    const healed = factsOf(instructor, 0).flatMap(fact => (fact.kind === 'fault-ended' && fact.healed ? fact.type : []))
    expect(healed).toEqual(['partition', 'crash', 'adversary'])
    expect(endedFaultIds(instructor)).not.toContain('own.adversary')
  })

  test.each([
    ['crash', {}],
    ['pause', {}],
    ['clock-bump', { byMs: 10_000 }],
  ])('ends a %s where it is active, and no other fault', async (type, settings) => {
    const { instructor, run, active } = await startPausedRound(2)
    await run({ ...CRASH, type: 'partition', params: { side: ['A'] } })
    await run({ ...CRASH, cluster: 1, type, params: { nodes: ['B'], ...settings } })
    const heal = { kind: 'heal', cluster: null, id: active()[1]![1]!.id } as const
    await run(heal)
    expect(active()).toMatchObject([[{ type: 'partition' }], [{ type: 'partition' }]])
    expect(await instructor.command(heal)).toBe(textOf({ code: 'fault-ended' }))
  })

  test.each([false, true])('a planned fault keeps the rest of the plan (restart: %s)', async restarts => {
    const server = await startHeldServer()
    const { opened, instructor } = await createTestClass(server.url, 6)
    const plan = makePlan([
      partitionStep(0, { id: 'first', durationMs: null }),
      partitionStep(0, { id: 'second', when: { kind: 'after', fault: 'first', ms: 1_000 } }),
    ])
    await expectOk(instructor.command({ kind: 'plan', plan }))
    await startRound(instructor, 3, true)
    for (const cluster of [0, 1])
      await server.clock.advanceUntil('the first fault', () => startedFaults(instructor, cluster)[0])
    await expectOk(instructor.command({ kind: 'pause' }))
    await server.apply(instructor.command({ kind: 'heal', cluster: null, id: 'own.first' }))
    if (restarts) await server.restart()
    const page = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    await page.first('instructorView')
    await expectOk(page.command({ kind: 'resume' }))
    for (const cluster of [0, 1]) {
      await server.clock.advanceUntil('the second fault', () => startedFaults(page, cluster)[1])
      expect(startedFaults(page, cluster).map(({ fault }) => fault)).toEqual(['own.first', 'own.second'])
      expect(endedFaultIds(page, cluster)).toEqual(['own.first'])
    }
  })
})
