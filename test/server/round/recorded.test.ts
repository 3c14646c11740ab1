import { beforeEach, expect, test } from 'vitest'
import { unpackFacts } from '#shared/recording/packed-facts.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { createTestClass, expectOk, joinAt, startRound } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer({ gracePeriodMs: 100 })
})

const factsOf = (instructor: TestPage, cluster: number): Fact[] =>
  unpackFacts(
    instructor
      .all('facts')
      .filter(message => message.cluster === cluster)
      .flatMap(message => message.facts),
  )

test('recordings replay to the displayed facts after any mix of instructor commands', async () => {
  const { opened, instructor, students } = await createTestClass(server.url, 4)
  await startRound(instructor, 3, true)
  const waitForSimMs = async (ms: number): Promise<void> => {
    const from = instructor.all('times').at(-1)?.nowMs[0] ?? 0
    await server.clock.advanceUntil(
      `${ms} ms to pass`,
      () => (instructor.all('times').at(-1)?.nowMs[0] ?? 0) >= from + ms,
    )
  }
  await waitForSimMs(2_000)
  for (const page of students) await server.apply(page.act({ kind: 'start-election' }))
  await server.apply(
    instructor.command({
      kind: 'fault',
      cluster: null,
      type: 'duplicate',
      params: { from: ['A', 'B', 'C'], to: ['A', 'B', 'C'], share: 50 },
      durationMs: null,
    }),
  )
  // At speed 4 watermarks are written far ahead, so a step while paused logs an earlier one.
  for (const cluster of [null, 0, 1]) {
    await expectOk(instructor.command({ kind: 'pause' }))
    for (let n = 0; n < 3; n++) await expectOk(instructor.command({ kind: 'step', cluster }))
    await expectOk(instructor.command({ kind: 'resume' }))
    await waitForSimMs(1_000)
  }
  await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
  await server.apply(
    instructor.command({ kind: 'fault', cluster: 1, type: 'crash', params: { nodes: ['B'] }, durationMs: 1_000 }),
  )
  await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
  const { token } = await students[3]!.first('welcome')
  await students[3]!.leave()
  await server.clock.advanceUntil('the bot', () =>
    [0, 1].some(cluster =>
      factsOf(instructor, cluster).some(fact => fact.kind === 'seat-changed' && fact.playedBy === 'bot'),
    ),
  )
  await joinAt(server.url, opened.code, { role: 'student', name: '', token })
  await server.clock.advanceUntil('the student', () =>
    [0, 1].some(cluster =>
      factsOf(instructor, cluster).some(fact => fact.kind === 'seat-changed' && fact.playedBy === 'student'),
    ),
  )
  await server.apply(instructor.command({ kind: 'halt', cluster: null }))
  await waitForSimMs(2_000)
  await server.apply(instructor.command({ kind: 'end' }))
  const { recordings } = await instructor.first('recordings')
  expect(recordings).toHaveLength(2)
  for (const { id, cluster } of recordings) {
    const read = parseRecording(await (await fetch(`${server.url}/api/recordings/${id}`)).text())
    if (!read.ok) throw new Error(read.error)
    const { damage, digestOk, closed, facts } = replay(read.recording, read.damage)
    expect({ damage, digestOk, closed }).toEqual({ damage: null, digestOk: true, closed: true })
    expect(facts).toEqual(factsOf(instructor, cluster))
  }
})
