import { describe, expect, test } from 'vitest'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { metrics } from '#shared/missions/sharding/metrics.ts'
import { queueOf } from '#shared/missions/sharding/protocol.ts'
import { shardIdOf } from '#shared/missions/sharding/state.ts'
import type { Reply, Self } from '#shared/missions/sharding/state.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { partial } from '../../../helpers/partial.ts'
import { B, E, sharding, startCluster } from './students.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { withOverrides } from '../../sim/probe.ts'

const violatedInvariants = (facts: readonly Fact[]): string[] =>
  facts.flatMap(fact => (fact.kind === 'violated' ? fact.invariant : []))
const repliersFor = (facts: readonly Fact[], shardId: number): string[] =>
  facts.flatMap(fact => (fact.kind === 'replied' && shardIdOf(fact.reply as Reply) === shardId ? fact.node : []))

describe('a move', tierOf('sharding'), () => {
  test('makes the shard unavailable until the recipient takes it over', () => {
    const { facts, act, moveShard, wait, respondToMove, self } = startCluster()
    moveShard(3)
    wait(100)
    const from = facts.length
    wait(60_000)
    expect(repliersFor(facts.slice(from), 3)).toEqual([])
    expect(facts.slice(from).some(({ kind }) => kind === 'expired')).toBe(true)
    respondToMove('install-shard')
    wait(60_000)
    expect(new Set(repliersFor(facts.slice(from), 3))).toEqual(new Set(['E']))
    act(B, { kind: 'delete-copy' })
    expect([self(B).disk.outgoingMove, self(0).disk.map.owners[3], violatedInvariants(facts)]).toEqual([null, 'E', []])
  })

  test('loses the shard if the recipient acknowledges without taking it over', () => {
    const { facts, act, moveShard, wait, respondToMove } = startCluster()
    moveShard(3)
    wait(7_000)
    respondToMove('ack-move')
    wait(7_000)
    act(B, { kind: 'delete-copy' })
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
    for (const term of terms) expect(Object.entries(lesson.glossary).join()).toMatch(term)
    expect(lesson.ruleCard.rules[0]?.strong).toMatch(inGame)
    expect(lesson.cues['opening']?.question).toMatch(inGame)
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

test('the time in queue includes a client that times out', () => {
  const { p95 } = metrics
  const state = p95.init(partial({}))
  p95.fold(state, partial<FactOf<'requested'>>({ kind: 'requested', client: 0, atMs: 1_000 }))
  p95.fold(state, partial<FactOf<'expired'>>({ kind: 'expired', client: 0, atMs: 41_000 }))
  expect(p95.value(state, 60_000)).toBeGreaterThan(35_000)
})
