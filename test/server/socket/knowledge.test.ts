import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { unpackFacts } from '#shared/recording/packed-facts.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import type { Effects } from '#shared/sim/model/mission-model.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import { makePlan, partitionStep } from '../harness/chaos.ts'
import { createTestClass, expectOk, startRound } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { stopRecordingFrames, framesOf, startRecordingFrames, framesToText } from '../harness/frames.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

beforeAll(startRecordingFrames)
afterAll(stopRecordingFrames)

/**
 * Searches the raw frames sent to students for leaks. The mission is `election` with a unique marker in every disk,
 * memory and message, so that a leak can be identified: zq-disk-C, zq-memory-C, zq-A>C-17.
 */
let messagesSent = 0

function withMarkers(mission: Mission): Mission {
  const withMarkedSend = (from: string, out: Effects<MissionTypes>): Effects<MissionTypes> => ({
    ...out,
    send: (to, message) =>
      out.send(to, { ...message, word: `zq-${from}>${to}-${++messagesSent}.` } as MissionTypes['message']),
  })
  const actions = Object.fromEntries(
    Object.entries(
      mission.protocol.actions as { [kind: string]: ActionSpec<MissionTypes, MissionTypes['action']> },
    ).map(([kind, spec]) => [
      kind,
      {
        ...spec,
        perform: (self, action, out) => spec.perform(self, action, withMarkedSend(self.id, out)),
      } satisfies ActionSpec<MissionTypes, MissionTypes['action']>,
    ]),
  )
  return {
    ...mission,
    id: 'planted',
    faults: { ...mission.faults, allowsClockFaults: true },
    protocol: {
      ...mission.protocol,
      actions: actions as Mission['protocol']['actions'],
      initialState: node => {
        const { id } = node
        const { disk, memory } = mission.protocol.initialState(node)
        return { disk: { ...disk, word: `zq-disk-${id}.` }, memory: { ...memory, word: `zq-memory-${id}.` } }
      },
    },
  }
}

const registry = missions as { [id: string]: Mission }
let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer()
})
beforeAll(() => {
  registry['planted'] = withMarkers(registry['election']!)
})
afterAll(() => {
  delete registry['planted']
})

/** Strings that occur only in global facts and fault plans, and so must never reach a student. */
const FORBIDDEN = [
  'released',
  'toggled',
  'clock-changed',
  'driftPpm',
  'byMs',
  'inMs',
  'clockShiftsMs',
  'heldMessages',
  'rateLimiters',
  'durationMsMax',
  'steps',
  'when',
  'seed',
  'because',
  'before',
  'arrivals',
  'clockOffsetsMs',
  'offsetMs',
  'settings',
  'beliefs',
  'witness',
  'violated',
  'invariant',
  'severity',
  'fault',
  'partition',
  'lost',
  'unreachable',
  'tookMs',
  'client',
  'syncedDisk',
  'origins',
  'attempts',
  'badge',
  'badges',
  'recentItems',
  'instructorView',
  'times',
  'metrics',
  'clusterResult',
  'isExercised',
  'secret',
]

/**
 * Returns everything in these frames that the student at `node` could not know. `lost` has the markers of undelivered
 * messages.
 */
