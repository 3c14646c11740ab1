import { describe, expect, test } from 'vitest'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { queueOf } from '#shared/missions/sharding/protocol.ts'
import { shardIdOf } from '#shared/missions/sharding/state.ts'
import type { Reply, Self } from '#shared/missions/sharding/state.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { B, E, sharding, startCluster } from './students.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { withOverrides } from '../../sim/probe.ts'

const violatedInvariants = (facts: readonly Fact[]): string[] =>
  facts.flatMap(fact => (fact.kind === 'violated' ? fact.invariant : []))
const repliersFor = (facts: readonly Fact[], shardId: number): string[] =>
  facts.flatMap(fact => (fact.kind === 'replied' && shardIdOf(fact.reply as Reply) === shardId ? fact.node : []))

describe('a draft', () => {
  test('offers the shards and then the peers under fixed shortcuts, and Back cancels it', () => {
    const { buttons, act } = startCluster()
    const first = buttons(B)
    expect(first).toEqual(['1 Move 1', '2 Move 2', '3 Move 3', '4 Move 4', '5 Move 5', '6 Offer help'])
    act(B, { kind: 'pick-shard', shardId: '3' })
    expect(buttons(B)).toEqual(['3 Back', '4 to A', '5 to C', '6 to D', '7 to E'])
    act(B, { kind: 'cancel-draft' })
    expect(buttons(B)).toEqual(first)
  })

  test('can be started by a node without shards, and omits one of six peers to make room for Back', () => {
    const { buttons, act } = startCluster(7)
    expect(buttons(6)).toEqual(['6 Offer help'])
    act(6, { kind: 'start-offer' })
    expect(buttons(6)).toHaveLength(6)
    expect(buttons(6)).toEqual(expect.arrayContaining(['3 Back', '5 to B']))
  })

  test('of an offer is cancelled by an incoming shard, so that the MOVE card has buttons', () => {
    const { buttons, act, moveShard, wait } = startCluster()
    act(E, { kind: 'start-offer' })
    moveShard(3)
    wait(7_000)
    expect(buttons(E)).toEqual(['6 Offer help', '8 Take over', '9 Acknowledge only'])
  })
})

describe('the shortcut of a shard', () => {
  test('stays the same when the load changes and when another shard moves away', () => {
    const { buttons, moveShard, wait, respondToMove } = startCluster()
    const first = buttons(B)
    for (let step = 0; step < 10; step++) {
      wait(3_000)
      expect(buttons(B)).toEqual(first)
    }
    moveShard(3)
    wait(7_000)
    respondToMove('install-shard')
    wait(7_000)
    expect(buttons(B)).toEqual(first.filter(button => button !== '3 Move 3'))
  })

  test('is a free one if two shards would share it, and a sixth shard gets none until one is free', () => {
    const { buttons, moveShard, wait, respondToMove } = startCluster(4)
    expect(buttons(B)).toEqual(['1 Move 6', '2 Move 2', '3 Move 3', '4 Move 4', '5 Move 5', '6 Offer help'])
    moveShard(4, 'D')
    wait(7_000)
    respondToMove('install-shard', 3)
    wait(7_000)
    expect(buttons(B)).toEqual(['1 Move 6', '2 Move 2', '3 Move 3', '4 Move 7', '5 Move 5', '6 Offer help'])
  })

  test('leaves room for the map button at L0, and no shortcut has two meanings', () => {
    const { buttons, moveShard, wait } = startCluster(5, 3, 'student', 'L0')
    expect(buttons(B)).toContain('9 Send your map')
    moveShard(3)
    wait(15_000)
    expect(buttons(E).filter(button => button.startsWith('9'))).toEqual(['9 Acknowledge only'])
  })
})

