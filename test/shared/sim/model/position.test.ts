import { describe, expect, test } from 'vitest'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { moveToPreferredSeats } from '#shared/classroom/seats.ts'
import { playHeadlessRound, withStartPosition } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { countVerdicts } from '#shared/review/debrief/ending.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { validateStartPosition } from '#shared/sim/model/start-position.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { missions } from '#shared/missions/index.ts'
import { missionOf } from '../../missions/contract/rounds.ts'
import { fakePosition } from './fake-position.ts'

const election = missionOf('election')
const termOf = (disk: object): number => (disk as { term: number }).term
const chaos: PlanStep[] = [
  { do: 'fault', atMs: 0, type: 'partition', params: { side: ['C'] }, durationMs: null },
  { do: 'halt', atMs: 0, when: { kind: 'reached', milestone: 'next-term' } },
]
const mission: Mission = {
  ...election,
  setup: {
    ...election.setup,
    positions: {
      late: fakePosition({
        initialState: (_id, { disk, memory }) => ({ disk: { ...disk, term: 7 }, memory }),
        milestones: { 'next-term': { isReached: disks => disks.some(disk => termOf(disk) > 7) } },
        faultPlan: chaos,
      }),
    },
  },
}
const plan: HeadlessOptions = {
  seed: 1,
  nodes: 3,
  durationMs: 90_000,
  rules: 'good',
  chaos: 'default',
  position: 'late',
}

function factsOf(options: HeadlessOptions): Fact[] {
  const facts: Fact[] = []
  playHeadlessRound(mission, options, fact => facts.push(fact))
  return facts
}

describe('a start position', () => {
  test('has milestones that a halt can wait for, which are never reached without the position', () => {
    const facts = factsOf(plan)
    const reachedMs = facts.find(fact => fact.kind === 'stored' && termOf(fact.disk as object) > 7)?.atMs ?? NaN
    const healedMs = facts.find(({ kind }) => kind === 'fault-ended')?.atMs ?? NaN
    expect(reachedMs).toBeGreaterThan(5_000)
    expect(Math.abs(healedMs - reachedMs)).toBeLessThanOrEqual(500)
    const { position: _none, ...plain } = plan
    const file = { format: PLAN_FORMAT, title: 'Late', missionId: null, seed: null, steps: chaos } as const
    expect(factsOf({ ...plain, chaos: file }).filter(({ kind }) => kind === 'fault-ended')).toEqual([])
  })

  test('lets a plan file name its milestones, and rejects unknown ones', () => {
    const file = { format: PLAN_FORMAT, title: 'Late', missionId: null, seed: null, steps: chaos } as const
    expect(parsePlan(missions, encodePlan(file), { mission })).toEqual({ ok: true, plan: file })
    expect(parsePlan(missions, encodePlan(file), { mission: election })).toMatchObject({
      ok: false,
      error: { path: 'steps[1].when.milestone', expected: { code: 'milestone', names: [] } },
    })
  })

  test.each([
    [mission, 'late', 3, null],
    [mission, undefined, 5, null],
    [mission, 'late', 5, 'The start position late has 3 nodes, not 5.'],
    [mission, 'toString', 3, 'election has no start position toString. It has late.'],
    [election, 'late', 3, 'election has no start position late, nor any other.'],
  ])('is rejected if it is unknown or needs another cluster size (%#)', (candidate, id, nodes, errorText) => {
    expect(validateStartPosition(candidate, id, nodes)).toBe(errorText)
  })

  test('is selected for a misconception that needs it', () => {
    const eager = { ...election.protocol.misconceptions['eager']!, position: 'late' }
    const withMisconception = { ...mission, protocol: { ...mission.protocol, misconceptions: { eager } } }
    const { position: _none, ...plain } = { ...plan, nodes: 7 }
    expect(withStartPosition(withMisconception, { ...plain, rules: 'eager' })).toMatchObject({
      position: 'late',
      nodes: 3,
    })
    expect(withStartPosition(withMisconception, plain)).toEqual(plain)
  })

  test.each([
    [
      ['x', 'y', null, null, null],
      ['x', null, null, null, 'y'],
    ],
    [
      [null, null, 'x', null, 'y'],
      ['x', null, null, null, 'y'],
    ],
    [
      [null, null, null, null, 'x'],
      ['x', null, null, null, null],
    ],
    [
      ['w', 'x', 'y', 'z', null],
      ['w', 'x', 'y', null, 'z'],
    ],
    [
      [null, null, null, null, null],
      [null, null, null, null, null],
    ],
  ])('moves students to its preferred seats, except those already there (%#)', (seats, seated) => {
    expect(moveToPreferredSeats({ name: 'Oak', seats }, ['A', 'E']).seats).toEqual(seated)
  })

  test('counts clusters by outcome, the most common first', () => {
    const outcomes = ['Lost.', 'Kept.', 'Kept.'].map(verdict => ({ verdict, story: '', lostFrom: {} }))
    expect(countVerdicts(outcomes)).toEqual([
      { verdict: 'Kept.', rounds: 2 },
      { verdict: 'Lost.', rounds: 1 },
    ])
  })
})
