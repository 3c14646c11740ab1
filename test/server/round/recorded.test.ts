import { afterAll, beforeAll, expect, test } from 'vitest'
import { unpackFacts } from '#shared/recording/compact-facts.ts'
import { parseRecording, replay } from '#shared/recording/replay.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { classOf, done, joinAt, serve, startRound, until } from '../harness/classroom.ts'
import type { Served, TestPage } from '../harness/classroom.ts'

let served: Served
beforeAll(async () => {
  served = await serve({ gracePeriodMs: 100 })
})
afterAll(async () => {
  await served.stop()
})

const factsOf = (instructor: TestPage, cluster: number): Fact[] =>
  unpackFacts(
    instructor
      .all('facts')
      .filter(one => one.cluster === cluster)
      .flatMap(one => one.facts),
  )

test('recordings replay to the displayed facts after any mix of instructor commands', async () => {
  const { opened, instructor, students } = await classOf(served.url, 4)
  await startRound(instructor, 3, true)
  const passed = async (ms: number): Promise<void> => {
    const from = instructor.all('times').at(-1)?.nowMs[0] ?? 0
    await until(`${ms} ms to pass`, () => (instructor.all('times').at(-1)?.nowMs[0] ?? 0) >= from + ms)
  }
  await passed(2_000)
  for (const page of students) await done(page.act({ kind: 'stand' }))
  await done(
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
    await done(instructor.command({ kind: 'pause' }))
    for (let n = 0; n < 3; n++) await done(instructor.command({ kind: 'step', cluster }))
    await done(instructor.command({ kind: 'resume' }))
    await passed(1_000)
  }
  await done(instructor.command({ kind: 'speed', speed: 0.25 }))
  await done(
    instructor.command({ kind: 'fault', cluster: 1, type: 'crash', params: { nodes: ['B'] }, durationMs: 1_000 }),
  )
  await done(instructor.command({ kind: 'speed', speed: 4 }))
  const { token } = await students[3]!.first('welcome')
  await students[3]!.leave()
  await until('the bot', () =>
    [0, 1].some(cluster =>
      factsOf(instructor, cluster).some(fact => fact.kind === 'seat-changed' && fact.playedBy === 'bot'),
    ),
  )
  await joinAt(served.url, opened.code, { role: 'student', name: '', token })
  await until('the student', () =>
    [0, 1].some(cluster =>
      factsOf(instructor, cluster).some(fact => fact.kind === 'seat-changed' && fact.playedBy === 'student'),
    ),
  )
  await done(instructor.command({ kind: 'halt', cluster: null }))
  await passed(2_000)
  await done(instructor.command({ kind: 'end' }))
  const { recordings } = await instructor.first('recordings')
  expect(recordings).toHaveLength(2)
  for (const { id, cluster } of recordings) {
    const read = parseRecording(await (await fetch(`${served.url}/api/recordings/${id}`)).text())
    if (!read.ok) throw new Error(read.error)
    const { damage, digestOk, closed, facts } = replay(read.recording, read.damage)
    expect({ damage, digestOk, closed }).toEqual({ damage: null, digestOk: true, closed: true })
    expect(facts).toEqual(factsOf(instructor, cluster))
  }
})
