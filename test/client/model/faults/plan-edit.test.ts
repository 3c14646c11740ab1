import { describe, expect, test } from 'vitest'
import {
  pendingSteps,
  withStepMoved,
  dropStartedSteps,
  pendingStepsToPlan,
  dropStartedOrPastSteps,
  addStep,
  withoutStep,
} from '#client/model/faults/plan-edit.ts'
import { FRAGMENT_CHARS_MAX } from '#client/storage/packed-fragment.ts'
import { decodePlanFragment } from '#client/model/faults/read-plan.ts'
import { planFragmentOf } from './plan-link.ts'
import { jitterSteps } from '#shared/chaos/mission-plan.ts'
import { repeatPerLap, randomStepsForLap } from '#shared/chaos/repeat-plan.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { ObservedFault } from '#client/model/cluster/observed-faults.ts'
import { testPlanOf } from '../../../shared/missions/test-plans.ts'

/** Ten minutes at ten times normal speed. */
const LONGEST_ROUND_MS = 6_000_000

const election = missions['election'] as Mission
const endMs = 600_000
const partitionStep = (atMs: number, overrides: Partial<PlannedFault> = {}): PlannedFault => ({
  do: 'fault',
  atMs,
  type: 'partition',
  params: { side: ['leader'] },
  durationMs: 20_000,
  ...overrides,
})
const activePlan = (steps: readonly PlanStep[], name = '', fromMs = 0): ActivePlan => ({
  name,
  fromMs,
  steps,
  seed: null,
})
const plan = (steps: readonly PlanStep[], title = 'Thursday'): FaultPlan => ({
  format: PLAN_FORMAT,
  title,
  missionId: 'election',
  seed: 7,
  steps,
})
const times = (pending: readonly { atMs: number }[]): number[] => pending.map(({ atMs }) => atMs)

