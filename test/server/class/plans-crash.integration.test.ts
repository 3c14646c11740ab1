import { expect, test } from 'vitest'
import type { PlannedFault } from '#shared/sim/model/plan.ts'
import {
  advanceToSimTime,
  endedFaultIds,
  makePlan,
  partitionStep,
  refusedWith,
  startedFaults,
} from '../harness/chaos.ts'
import { expectOk, joinAt, openClassAt, startRound, textOf, until } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'

/**
 * Returns a partition step that waits until there has been no leader for `forMs`, which holds in a cluster's first 30
 * s.
 */
const noLeaderStep = (forMs: number, id = 'lonely'): PlannedFault =>
  partitionStep(0, { id, when: { kind: 'no-leader', forMs } })

test("a custom plan survives a crash and replaces the mission's plan until it is cleared", async () => {
  const server = await startHeldServer()
  const opened = await openClassAt(server.url)
  const instructor = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
  // The plan arrives shortly after the join, so wait for it.
  expect((await instructor.first('plan')).plan).toBeNull()
  const own = makePlan([partitionStep(1_500, { id: 'early' }), { do: 'halt', atMs: 3_000 }, partitionStep(4_000)], {
    missionId: 'election',
    seed: 3,
  })
  await expectOk(instructor.command({ kind: 'plan', plan: own }))
  expect(instructor.all('plan').at(-1)).toEqual({ plan: own })
  await server.crashAndRestart()

  const host2 = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
  expect((await host2.first('plan')).plan).toEqual(own)
  const student = await joinAt(server.url, opened.code, { role: 'student', name: 'Ada' })
  await startRound(host2, 5, true)
  const begun = await server.clock.advanceUntil('both faults', () =>
    startedFaults(host2).length === 2 ? startedFaults(host2) : undefined,
  )
  expect(begun.map(({ fault, atMs }) => [fault, atMs])).toEqual([
    ['own.early', 1_500],
    ['own.plan2', 4_000],
  ])
  // The plan's own halt step healed the first fault without cancelling later steps.
  expect(endedFaultIds(host2)).toEqual(['own.early'])
  expect(await host2.command({ kind: 'plan', plan: null })).toEqual(refusedWith(textOf({ code: 'plan-locked' })))
  await server.apply(host2.command({ kind: 'end' }))
  await until('the debrief', () => host2.lobby.phase === 'debrief')
  await expectOk(host2.command({ kind: 'plan', plan: null }))
  expect(host2.all('plan').at(-1)).toEqual({ plan: null })
  host2.clearReceived()
  await startRound(host2, 5, true)
  await advanceToSimTime(server, host2, 6_000)
  expect(
    startedFaults(host2)
      .map(({ fault }) => fault)
      .join(' '),
  ).toMatch(/^(plan\d+ ?)+$/)
  await server.apply(host2.command({ kind: 'end' }))
  expect(student.all('plan')).toEqual([])
})

test('a plan resumes after a crash with its pending condition, and a halt persists', async () => {
  const server = await startHeldServer()
  const opened = await openClassAt(server.url)
  const instructor = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
  for (let n = 0; n < 6; n++) await joinAt(server.url, opened.code, { role: 'student', name: `Student ${n}` })
  const plan = makePlan([
    partitionStep(0, { id: 'mark', durationMs: 500 }),
    { do: 'halt', atMs: 1_000 },
    noLeaderStep(8_000),
  ])
  await expectOk(instructor.command({ kind: 'plan', plan }))
  await startRound(instructor, 5, true)
  await server.clock.advanceUntil(
    'the plan to begin',
    () => startedFaults(instructor, 0).length === 1 && startedFaults(instructor, 1).length === 1,
  )
  await server.apply(instructor.command({ kind: 'halt', cluster: 1 }))
  await advanceToSimTime(server, instructor, 4_000)
  await server.crashAndRestart()

  const host2 = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
  const { clusters } = await host2.first('instructorView')
  expect(startedFaults(host2).map(({ fault }) => fault)).toEqual(['own.mark'])
  // A new page receives the running plans with their start times and steps.
  expect(clusters.map(({ plans }) => plans.map(({ name, fromMs, steps }) => [name, fromMs, steps.length]))).toEqual([
    [['own', 0, 3]],
    [],
  ])
  await server.apply(
    host2.command(
      { kind: 'fault', cluster: 0, type: 'loss', params: { from: ['A'], to: ['B'], share: 10 }, durationMs: null },
      102,
    ),
  )
  await expectOk(host2.command({ kind: 'resume' }))
  const fault = await server.clock.advanceUntil('the condition to hold', () =>
    startedFaults(host2).find(started => started.fault === 'own.lonely'),
  )
  // The timing is unaffected, except that a queued input may delay the evaluation by a few ms.
  expect(fault.atMs).toBeGreaterThanOrEqual(8_000)
  expect(fault.atMs).toBeLessThan(8_200)
  // The plan's halt step does not run again, so the fault injected after the restart stays active.
  expect(endedFaultIds(host2)).toEqual(['own.mark'])
  await advanceToSimTime(server, host2, 11_000)
  expect(startedFaults(host2, 1).map(started => started.fault)).toEqual(['own.mark'])
  await server.apply(host2.command({ kind: 'end' }))
})
