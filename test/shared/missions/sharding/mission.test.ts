import { describe, expect, test } from 'vitest'
import { playRound } from '#shared/recording/play-headless.ts'
import { lineOf } from '#shared/missions/sharding/load.ts'
import { rangeOf } from '#shared/missions/sharding/state.ts'
import type { Reply, Self } from '#shared/missions/sharding/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { B, E, sharding, students } from './students.ts'

const broken = (facts: readonly Fact[]): string[] => facts.flatMap(one => (one.kind === 'breached' ? one.claim : []))
const answersFor = (facts: readonly Fact[], range: number): string[] =>
  facts.flatMap(one => (one.kind === 'replied' && rangeOf(one.reply as Reply) === range ? one.node : []))

describe('two presses make a sentence', () => {
  test('first a range, then a peer, each under its own number; Back takes it back', () => {
    const { keys, act } = students()
    const first = keys(B)
    expect(first).toEqual(['1 Give 1', '2 Give 2', '3 Give 3', '4 Give 4', '5 Give 5', '6 Offer help'])
    act(B, { kind: 'pick', range: '3' })
    expect(keys(B)).toEqual(['3 Back', '4 to A', '5 to C', '6 to D', '7 to E'])
    act(B, { kind: 'put-back' })
    expect(keys(B)).toEqual(first)
  })

  test('the node without a range can offer help, and of six peers one gives way to Back', () => {
    const { keys, act } = students(7)
    expect(keys(6)).toEqual(['6 Offer help'])
    act(6, { kind: 'volunteer' })
    expect(keys(6)).toHaveLength(6)
    expect(keys(6)).toEqual(expect.arrayContaining(['3 Back', '5 to B']))
  })

  test('a range that comes ends an offer that was begun, so that its card has keys', () => {
    const { keys, act, give, wait } = students()
    act(E, { kind: 'volunteer' })
    give(3)
    wait(7_000)
    expect(keys(E)).toEqual(['6 Offer help', '8 Take over', '9 Only say “have”'])
  })
})

describe('the key of a range', () => {
  test('stays while clients come and go, and when another range has gone', () => {
    const { keys, give, wait, answer } = students()
    const first = keys(B)
    for (let looks = 0; looks < 10; looks++) {
      wait(3_000)
      expect(keys(B)).toEqual(first)
    }
    give(3)
    wait(7_000)
    answer('take')
    wait(7_000)
    expect(keys(B)).toEqual(first.filter(key => key !== '3 Give 3'))
  })

  test('is a free one where two ranges would share it; a sixth range waits for one', () => {
    const { keys, give, wait, answer } = students(4)
    expect(keys(B)).toEqual(['1 Give 6', '2 Give 2', '3 Give 3', '4 Give 4', '5 Give 5', '6 Offer help'])
    give(4, 'D')
    wait(7_000)
    answer('take', 3)
    wait(7_000)
    expect(keys(B)).toEqual(['1 Give 6', '2 Give 2', '3 Give 3', '4 Give 7', '5 Give 5', '6 Offer help'])
  })

  test('does not push the map off a screen played by hand, where no number means two things', () => {
    const { keys, give, wait } = students(5, 3, 'student', 'L0')
    expect(keys(B)).toContain('9 Send your map')
    give(3)
    wait(15_000)
    expect(keys(E).filter(key => key.startsWith('9'))).toEqual(['9 Only say “have”'])
  })
})

describe('a move', () => {
  test('has a price: nobody serves the range until it is taken over', () => {
    const { facts, give, wait, answer, self } = students()
    give(3)
    wait(100)
    const from = facts.length
    wait(60_000)
    expect(answersFor(facts.slice(from), 3)).toEqual([])
    expect(facts.slice(from).some(({ kind }) => kind === 'expired')).toBe(true)
    answer('take')
    wait(60_000)
    expect(new Set(answersFor(facts.slice(from), 3))).toEqual(new Set(['E']))
    expect([self(B).disk.leaving, self(0).disk.map.owners[3], broken(facts)]).toEqual([null, 'E', []])
  })

  test('loses the range where "have" is said of a copy that was not taken', () => {
    const { facts, give, wait, answer } = students()
    give(3)
    wait(7_000)
    answer('confirm')
    wait(40_000)
    expect(broken(facts)).toEqual(['no-lost-range'])
  })

  test('that a power cut undoes was told to nobody; one that a crash interrupts goes on', () => {
    const outcome = (type: 'power-cut' | 'crash'): boolean[] => {
      const { give, fail, wait, self } = students()
      give(3)
      fail(type, 'B')
      wait(20_000)
      return [self(B).disk.leaving !== null, self(E).inbox.some(({ body }) => body.kind === 'move')]
    }
    expect([outcome('power-cut'), outcome('crash')]).toEqual([
      [false, false],
      [true, true],
    ])
  })
})

describe('a desk', () => {
  /** The least time between two customers of one desk, in ms. */
  function quickestMs(mission: Mission): number {
    const lastMs = new Map<string, number>()
    let minMs = Infinity
    playRound(mission, { seed: 1, nodes: 5, durationMs: 60_000, rules: 'good', chaos: 'none' }, fact => {
      if (fact.kind !== 'acted' || fact.action.kind !== 'serve') return
      minMs = Math.min(minMs, fact.atMs - (lastMs.get(fact.node) ?? -Infinity))
      lastMs.set(fact.node, fact.atMs)
    })
    return minMs
  }
  const atOnce = { ...sharding.rules['serve']!, when: (self: unknown) => lineOf(self as Self).length > 0 }
  const hasty = { ...sharding, rules: { ...sharding.rules, serve: atOnce } }

  test('serves one client in 3 s, whatever a rule wants', () => {
    expect([quickestMs(sharding), quickestMs(hasty)]).toEqual([3_000, 3_000])
  })

  test('one that refuses nothing is found', () => {
    const serve = { ...sharding.actions['serve']!, refusal: () => null }
    expect(quickestMs({ ...hasty, actions: { ...sharding.actions, serve } })).toBeLessThan(3_000)
  })
})