function leaksIn(frames: readonly Uint8Array[], node: string, lost: ReadonlySet<string>): string[] {
  const text = framesToText(frames)
  // Every node knows these timings, whose names happen to end in `inMs`.
  const withoutTimings = text.replaceAll(/timeoutMinMs|firstTimeoutMinMs|timeoutMarginMs|stepDownWithinMs/g, ' ')
  const leaks = FORBIDDEN.filter(name => withoutTimings.includes(name))
  // `heldCount` is allowed: a node may count the messages that are waiting when it resumes.
  if (/held(?!Count)/.test(text)) leaks.push('held')
  for (const [marker, , of] of text.matchAll(/zq-(disk|memory)-([A-G])\./g)) if (of !== node) leaks.push(marker)
  for (const [marker, from, to] of text.matchAll(/zq-([A-G])>([A-G])-\d+\./g)) {
    if (from !== node && to !== node) leaks.push(marker)
    if (to === node && lost.has(marker)) leaks.push(`${marker} which never arrived`)
  }
  // A message id would reveal another node's number of attempts.
  for (const [id] of text.matchAll(/[A-G]>[A-G] [a-z-]+ [\d.]+ #\d+/g)) leaks.push(id)
  return [...new Set(leaks)]
}

const factsOf = (instructor: TestPage): Fact[] => unpackFacts(instructor.all('facts').flatMap(item => item.facts))
const markerOf = (fact: Fact): string =>
  'body' in fact && 'word' in fact.body && typeof fact.body.word === 'string' ? fact.body.word : ''

describe('what a student receives over the wire', () => {
  test('contains nothing that the node could not know, under a partition, loss, a crash and a pause', async () => {
    const { instructor, students } = await createTestClass(server.url, 3)
    await startRound(instructor, 5, false, { mission: 'planted', level: 'L2' })
    const everybody = ['A', 'B', 'C', 'D', 'E']
    await server.apply(
      instructor.command({
        kind: 'fault',
        cluster: null,
        type: 'loss',
        params: { from: everybody, to: everybody, share: 30 },
        durationMs: null,
      }),
    )
    await server.apply(
      instructor.command({
        kind: 'fault',
        cluster: null,
        type: 'partition',
        params: { side: ['A', 'D'] },
        durationMs: 12_000,
      }),
    )
    for (const page of students) expect(await page.act({ kind: 'start-election' })).toEqual({ ok: true })
    await server.apply(students[0]!.act({ kind: 'set-timeout', timeoutMs: 66_613 }))
    await server.clock.advanceUntil(
      'messages to arrive',
      () => factsOf(instructor).filter(fact => fact.kind === 'delivered').length > 15,
    )
    await server.apply(
      instructor.command({ kind: 'fault', cluster: null, type: 'crash', params: { nodes: ['B'] }, durationMs: 3_000 }),
    )
    await server.apply(
      instructor.command({ kind: 'fault', cluster: null, type: 'pause', params: { nodes: ['C'] }, durationMs: 5_000 }),
    )
    students[0]!.room.send('resync', {})
    await server.clock.advanceUntil(
      'everybody to be back',
      () =>
        factsOf(instructor).some(fact => fact.kind === 'resumed') &&
        factsOf(instructor).some(fact => fact.kind === 'restarted'),
    )
    await server.clock.advanceUntil(
      'some more',
      () => factsOf(instructor).filter(fact => fact.kind === 'delivered').length > 40,
    )
    await expectOk(instructor.command({ kind: 'pause' }))
    const facts = factsOf(instructor)
    const lost = new Set(facts.filter(fact => fact.kind === 'sent').map(markerOf))
    for (const fact of facts) if (fact.kind === 'delivered') lost.delete(markerOf(fact))
    expect(lost.size).toBeGreaterThan(3)

    for (const [index, page] of students.entries()) {
      const node = everybody[index]!
      const frames = framesOf(page.room.sessionId)
      expect(frames.length).toBeGreaterThan(5)
      // The student does receive their own node's data.
      expect(framesToText(frames)).toContain(`zq-disk-${node}.`)
      expect(framesToText(frames)).toMatch(new RegExp(`zq-[A-E]>${node}-`))
      expect(leaksIn(frames, node, lost)).toEqual([])
      // A's timeout, 66,613, as MessagePack encodes it.
      const timeoutBytes = Buffer.from([0xce, 0x00, 0x01, 0x04, 0x35])
      expect(frames.some(frame => Buffer.from(frame).includes(timeoutBytes))).toBe(node === 'A')
      // Every update is caused by a fact of the student's own node.
      expect(page.all('step').every(step => step.visibleFacts.length > 0)).toBe(true)
      const own = facts.filter(fact => fact.node === node).length
      expect(page.all('step').length).toBeLessThanOrEqual(own)
      expect(
        [...new Set(page.received.map(item => item.type))].filter(
          type => !['welcome', 'self', 'step', 'ack', 'frozen', 'crashed'].includes(type),
        ),
      ).toEqual([])
    }

    // The search can fail: it finds leaks in the instructor's frames, and in a single extra frame.
    const instructorLeaks = leaksIn(framesOf(instructor.room.sessionId), 'B', lost)
    for (const name of ['because', 'before', 'arrivals', 'fault', 'clockOffsetsMs'])
      expect(instructorLeaks).toContain(name)
    expect(instructorLeaks.some(leak => /zq-[ACDE]>[ACDE]/.test(leak))).toBe(true)
    expect(instructorLeaks.some(leak => leak.includes('never arrived'))).toBe(true)
    expect(instructorLeaks.some(leak => / #\d/.test(leak))).toBe(true)
    const leakedFrame = new TextEncoder().encode('zq-memory-C.')
    expect(leaksIn([...framesOf(students[1]!.room.sessionId), leakedFrame], 'B', lost)).toEqual(['zq-memory-C.'])
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('contains no leak under clock faults, holds, rate limits, flapping and a fault plan', async () => {
    const { instructor, students } = await createTestClass(server.url, 3)
    const steps = [
      partitionStep(500, {
        id: 'zq-step',
        type: 'reorder',
        params: { from: ['all'], to: ['any'], share: 90, gap: 1 },
        durationMs: null,
        when: { kind: 'no-leader', forMs: 1_000 },
      }),
      partitionStep(60_000, { id: 'zq-step-later' }),
    ]
    await expectOk(instructor.command({ kind: 'plan', plan: makePlan(steps, { title: 'zq-plan' }) }))
    await startRound(instructor, 5, true, { mission: 'planted', level: 'L2' })
    const everybody = ['A', 'B', 'C', 'D', 'E']
    const links = { from: everybody, to: everybody }
    const fault = (
      type: string,
      params: { [name: string]: string | number | string[] },
      durationMs: number | null = null,
    ): Promise<void> => server.apply(instructor.command({ kind: 'fault', cluster: null, type, params, durationMs }))
    await fault('hold', links, 9_000)
    await fault('rate', { ...links, perMinute: 60, queue: 2, drop: 'oldest' })
    await fault('flapping', { side: ['A', 'B'], everyMs: 1_500 }, 6_000)
    await fault('clock-strobe', { nodes: ['A'], byMs: 3_000, everyMs: 1_000 })
    await fault('clock-drift', { nodes: ['B', 'E'], msPerSecond: 60 })
    await fault('pause', { nodes: ['C'] }, 8_000)
    await fault('clock-bump', { nodes: ['C'], byMs: 5_000 })
    await fault('slow-node', { nodes: ['D'], workMs: 400 })
    await server.apply(instructor.command({ kind: 'cancel-fault', cluster: null, id: 'own.zq-step-later' }))
    for (const page of [students[0]!, students[1]!])
      expect(await page.act({ kind: 'start-election' })).toEqual({ ok: true })
    await server.clock.advanceUntil('C to wake up', () => factsOf(instructor).some(fact => fact.kind === 'resumed'))
    await server.apply(instructor.command({ kind: 'set-clocks', cluster: null }))
    for (const kind of ['held', 'released', 'fault-toggled', 'clock-changed'] as const)
      await server.clock.advanceUntil(kind, () => factsOf(instructor).some(fact => fact.kind === kind))
    await server.clock.advanceUntil(
      'some more',
      () => factsOf(instructor).filter(fact => fact.kind === 'delivered').length > 10,
    )
    await server.apply(instructor.command({ kind: 'halt', cluster: null }))
    await expectOk(instructor.command({ kind: 'pause' }))
    const facts = factsOf(instructor)
    expect(facts.some(fact => fact.kind === 'fault-started' && fact.fault.endsWith('zq-step'))).toBe(true)
    const lost = new Set(facts.filter(fact => fact.kind === 'sent').map(markerOf))
    for (const fact of facts) if (fact.kind === 'delivered') lost.delete(markerOf(fact))
    for (const [index, page] of students.entries()) {
      const node = everybody[index]!
      const frames = framesOf(page.room.sessionId)
      expect(leaksIn(frames, node, lost)).toEqual([])
      expect(framesToText(frames)).not.toMatch(/zq-(plan|step)/)
      // An update without facts is sent at most once per change of the node's clock.
      const clockChanges = facts.filter(fact => fact.kind === 'clock-changed' && fact.node === node).length
      expect(page.all('step').filter(step => step.visibleFacts.length === 0).length).toBeLessThanOrEqual(clockChanges)
    }
    expect(students[0]!.all('step').some(step => step.visibleFacts.length === 0)).toBe(true)
    // A paused node's page receives nothing until the node resumes, and then a single update.
    const types = students[2]!.received.filter(({ type }) => type !== 'ack').map(({ type }) => type)
    const from = types.indexOf('frozen')
    expect(types.slice(from + 1, types.indexOf('frozen', from + 1))).toEqual(['step'])
    // The same search finds all of these in the instructor's frames.
    const instructorLeaks = leaksIn(framesOf(instructor.room.sessionId), 'B', lost)
    for (const name of ['held', 'released', 'toggled', 'clock-changed', 'driftPpm', 'byMs', 'inMs'])
      expect(instructorLeaks).toContain(name)
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('contains no recording id while the round is in progress', async () => {
    const { instructor } = await createTestClass(server.url, 1)
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    expect(instructor.all('recordings')).toEqual([])
    await server.apply(instructor.command({ kind: 'end' }))
    const { recordings } = await instructor.first('recordings')
    expect(recordings[0]!.id.length).toBeGreaterThanOrEqual(22)
    await expectOk(instructor.command({ kind: 'brief' }))
    expect((await fetch(`${server.url}/api/recordings/${recordings[0]!.id}`)).status).toBe(200)
    expect((await fetch(`${server.url}/api/recordings/unknown`)).status).toBe(404)
  })
})
