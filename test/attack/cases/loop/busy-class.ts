// Attacks by an instructor whose class costs the server as much as a class can.

import { setTimeout as sleep } from 'node:timers/promises'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { PLAN_STEPS_MAX } from '#shared/chaos/plan.ts'
import { CLUSTER_SIZE_MAX, STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { createTestClass, expectOk, factsOf, joinAt, until } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import type { Attack, AttackContext } from '../../attack.ts'

const INSTRUCTOR_PAGES = 7
const ATTACK_MS = { test: 600, measured: 6_000 }
const STUDENTS = { test: 10 * CLUSTER_SIZE_MAX, measured: STUDENTS_MAX }
/** The most CPU time for which the event loop may be busy without a break. */
const STALL_CPU_MS_MAX = 75

/** Starts a round of a full class at the highest speed. `openPages` opens the other instructor views. */
async function startFullClass({ target: { url }, loadSize }: AttackContext, missionId: string, plan?: FaultPlan) {
  const { opened, instructor, students } = await createTestClass(url, loadSize(STUDENTS))
  const openPage = (device: string): Promise<TestPage> =>
    joinAt(url, opened.code, { role: 'instructor', secret: opened.secret, device })
  await expectOk(instructor.command({ kind: 'set-up', missionId, level: 'L2', clusterSize: CLUSTER_SIZE_MAX }))
  if (plan !== undefined) await expectOk(instructor.command({ kind: 'plan', plan }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
  const openPages = (): Promise<TestPage[]> =>
    Promise.all(Array.from({ length: INSTRUCTOR_PAGES - 1 }, (_, n) => openPage(`page${n}`)))
  return { instructor, students, openPages }
}

async function assertNoStall({ target, assertFast }: AttackContext): Promise<string> {
  const { stallCpuMs, loopCpuMs } = await target.health()
  const summary = `the event loop worked for ${loopCpuMs.toFixed(0)} ms, at most ${stallCpuMs.toFixed(0)} ms at a time`
  assertFast(stallCpuMs < STALL_CPU_MS_MAX, summary)
  return summary
}

async function endRound(instructor: TestPage): Promise<void> {
  await expectOk(instructor.command({ kind: 'end' }))
  await until('the recordings', () => instructor.all('recordings').length > 0)
}

export const fastFullClass: Attack = {
  description: 'seven instructor views follow a full class at ten times normal speed, and the round ends',
  isHeavy: true,
  async run(context) {
    const { target, loadSize } = context
    const { instructor, students, openPages } = await startFullClass(context, 'heartbeat')
    await target.health()
    await sleep(loadSize(ATTACK_MS) / 2)
    const pages = await openPages()
    await sleep(loadSize(ATTACK_MS))
    await endRound(instructor)
    const summary = await assertNoStall(context)
    await Promise.all([instructor, ...pages, ...students].map(page => page.leave()))
    return summary
  },
}

/** A plan with as many steps as a plan can have, all due at once. */
const LARGE_PLAN: FaultPlan = {
  format: PLAN_FORMAT,
  title: 'Large',
  missionId: null,
  seed: null,
  steps: Array.from({ length: PLAN_STEPS_MAX }, () => ({
    do: 'fault',
    atMs: 8_000,
    type: 'crash',
    params: { nodes: ['A'] },
    durationMs: 1,
  })),
}

export const largePlan: Attack = {
  description: 'all steps of the largest fault plan fall due at once in every cluster',
  isHeavy: true,
  async run(context) {
    const { target, loadSize } = context
    const { instructor, students, openPages } = await startFullClass(context, 'election', LARGE_PLAN)
    await expectOk(instructor.command({ kind: 'pause' }))
    const pages = await openPages()
    await target.health()
    await expectOk(instructor.command({ kind: 'resume' }))
    await until('the faults', () => factsOf(instructor, 0).some(({ kind }) => kind === 'fault-started'))
    await sleep(loadSize(ATTACK_MS))
    const summary = await assertNoStall(context)
    await endRound(instructor)
    await Promise.all([instructor, ...pages, ...students].map(page => page.leave()))
    return summary
  },
}
