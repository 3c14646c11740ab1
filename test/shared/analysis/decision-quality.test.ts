import { describe, expect, test } from 'vitest'
import { computeQuality, qualityPercent, qualitySummaryAt } from '#shared/analysis/decisions/decision-quality.ts'
import type { SeatQuality } from '#shared/analysis/decisions/decision-quality.ts'
import type { Decision } from '#shared/analysis/decisions/judge-decision.ts'
import { DECIDE_MS } from '#shared/analysis/decisions/offers.ts'
import { replay } from '#shared/recording/replay.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { play } from './decisions.ts'
import type { Play } from './decisions.ts'
import { firstOf } from '../../draws.ts'
import { engineMissions } from '../../missions.ts'

const SEEDS = firstOf([1, 2, 3, 4, 5, 6], 2)
const missions = Object.entries(engineMissions)
const levels: readonly Level[] = ['L0', 'L1', 'L2']

/** Collects a student's decisions over several rounds. */
function over(mission: Mission, how: Omit<Play, 'seed'>): { offered: number; agreed: number; decisions: Decision[] } {
  const all = SEEDS.flatMap(seed => play(mission, { seed, ...how }).watched ?? [])
  return {
    offered: all.reduce((sum, one) => sum + one.offered, 0),
    agreed: all.reduce((sum, one) => sum + one.agreed, 0),
    decisions: all.flatMap(({ decisions }) => decisions),
  }
}
const formatDecision = ({ atMs, about, choice }: Decision): string => `${atMs} ${about}: ${choice}`
const election = scenarios['election'] as Mission
const heartbeat = scenarios['heartbeat'] as Mission

describe.each(missions)('decision quality in %s', (_id, mission) => {
  test.each(levels)('a student who follows the rules at %s makes no unsound action', level => {
    const { decisions, offered, agreed } = over(mission, { level, who: 'good' })
    expect(decisions.filter(one => !one.isSound && one.choice !== 'nothing').map(formatDecision)).toEqual([])
    expect(offered).toBeGreaterThan(0)
    expect(agreed / offered).toBeGreaterThan(0.98)
  })

  test('an idle student makes only `nothing` decisions, many of them unsound', () => {
    const { decisions, offered, agreed } = over(mission, { level: 'L2', who: 'idle' })
    expect([...new Set(decisions.map(({ choice }) => choice))]).toEqual(['nothing'])
    expect(agreed / offered).toBeLessThan(0.7)
  })
})

test.each<[string, string, Level, string]>([
  ['election', 'double-voter', 'L2', 'grant'],
  ['election', 'overconfident', 'L2', 'serve'],
  ['election', 'eager', 'L1', 'lead'],
  ['heartbeat', 'impatient', 'L2', 'suspect'],
  ['heartbeat', 'trusting', 'L2', 'nothing'],
  ['heartbeat', 'no-forgiveness', 'L1', 'nothing'],
  ['logical-clocks', 'no-tick', 'L1', 'apply'],
  ['logical-clocks', 'arrival-order', 'L1', 'apply'],
  ['logical-clocks', 'total-means-causal', 'L2', 'answer'],
  ['quorum-store', 'write-one', 'L2', 'set-quorum'],
  ['quorum-store', 'no-overlap', 'L2', 'set-quorum'],
  ['quorum-store', 'last-clock-wins', 'L2', 'store-by-clock'],
  ['quorum-store', 'no-write-back', 'L2', 'reply-value'],
])('%s: misconception %s at %s makes only its %s decisions unsound', (id, who, level, choice) => {
  const { decisions } = over(scenarios[id] as Mission, { level, who })
  const wrong = decisions.filter(({ isSound: agreed }) => !agreed)
  expect([...new Set(wrong.map(one => one.choice))]).toEqual([choice])
  expect(wrong.filter(({ choice: one, applicableRules: would }) => one === 'nothing' && would.length === 0)).toEqual([])
})