describe('editing pending steps', () => {
  const pending = pendingSteps(
    [
      activePlan([partitionStep(30_000), partitionStep(90_000), { do: 'halt', atMs: 200_000 }]),
      activePlan([partitionStep(10_000)], 'p7', 60_000),
    ],
    [],
    40_000,
    endMs,
  )

  test('lists the steps of all plans in time order, without past ones', () =>
    expect(times(pending)).toEqual([70_000, 90_000, 200_000]))
  test('moves a step, also past others, but not before now or beyond the round', () => {
    const key = pending[0]!.key
    expect(times(withStepMoved(pending, key, 1_000, 40_000, endMs))).toEqual([71_000, 90_000, 200_000])
    const late = withStepMoved(pending, key, 30_000, 40_000, endMs)
    expect([times(late), late[1]!.key]).toEqual([[90_000, 100_000, 200_000], key])
    expect(times(withStepMoved(pending, key, -60_000, 40_000.4, endMs))[0]).toBe(40_001)
    expect(times(withStepMoved(pending, pending[2]!.key, 900_000, 40_000, endMs))[2]).toBe(599_000)
    expect(withStepMoved(pending, 'nothing', 1_000, 0, endMs)).toEqual(pending)
  })
  test('removes a step and inserts one in time order', () => {
    expect(times(withoutStep(pending, pending[1]!.key))).toEqual([70_000, 200_000])
    expect(times(addStep(pending, partitionStep(0, { type: 'pause', params: { nodes: ['any'] } }), 80_000.2))).toEqual([
      70_000, 80_001, 90_000, 200_000,
    ])
  })
  test(
    'the visible steps always fit in one valid plan, even for a long round or random faults',
    { tags: 'slow' },
    () => {
      for (const mission of Object.values(missions)) {
        const nodes = mission.setup.nodes.max
        for (const steps of [
          jitterSteps(testPlanOf(mission), 1),
          ...[1, 2, 3, 4, 5].map(seed => randomStepsForLap(mission, seed, nodes)),
        ]) {
          const all = [activePlan(repeatPerLap(LONGEST_ROUND_MS, () => steps))]
          for (const nowMs of [0, 100_000, 1_000_000]) {
            const visibleSteps = pendingSteps(all, [], nowMs, LONGEST_ROUND_MS)
            const replacement = pendingStepsToPlan('x'.repeat(80), visibleSteps, [], nowMs)
            expect(visibleSteps.length).toBeGreaterThan(8)
            expect(parsePlan(missions, replacement, { mission, nodes })).toMatchObject({ ok: true })
          }
        }
      }
    },
  )
  test('converts to a valid plan with the same steps at the same absolute times', () => {
    const replacement = pendingStepsToPlan('Rest', pending, [], 50_000)
    expect(parsePlan(missions, replacement, { mission: election, nodes: 5 })).toEqual({ ok: true, plan: replacement })
    expect(replacement.steps.map(({ atMs }) => atMs)).toEqual([20_000, 40_000, 150_000])
    expect(replacement.steps[2]).toEqual({ do: 'halt', atMs: 150_000 })
    expect(replacement.steps[0]).toMatchObject({ type: 'partition', params: { side: ['leader'] }, durationMs: 20_000 })
    // An overdue step runs at once.
    expect(pendingStepsToPlan('Rest', pending, [], 75_000).steps[0]!.atMs).toBe(0)
  })

  test('preserves an `after` condition, or converts it to a time if its target has started', () => {
    const waiting = [
      activePlan(
        [
          partitionStep(10_000, { id: 'first' }),
          partitionStep(60_000, { id: 'second' }),
          partitionStep(0, { id: 'x', when: { kind: 'after', fault: 'first', ms: 5_000 } }),
          partitionStep(0, { id: 'y', when: { kind: 'after', fault: 'second', ms: 3_000 } }),
        ],
        'p3',
        0,
      ),
    ]
    const fault = {
      fact: 4,
      fault: 1,
      id: 'p3.first',
      type: 'partition',
      params: {},
      startedMs: 10_000,
      endedMs: null,
      endsAtMs: 30_000,
    } as never
    const replacement = pendingStepsToPlan('Rest', pendingSteps(waiting, [fault], 20_000, endMs), [fault], 20_000)
    expect(parsePlan(missions, replacement, { mission: election, nodes: 5 })).toMatchObject({ ok: true })
    const [freed, conditionalSteps, second] = replacement.steps as [PlannedFault, PlannedFault, PlannedFault]
    expect([freed.when, freed.atMs]).toEqual([undefined, 15_000])
    expect(conditionalSteps.when).toEqual({ kind: 'after', fault: second.id, ms: 3_000 })
    // The same id in another plan is a different fault.
    const other = pendingStepsToPlan(
      'Rest',
      pendingSteps([activePlan([partitionStep(50_000, { id: 'first' })], 'p4'), ...waiting], [], 5_000, endMs),
      [],
      5_000,
    )
    expect(parsePlan(missions, other, { mission: election, nodes: 5 })).toMatchObject({ ok: true })
    const named = other.steps.find(
      step => step.do === 'fault' && step.when?.kind === 'after' && step.when.ms === 5_000,
    ) as PlannedFault
    expect(
      other.steps.find(step => step.do === 'fault' && named.when?.kind === 'after' && step.id === named.when.fault),
    ).toMatchObject({ atMs: 5_000 })
  })

  const startedFault = (id: string, startedMs: number) =>
    ({
      fact: 9,
      fault: 2,
      id,
      type: 'partition',
      params: {},
      startedMs,
      endedMs: null,
      endsAtMs: startedMs + 20_000,
    }) as never
  const conditionalSteps = pendingSteps(
    [
      activePlan([
        partitionStep(30_000, { id: 'w', when: { kind: 'leader', forMs: 5_000 } }),
        partitionStep(70_000),
        { do: 'halt', atMs: 90_000 },
      ]),
    ],
    [],
    40_000,
    endMs,
  )

  test('retains a conditional step past its time until it starts, and drops other past steps', () => {
    expect(times(conditionalSteps)).toEqual([30_000, 70_000, 90_000])
    expect(times(dropStartedOrPastSteps(conditionalSteps, [], 80_000, 40_000))).toEqual([30_000, 90_000])
    expect(times(dropStartedOrPastSteps(conditionalSteps, [startedFault('w', 45_000)], 80_000, 40_000))).toEqual([
      90_000,
    ])
    // A start in a replacement plan also counts. An earlier start belongs to an earlier step with that id.
    expect(times(dropStartedOrPastSteps(conditionalSteps, [startedFault('p12.w', 45_000)], 50_000, 40_000))).toEqual([
      70_000, 90_000,
    ])
    expect(
      times(
        dropStartedOrPastSteps(
          conditionalSteps,
          [startedFault('p12.w', 35_000), startedFault('p12.cow', 45_000)],
          50_000,
          40_000,
        ),
      ),
    ).toEqual([30_000, 70_000, 90_000])
  })
  test('drops steps that started during an edit, but not overdue ones that have not started', () => {
    const plain = conditionalSteps[1]!
    expect(times(dropStartedSteps(conditionalSteps, [startedFault('plan1', 70_000)], 69_900))).toEqual([30_000, 90_000])
    expect(times(dropStartedSteps([{ ...plain, atMs: 69_950 }], [], 69_900))).toEqual([69_950])
  })
  test('preserves ids across plans and avoids the positional ids of halts', () => {
    const replacement = pendingStepsToPlan('Rest', conditionalSteps, [], 40_000)
    const again = pendingSteps(
      [{ name: 'p5', fromMs: 40_000, steps: replacement.steps, seed: null }],
      [],
      50_000,
      endMs,
    )
    expect(again.map(({ id }) => id).slice(0, 2)).toEqual(['w', 'plan1'])
    const early = pendingStepsToPlan(
      'Rest',
      [
        conditionalSteps[2]!,
        ...[0, 1].map(n => ({ ...conditionalSteps[1]!, id: `plan${n}` })),
        { ...conditionalSteps[1]!, plan: { name: 'p9', fromMs: 0 } },
      ],
      [],
      40_000,
    )
    expect(early.steps.map(step => (step.do === 'fault' ? step.id : null))).toEqual([
      null,
      'plan0-2',
      'plan1',
      'plan1-2',
    ])
    expect(parsePlan(missions, early, { mission: election, nodes: 5 })).toMatchObject({ ok: true })
  })
})

