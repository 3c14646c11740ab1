import { describe, expect, test } from 'vitest'
import { currentCue, plannedCues, questionTimeMs } from '#client/model/faults/runbook.ts'
import type { PlayedFaults, Runbook } from '#client/model/faults/runbook.ts'
import { jitterSteps } from '#shared/chaos/mission-plan.ts'
import { repeatPerLap } from '#shared/chaos/repeat-plan.ts'
import { adversaryBetween, cued, faultBetween, partitionBetween } from '#shared/missions/kit/stages.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'

const END_MS = 2 * LAP_MS
const runbook: Runbook = {
  cues: {
    opening: { text: 'opening' },
    cut: { text: 'cut', question: 'Why?' },
    healed: { text: 'healed' },
    crash: { text: 'crash' },
  },
  steps: repeatPerLap(END_MS, () => [
    cued(partitionBetween(10_000, 60_000, 'leader'), { start: 'cut', end: 'healed' }),
    cued(faultBetween(20_000, 30_000, 'crash', { nodes: ['any'] }), { start: 'crash' }),
  ]),
}
const own = { name: '', fromMs: 0, seed: null, steps: jitterSteps(runbook.steps, 1) }
const other = { ...own, name: 'p1', steps: [{ ...partitionBetween(10_000, 60_000, 'half'), id: 'plan0' }] }

const partition = (id: string, startedMs = 14_000, endedMs: number | null = null) => ({
  id,
  type: 'partition',
  startedMs,
  endedMs,
})
const crash = (endedMs: number | null) => ({ id: 'plan1', type: 'crash', startedMs: 20_000, endedMs })
const healed = partition('plan0', 14_000, 64_000)
const played = (change: Partial<PlayedFaults>): PlayedFaults => ({
  plans: [own],
  faults: [],
  leaderlessFaults: new Set(),
  ...change,
})

describe('currentCue', () => {
  test.each<[string, string, Partial<PlayedFaults>]>([
    ['opening', 'while no step has started', {}],
    ['cut', 'once its fault has started', { faults: [partition('plan0')] }],
    ['healed', 'once its fault has ended', { faults: [healed] }],
    ['crash', 'during the later of two faults', { faults: [partition('plan0'), crash(null)] }],
    ['cut', 'again after the shorter of two faults', { faults: [partition('plan0'), crash(30_000)] }],
    ['none', 'after a fault without a cue for its end', { faults: [crash(30_000)] }],
    ['cut', 'in the second lap', { faults: [healed, partition('plan0-2', 310_000)] }],
    ['none', 'during a manual partition after the heal', { faults: [healed, partition('h1', 70_000)] }],
    ['none', 'after a halt', { plans: [] }],
    ['none', 'under another plan with a similar step', { plans: [other], faults: [partition('p1.plan0')] }],
    ['opening', 'if there was no leader to cut off', { faults: [healed], leaderlessFaults: new Set(['plan0']) }],
    ['crash', 'even if nobody led', { faults: [crash(null)], leaderlessFaults: new Set(['plan1']) }],
  ])('is %s %s', (text, _, change) => expect(currentCue(runbook, played(change))?.cue.text ?? 'none').toBe(text))

  test('is the opening in a start position without faults', () =>
    expect(currentCue({ ...runbook, steps: [] }, played({ plans: [] }))?.cue.text).toBe('opening'))
})

test.each<[string, Partial<PlayedFaults>, number | null]>([
  ['is still to come while its step waits', {}, Infinity],
  ['came up when its first fault really started', { faults: [healed, partition('plan0-2', 310_000)] }, 14_000],
  ['never comes up if its faults are cancelled', { plans: [{ ...own, cancelledIds: ['plan0', 'plan0-2'] }] }, null],
  ['never comes up under another plan', { plans: [other] }, null],
])('a question %s', (_, change, atMs) => expect(questionTimeMs(runbook, played(change), 'Why?')).toBe(atMs))

describe('plannedCues', () => {
  const listed = (endMs: number) => plannedCues(runbook, endMs).map(({ cue, atMs }) => `${atMs / 1_000} ${cue.text}`)

  test('lists each cue once, in order', () =>
    expect(listed(END_MS)).toEqual(['0 opening', '10 cut', '20 crash', '60 healed']))

  test('names a fault that has no cue', () => {
    const steps = [adversaryBetween(0, END_MS), faultBetween(5_000, 9_000, 'crash', { nodes: ['A'] })]
    expect(plannedCues({ cues: {}, steps }, END_MS)).toEqual([{ cue: { text: 'Crash' }, atMs: 5_000 }])
  })

  test('omits what comes after the end', () => expect(listed(20_000)).toEqual(['0 opening', '10 cut']))
})
