import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { watchMetrics } from '#shared/analysis/recent-metrics.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import {
  createTestClass,
  expectOk,
  factsOf,
  joinAt,
  openClassAt,
  startRound,
  textOf,
  until,
} from '../harness/classroom.ts'
import { stopRecordingFrames, framesOf, startRecordingFrames, framesToText } from '../harness/frames.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

beforeAll(startRecordingFrames)
afterAll(stopRecordingFrames)

/**
 * Tests rounds at help level L3, where nodes are fully automated, students tune parameters, and speed 10 is allowed.
 */
describe('help level L3', () => {
  let server: HeldServer
  beforeEach(async () => {
    server = await startHeldServer()
  })

  test.each(Object.keys(missions))('runs %s at speed 10 at L3, and refuses that speed at L2', async mission => {
    const { code, secret } = await openClassAt(server.url)
    const instructor = await joinAt(server.url, code, { role: 'instructor', secret, device: 'policy' })
    const student = await joinAt(server.url, code, { role: 'student', name: 'Ada' })
    await expectOk(instructor.command({ kind: 'set-up', missionId: mission, level: 'L2', clusterSize: 5 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    expect(instructor.lobby.speed).toBe(1)
    expect(await instructor.command({ kind: 'speed', speed: 10 })).toEqual({
      ok: false,
      reason: textOf({ code: 'speed-not-allowed' }),
    })
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await expectOk(instructor.command({ kind: 'set-up', missionId: mission, level: 'L3', clusterSize: 5 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await server.clock.advanceUntil('ten times as fast', () => instructor.lobby.speed === 10)
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await expectOk(instructor.command({ kind: 'speed', speed: 10 }))
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief of the student', () => student.lobby.phase === 'debrief')
  })
  test("sends each student their cluster's metrics about twice a second, and final values on a pause", async () => {
    const { instructor, students } = await createTestClass(server.url, 4)
    const mission = missions['quorum-store'] as Mission
    await startRound(instructor, 3, true, { mission: mission.id, level: 'L3' })
    await expectOk(instructor.command({ kind: 'speed', speed: 10 }))
    expect(instructor.lobby.clusters.length).toBe(2)
    // The clusters share a seed, so only a fault makes their metrics differ.
    const params = {
      from: ['A', 'B', 'C'],
      to: ['A', 'B', 'C'],
      extraMs: 1_000,
      spreadMs: 0,
      share: 100,
      shape: 'uniform',
      correlation: 0,
    }
    await server.apply(instructor.command({ kind: 'fault', cluster: 1, type: 'latency', params, durationMs: null }))
    const clusterOf = (name: string): number =>
      [...instructor.lobby.clusters].findIndex(({ seats }) => [...seats].some(seat => seat.name === name))
    await server.clock.advanceUntil('answers in both clusters', () =>
      students.every(page => Number.isFinite(page.all('metrics').at(-1)?.recent['read-time'] ?? Number.NaN)),
    )
    const fromMs = server.clock.now()
    const before = students[0]!.all('metrics').length
    await server.clock.advanceUntil('more of them', () => students[0]!.all('metrics').length >= before + 4)
    expect(server.clock.now() - fromMs).toBeGreaterThan(1_000)
    await expectOk(instructor.command({ kind: 'pause' }))
    await until('the last times', () => instructor.lobby.paused)
    // A pong follows everything that the server has sent to that page.
    await server.clock.settle()
    for (const page of [instructor, ...students]) {
      page.room.send('ping', { n: 1 })
      await page.first('pong')
    }
    const lastValues = students.map(page => page.all('metrics').at(-1)?.recent)
    expect(new Set(lastValues.map(values => JSON.stringify(values))).size).toBe(2)
    for (const [index, values] of lastValues.entries()) {
      const cluster = clusterOf(`Student ${index + 1}`)
      const watch = watchMetrics(mission, roundStartOf({ seed: 1, nodes: 3, level: 'L3' }))
      for (const fact of factsOf(instructor, cluster)) watch.onFact(fact)
      const { recent } = watch.valuesAt(instructor.all('times').at(-1)!.nowMs[cluster]!)
      expect([cluster, values]).toEqual([cluster, recent])
    }
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('resends metrics on a rejoin, and sends none at other levels', async () => {
    const { opened, instructor, students } = await createTestClass(server.url, 1)
    const page = students[0]!
    const { token } = await page.first('welcome')
    const ids = Object.keys(missions['heartbeat']?.scoring.metrics ?? {})
    for (const level of ['L0', 'L1', 'L2'] as const) {
      const from = framesOf(page.room.sessionId).length
      await startRound(instructor, 3, false, { mission: 'heartbeat', level })
      const times = instructor.all('times').length
      await server.clock.advanceUntil('some time', () => instructor.all('times').length > times + 4)
      const selves = page.all('self').length
      page.room.send('resync', {})
      await server.clock.advanceUntil('an answer', () => page.all('self').length > selves)
      const sent = framesToText(framesOf(page.room.sessionId).slice(from))
      expect(sent).toContain('heartbeat')
      for (const name of ['metrics', ...ids]) expect([name, sent.includes(name)]).toEqual([name, false])
      await server.apply(instructor.command({ kind: 'end' }))
      await until('the debrief', () => instructor.lobby.phase === 'debrief')
    }
    const before = page.all('metrics').length
    await startRound(instructor, 3, false, { mission: 'heartbeat', level: 'L3' })
    await server.clock.advanceUntil(
      'metrics while it runs',
      () => page.all('metrics').length > before && instructor.lobby.phase === 'round',
    )
    // The same search now finds the metrics, which shows that the check above can fail.
    expect(framesToText(framesOf(page.room.sessionId))).toContain('accuracy')
    await expectOk(instructor.command({ kind: 'pause' }))
    await page.leave()
    const again = await joinAt(server.url, opened.code, { role: 'student', name: 'Student 1', token })
    expect(Object.keys((await again.first('metrics')).recent)).toEqual(ids)
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
  })
})