describe('plan in a URL', () => {
  test('is read from a link of version 1.1', async () => {
    for (const item of [
      plan([partitionStep(1_000), { do: 'halt', atMs: 90_000 }]),
      plan([], 'Ñandú "1" & <b>'),
      plan(Array.from({ length: 40 }, (_, n) => partitionStep(n * 1_000, { id: `s${n}` }))),
    ]) {
      const fragment = planFragmentOf(item)
      expect(await decodePlanFragment(fragment)).toEqual({ ok: true, plan: item })
    }
  })
  test('returns null without a plan and an error for a corrupt one, and never throws', async () => {
    for (const none of ['', '#', '#ABC234', '#ABC234.secret', 'plan=x'])
      expect(await decodePlanFragment(none)).toBeNull()
    const whole = planFragmentOf(plan([partitionStep(1_000)]))
    for (const broken of [
      '#plan=',
      '#plan=%%%',
      '#plan=AAAA',
      whole.slice(0, -3),
      `${whole}.`,
      `#plan=${'A'.repeat(FRAGMENT_CHARS_MAX)}`,
    ])
      expect(await decodePlanFragment(broken)).toEqual({ ok: false, error: null })
    const wrong = planFragmentOf({ ...plan([]), format: 'netsplit-plan/9' } as never)
    expect(await decodePlanFragment(wrong)).toMatchObject({
      ok: false,
      error: { code: 'other-format', actual: { code: 'value', text: '"netsplit-plan/9"' } },
    })
  })
  test('rejects a decompression bomb', async () => {
    const bomb = planFragmentOf({ ...plan([]), title: ' '.repeat(60_000) })
    expect(await decodePlanFragment(bomb)).toMatchObject({ ok: false })
    const packed = new Uint8Array(
      await new Response(
        new Blob([new Uint8Array(5_000_000)]).stream().pipeThrough(new CompressionStream('deflate-raw')),
      ).arrayBuffer(),
    )
    const huge = `#plan=${btoa(String.fromCharCode(...packed))
      .replaceAll('+', '-')
      .replaceAll('/', '_')
      .replace(/=+$/, '')}`
    expect(huge.length).toBeLessThan(FRAGMENT_CHARS_MAX)
    expect(await decodePlanFragment(huge)).toEqual({ ok: false, error: null })
  })
})

test('a conditional halt stays pending while an earlier fault is active, and retains its condition', () => {
  const halt: PlanStep = { do: 'halt', atMs: 30_000, when: { kind: 'reached', milestone: 'mended' } }
  const activeFault = { id: 'cut', startedMs: 0, endedMs: null } as ObservedFault
  const pendingWith = (fault: ObservedFault) => pendingSteps([activePlan([halt])], [fault], 50_000, endMs)
  expect(pendingStepsToPlan('Rest', pendingWith(activeFault), [activeFault], 50_000).steps).toEqual([
    { ...halt, atMs: 0 },
  ])
  expect(pendingWith({ ...activeFault, endedMs: 45_000 })).toEqual([])
})
