import { describe, expect, test } from 'vitest'
import type { Cluster } from '#server/round/cluster/cluster.ts'
import { NO_FAULT_PLAN } from '#server/round/cluster/planned-inputs.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { restoreCluster } from '../harness/restore.ts'

/** Watermarks are written up to one second ahead, which is four simulated seconds at speed 4. */
const WATERMARK: RecordingEntry = { t: 'watermark', toMs: 10_000 }
const PLAN_START_MS = 500

const mission = missions['election'] as Mission
const settings = createSettings(mission, 1, 3, 60_000, 'L0', ['student', 'student', 'student'])
const partitionStep = (step: Partial<PlannedFault>): PlannedFault => ({
  do: 'fault',
  id: 'cut',
  atMs: 0,
  type: 'partition',
  params: { side: ['A'] },
  durationMs: null,
  ...step,
})
const planEntry = (...steps: PlanStep[]): RecordingEntry => ({
  t: 'input',
  input: { kind: 'plan', atMs: PLAN_START_MS, id: 'p1', steps, seed: 1 },
})

/** Restores a paused cluster from these entries, and collects the planned inputs that are due. */
function restoreFrom(...entries: RecordingEntry[]): { cluster: Cluster; due: Input[] } {
  const due: Input[] = []
  const cluster = restoreCluster(0, createHeader(mission, 1, settings, 'Heron', 1), entries, 1, NO_FAULT_PLAN, {
    fact() {},
    entry() {},
    due: input => due.push(input),
  })
  cluster.advance(0)
  return { cluster, due }
}

test('a restore stops at an unlogged plan step, although the watermark is later', () => {
  const { cluster, due } = restoreFrom(planEntry(partitionStep({ atMs: 7_000 })), WATERMARK)
  expect(cluster.nowMs).toBe(PLAN_START_MS + 7_000)
  expect(due).toEqual([expect.objectContaining({ kind: 'fault', id: 'p1.cut', atMs: PLAN_START_MS + 7_000 })])
})

test('a restore evaluates a condition at its original time', () => {
  const { cluster, due } = restoreFrom(
    planEntry(partitionStep({ when: { kind: 'no-leader', forMs: 8_000 } })),
    WATERMARK,
  )
  expect(cluster.nowMs).toBe(PLAN_START_MS + 8_000)
  expect(due.map(({ atMs }) => atMs)).toEqual([PLAN_START_MS + 8_000])
})

test('a restore resubmits neither a logged step nor one that a halt cancelled', () => {
  const fault: RecordingEntry = {
    t: 'input',
    input: { kind: 'fault', atMs: 7_500, id: 'p1.cut', type: 'partition', params: { side: ['A'] }, durationMs: null },
  }
  const halt: RecordingEntry = { t: 'input', input: { kind: 'halt', atMs: 7_520 } }
  for (const last of [fault, halt]) {
    const { cluster, due } = restoreFrom(planEntry(partitionStep({ atMs: 7_000 })), last, WATERMARK)
    expect(cluster.nowMs).toBe(WATERMARK.t === 'watermark' ? WATERMARK.toMs : 0)
    expect(due).toEqual([])
  }
})

test('a plan that version 3.0 recorded in place of another cancels its steps, and leaves its faults running', () => {
  const fault: RecordingEntry = {
    t: 'input',
    input: { kind: 'fault', atMs: 500, id: 'p1.cut', type: 'partition', params: { side: ['A'] }, durationMs: null },
  }
  const replacement: RecordingEntry = {
    t: 'input',
    input: { kind: 'plan', atMs: 1_000, id: 'p2', steps: [partitionStep({ atMs: 7_000 })], seed: 1, instead: true },
  }
  const replaced = planEntry(partitionStep({}), partitionStep({ id: 'later', atMs: 3_000 }))
  const { cluster, due } = restoreFrom(replaced, fault, replacement, WATERMARK)
  expect(due).toMatchObject([{ id: 'p2.cut', atMs: 8_000 }])
  expect(cluster.sim.world.faults).toMatchObject([{ id: 'p1.cut' }])
})

describe("a plan's halt", () => {
  const entryOf = (input: Input): RecordingEntry => ({ t: 'input', input })
  const partitionEntry = (id: string, node: string, durationMs: number | null) =>
    entryOf({ kind: 'fault', atMs: 1_000, id, type: 'partition', params: { side: [node] }, durationMs })
  const entries = [
    planEntry({ do: 'halt', atMs: 7_000 }),
    partitionEntry('plan0', 'A', null),
    partitionEntry('plan1', 'B', 20_000),
    partitionEntry('h1', 'C', null),
    entryOf({ kind: 'extend-fault', atMs: 2_000, id: 'plan1', byMs: null }),
  ]

  test('leaves the faults that the instructor started or extended, and is not submitted again', () => {
    const halts = restoreFrom(...entries, WATERMARK).due.map(entryOf)
    const { cluster, due } = restoreFrom(...entries, ...halts, WATERMARK)
    expect([cluster.sim.world.faults.map(({ id }) => id), due]).toEqual([['plan1', 'h1'], []])
  })

  test('still ends every fault if an earlier version recorded it', () => {
    const { cluster } = restoreFrom(...entries, entryOf({ kind: 'halt', atMs: 7_500, step: 'p1.plan0' }), WATERMARK)
    expect(cluster.sim.world.faults).toEqual([])
  })
})