describe('a move', () => {
  test('makes the shard unavailable until the recipient takes it over', () => {
    const { facts, moveShard, wait, respondToMove, self } = startCluster()
    moveShard(3)
    wait(100)
    const from = facts.length
    wait(60_000)
    expect(repliersFor(facts.slice(from), 3)).toEqual([])
    expect(facts.slice(from).some(({ kind }) => kind === 'expired')).toBe(true)
    respondToMove('install-shard')
    wait(60_000)
    expect(new Set(repliersFor(facts.slice(from), 3))).toEqual(new Set(['E']))
    expect([self(B).disk.outgoingMove, self(0).disk.map.owners[3], violatedInvariants(facts)]).toEqual([null, 'E', []])
  })

  test('loses the shard if the recipient acknowledges without taking it over', () => {
    const { facts, moveShard, wait, respondToMove } = startCluster()
    moveShard(3)
    wait(7_000)
    respondToMove('ack-move')
    wait(40_000)
    expect(violatedInvariants(facts)).toEqual(['no-lost-range'])
  })

  test('is never sent if a power failure undoes it, and resumes after a crash', () => {
    const outcome = (type: 'power-cut' | 'crash'): boolean[] => {
      const { moveShard, injectFault, wait, self } = startCluster()
      moveShard(3)
      injectFault(type, 'B')
      wait(20_000)
      return [self(B).disk.outgoingMove !== null, self(E).inbox.some(({ body }) => body.kind === 'move')]
    }
    expect([outcome('power-cut'), outcome('crash')]).toEqual([
      [false, false],
      [true, true],
    ])
  })
})

describe('the lesson', () => {
  test.each([
    ['English', sharding, [/routing/i, /migration/, /hot spot/, /forward/], /in this game/i, /split or move hot/],
    [
      'Spanish',
      spanishMissions['sharding']!,
      [/enrutamiento/, /migración/, /punto caliente/, /reenvían/],
      /en este juego/i,
      /dividen o mueven/,
    ],
  ])('in %s uses the standard terms, and says how real stores differ', (_language, { lesson }, terms, inGame, real) => {
    for (const term of terms) expect(lesson.brief).toMatch(term)
    expect(lesson.ruleCard.rules[0]?.strong).toMatch(inGame)
    expect(lesson.runbook[0]?.question).toMatch(inGame)
    expect(Object.values(lesson.glossary).join()).toMatch(real)
  })

  test('words the rule for a MOVE by ownership, because gossip can announce an epoch before its shard arrives', () => {
    const { moveShard, act, wait, self } = startCluster()
    moveShard(3)
    act(B, { kind: 'gossip-map' })
    wait(7_000)
    expect([self(E).disk.map.epochs[3], self(E).disk.highestEpochs[3]]).toEqual([2, 0])
    expect(sharding.protocol.rules['ack-move']?.sentence).toMatch(/already owned/)
  })
})

describe('the service time', () => {
  /** Returns the shortest time between two requests that the same node served. */
  function shortestGapMs(mission: Mission): number {
    const lastMs = new Map<string, number>()
    let minMs = Infinity
    playHeadlessRound(mission, { seed: 1, nodes: 5, durationMs: 60_000, rules: 'good', chaos: 'none' }, fact => {
      if (fact.kind !== 'acted' || fact.action.kind !== 'serve') return
      minMs = Math.min(minMs, fact.atMs - (lastMs.get(fact.node) ?? -Infinity))
      lastMs.set(fact.node, fact.atMs)
    })
    return minMs
  }
  const serveImmediately = {
    ...sharding.protocol.rules['serve']!,
    when: (self: unknown) => queueOf(self as Self).length > 0,
  }
  const impatient = {
    ...sharding,
    protocol: { ...sharding.protocol, rules: { ...sharding.protocol.rules, serve: serveImmediately } },
  }

  test('limits a node to one request per 3 s, even if a rule tries to serve sooner', () => {
    expect([shortestGapMs(sharding), shortestGapMs(impatient)]).toEqual([3_000, 3_000])
  })

  test('is enforced only by the refusal of the serve action', () => {
    const serve = { ...sharding.protocol.actions['serve']!, refusal: () => null }
    const unlimited = withOverrides(impatient, { protocol: { actions: { ...sharding.protocol.actions, serve } } })
    expect(shortestGapMs(unlimited)).toBeLessThan(3_000)
  })
})