describe('decision quality edge cases', () => {
  const first = (how: Partial<Play>, mission = election): SeatQuality =>
    play(mission, { seed: 3, level: 'L2', who: 'idle', chaos: false, ...how }).watched as SeatQuality

  test('gives the same result live and from the recording, without changing any fact', () => {
    for (const [, mission] of missions) {
      const { recording, watched, digest } = play(mission, { seed: 9, level: 'L1', who: 'good' })
      expect(computeQuality(recording, mission)).toEqual([watched])
      expect(computeQuality(recording, mission)).toEqual(computeQuality(recording, mission))
      expect([replay(recording).digest, replay(recording).digestOk]).toEqual([digest, true])
    }
  })

  test('counts inaction after 10 s of running time: a pause extends it and a crash cancels it', () => {
    const [one] = first({}).decisions
    if (one === undefined) throw new Error('a decision was offered')
    const beganMs = one.atMs - DECIDE_MS
    const fault = (type: string, durationMs: number) =>
      first({ more: [{ kind: 'fault', atMs: beganMs + 4_000, id: 'f', type, params: { nodes: ['A'] }, durationMs }] })
        .decisions[0]
    expect(fault('pause', 7_000)).toMatchObject({ fact: one.fact, atMs: one.atMs + 7_000 })
    expect(fault('crash', 7_000)?.fact).not.toBe(one.fact)
    // A bot that takes over the seat within ten seconds cancels the offer.
    const taken = (afterMs: number) =>
      first({ more: [{ kind: 'seat', atMs: beganMs + afterMs, seat: 0, playedBy: 'bot' }] })
    expect(taken(9_900).decisions).toEqual([])
    expect(taken(11_000).decisions).toEqual([one])
  })

  test('counts nothing while a bot plays, and omits seats that never had a student', () => {
    const { recording, watched } = play(election, {
      seed: 5,
      level: 'L2',
      who: 'idle',
      more: [{ kind: 'seat', atMs: 1, seat: 0, playedBy: 'bot' }],
    })
    expect([watched?.offered ?? 0, computeQuality(recording, election).filter(({ seat }) => seat > 0)]).toEqual([0, []])
    expect(qualityPercent({ offered: 0, agreed: 0 })).toBeNull()
  })

  test('evaluates an unprompted action by what the node knew', () => {
    const suspect = (atMs: number) =>
      first(
        { more: [{ kind: 'act', atMs, seat: 0, action: { kind: 'suspect', peer: 'B' } }] },
        heartbeat,
      ).decisions.find(({ choice }) => choice === 'suspect')
    expect(suspect(8_000)).toMatchObject({ isSound: false, about: 'alarm doubt-B' })
    const silent = first(
      {
        more: [
          { kind: 'fault', atMs: 20_000, id: 'c', type: 'crash', params: { nodes: ['B'] }, durationMs: 30_000 },
          { kind: 'act', atMs: 38_000, seat: 0, action: { kind: 'suspect', peer: 'B' } },
        ],
      },
      heartbeat,
    )
    expect(silent.decisions.find(({ choice }) => choice === 'suspect')).toMatchObject({ isSound: true })
  })

  test('does not blame an action taken while the node was paused or slow', () => {
    const wrong = (at: string, type: string, params = {}) =>
      first(
        {
          more: [
            { kind: 'fault', atMs: 30_000, id: 'f', type, params: { nodes: [at], ...params }, durationMs: 12_000 },
            { kind: 'act', atMs: 41_000, seat: 0, action: { kind: 'suspect', peer: 'B' } },
          ],
        },
        heartbeat,
      ).decisions.filter(({ choice, isSound: agreed }) => choice === 'suspect' && !agreed).length
    expect([wrong('A', 'pause'), wrong('A', 'slow-node', { workMs: 4_000 })]).toEqual([0, 0])
    expect([wrong('C', 'pause'), wrong('C', 'slow-node', { workMs: 4_000 })]).toEqual([1, 1])
  })

  test('counts quick successive changes to a parameter as one decision', () => {
    const set = (atMs: number, write: number) => ({
      kind: 'act' as const,
      atMs,
      seat: 0,
      action: { kind: 'set-quorum', read: 3, write },
    })
    const numbers = (...times: readonly (readonly [number, number])[]) =>
      first(
        { more: times.map(([atMs, write]) => set(atMs, write)), level: 'L3' },
        scenarios['quorum-store'],
      ).decisions.map(({ choice, isSound: agreed }) => `${choice} ${agreed}`)
    expect(numbers([1_000, 1], [2_000, 2], [3_000, 3])).toEqual(['set-quorum true'])
    expect(numbers([1_000, 3], [12_000, 1])).toEqual(['set-quorum true', 'set-quorum false'])
  })

  test('summarises the total counts and the first twelve mistakes', () => {
    const all = first({ who: 'idle', minutes: 20, chaos: true }, scenarios['quorum-store'])
    const summary = qualitySummaryAt({ onFact: () => undefined, result: () => [all] }, all.seat)
    expect(all.offered - all.agreed).toBeGreaterThan(12)
    expect(qualitySummaryAt({ onFact: () => undefined, result: () => [all] }, all.seat + 1)).toBeNull()
    expect(summary).toEqual({
      decisionCount: all.offered,
      soundCount: all.agreed,
      mistakes: all.decisions.filter(({ isSound: agreed }) => !agreed).slice(0, 12),
    })
  })
})
