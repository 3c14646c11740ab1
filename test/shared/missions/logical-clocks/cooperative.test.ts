import { describe, expect, test } from 'vitest'
import { withNodeNames } from '#shared/i18n/node-names.ts'
import { faultBetween } from '#shared/missions/kit/stages.ts'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import { dependsOn, latestOwnEntry } from '#shared/missions/logical-clocks/protocol.ts'
import type { Entry, LogicalClocksTypes, Self } from '#shared/missions/logical-clocks/state.ts'
import { peersWithNews } from '#shared/missions/logical-clocks/workload.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { answerCorrectly, runDecisionCards } from '../card-students.ts'
import type { DecisionCardRoundOptions } from '../card-students.ts'
import { playWithFrozen } from '../cooperation.ts'
import { compare, entry, node } from './fixtures.ts'

type ClockFact = Fact<LogicalClocksTypes>

const { play, stages } = logicalClocks

// Every node has its opening operation. A answered when it had only B's, and B when it had A's answer.
const A1 = entry('A1', [1, 1, 0, 0])
const B1 = entry('B1', [1, 0, 1, 0])
const C1 = entry('C1', [1, 0, 0, 1])
const A2 = entry('A2', [3, 3, 1, 0], { dependencies: [1, 1, 0] })
const B2 = entry('B2', [5, 3, 4, 0], { dependencies: [2, 1, 0] })

const cooperativeNode = (overrides: Parameters<typeof node>[0]): Self => {
  const self = node(overrides)
  return { ...self, timings: { ...self.timings, isCooperative: 1 } }
}

describe('a comparison card', () => {
  test.each<[Entry, Entry, string]>([
    [B1, A1, 'Bo (B) created B1. Which came first: A1 or B1?'],
    [B2, C1, 'Bo (B) answered and created B2. Which came first: B2 or C1?'],
  ])('names the classmate whose operation it is about (%#)', (news, other, question) => {
    const operation = { kind: 'compare', pair: [news.id, other.id], receipts: [news, other] } as const
    const self = cooperativeNode({ log: [A1, B1, C1, A2, B2], requests: [{ ...compare(1), operation }] })
    const [card] = withNodeNames({ B: 'Bo (B)', C: 'Cy (C)' }, () => play.situations(self, 'L2'))
    expect(card).toMatchObject({ facts: question, subject: question })
  })
})

describe('the waiting line', () => {
  test('names all peers from the own answer until one of theirs arrives', () => {
    const logs = [[A1], [A1, B1, C1, A2], [A1, B1, C1, A2, B2]]
    expect(logs.map(log => play.idleStatus(cooperativeNode({ log })).awaits)).toEqual([
      undefined,
      { nodes: ['B', 'C'], count: 1 },
      undefined,
    ])
  })

  test('names nobody outside a cooperative round', () =>
    expect(play.idleStatus(node({ log: [A1, B1, C1, A2] })).awaits).toBeUndefined())
})

test('a node whose opening operation came late is asked about those that it already had', () => {
  const lateC1 = entry('C1', [8, 3, 4, 5], { dependencies: [2, 2, 0] })
  expect(peersWithNews(node({ id: 'C', log: [A1, B1, A2, B2, lateC1] }))).toEqual(['A', 'B'])
})

test('a client checks an answer against the receipts that other clients gave it', () => {
  const operation = { kind: 'compare', pair: ['B2', 'C1'], receipts: [B2, C1] } as const
  const codes = (['before', 'concurrent'] as const).map(relation => {
    const reply = { kind: 'relation', first: 'C1', second: 'B2', relation } as const
    return logicalClocks.workload.findAnomaly([{ n: 1, node: 'A', operation, reply, startedMs: 0, endedMs: 1 }])?.code
  })
  expect(codes).toEqual(['falseOrder', undefined])
})

test.each([stages.guided, stages.unguided])('every plan has a whole partition in a class (%#)', stage => {
  for (const plan of stage.plans) {
    const faults = plan.filter(step => step.do === 'fault')
    const { atMs, durationMs } = faults.find(({ type }) => type === 'partition')!
    const endMs = atMs + durationMs!
    const crashes = faults.filter(({ type }) => type === 'crash')
    expect(durationMs).toBeGreaterThanOrEqual(25_000)
    // The logs need time to converge.
    expect(endMs + 20_000).toBeLessThanOrEqual(stage.classMinutes! * 60_000)
    expect(crashes.filter(crash => crash.atMs <= endMs && crash.atMs + crash.durationMs! >= atMs)).toEqual([])
  }
})

describe('a cooperative round', tierOf(logicalClocks), () => {
  function factsOf(options: Partial<DecisionCardRoundOptions>): ClockFact[] {
    const facts: Fact[] = []
    runDecisionCards(logicalClocks as Mission, {
      seed: 1,
      stage: 'guided',
      paceMs: 8_000,
      untilMs: 80_000,
      ...options,
      onFact(fact, sim) {
        facts.push(fact)
        options.onFact?.(fact, sim)
      },
    })
    return facts as ClockFact[]
  }
  const repliesAt = (facts: readonly ClockFact[], id: NodeId) =>
    facts.filter(fact => fact.kind === 'replied').filter(fact => fact.node === id)
  const problemsIn = (facts: readonly ClockFact[]) =>
    facts.filter(({ kind }) => ['violated', 'complained', 'fault-refused'].includes(kind))
  /** Returns the nodes that have answered no comparison since `fromMs`. */
  const stalledNodes = (facts: readonly ClockFact[], nodes: number, fromMs: number): NodeId[] =>
    nodeIds(nodes).filter(
      id => !repliesAt(facts, id).some(({ atMs, reply }) => atMs > fromMs && reply.kind === 'relation'),
    )

  test('creates one operation at the start, and then one for each answer', () => {
    const facts = factsOf({})
    for (const id of nodeIds(5))
      expect(
        repliesAt(facts, id)
          .map(({ reply }) => reply.kind)
          .join(' '),
      ).toMatch(/^placed( relation placed){3,}( relation)?$/)
  })

  test('asks about a peer’s answer that is newer than the own, with receipts that the node has', () => {
    const asked: { self: Self; receipts: readonly [Entry, Entry] }[] = []
    factsOf({
      strategy(turn) {
        const self = structuredClone(turn.self) as Self
        const { operation } = self.requests[0] ?? {}
        if (operation?.kind === 'compare' && self.memory.lastAnswer) asked.push({ self, receipts: operation.receipts! })
        return answerCorrectly(turn)
      },
    })
    expect(asked.length).toBeGreaterThan(10)
    for (const { self, receipts } of asked) {
      const [news] = receipts
      expect(self.disk.log).toEqual(expect.arrayContaining([...receipts]))
      expect(self.peers).toContain(news.origin)
      expect(news.seq).toBeGreaterThan(1)
      expect(dependsOn(latestOwnEntry(self)!, news)).toBe(false)
    }
  })

  test('has only the opening question for a student whose classmates press nothing', () => {
    const facts = factsOf({ strategy: turn => (turn.self.id === 'A' ? answerCorrectly(turn) : null) })
    expect(repliesAt(facts, 'A').map(({ reply }) => reply.kind)).toEqual(['placed', 'relation', 'placed'])
  })

  test.each<[string, Partial<DecisionCardRoundOptions> & { nodes: number }]>([
    ['three students', { nodes: 3 }],
    ['four students', { nodes: 4 }],
    ['six students', { nodes: 6 }],
    ['seven students', { nodes: 7 }],
    ['two students and a bot', { nodes: 3, seats: [0, 1] }],
    ['two students and five bots', { nodes: 7, seats: [0, 1] }],
    [
      'nodes that are all down at the start',
      { nodes: 3, extraSteps: [faultBetween(0, 20_000, 'crash', { nodes: ['all'] })] },
    ],
    ['a crash of all nodes', { nodes: 3, extraSteps: [faultBetween(20_000, 30_000, 'crash', { nodes: ['all'] })] }],
    [
      'questions that all time out',
      { nodes: 3, strategy: turn => (turn.atMs < 40_000 ? null : answerCorrectly(turn)) },
    ],
    ['bots that stand in', { nodes: 3, durationMs: 80_000, stopsHalfway: 'absent' }],
    ['students who deliver by hand', { nodes: 5, level: 'L1', paceMs: 3_000 }],
  ])('is safe and goes on with %s', (_name, options) => {
    const facts = factsOf(options)
    expect(problemsIn(facts)).toEqual([])
    expect(stalledNodes(facts, options.nodes, 45_000)).toEqual([])
  })

  test('goes on after every node has refused a comparison', () => {
    const facts = factsOf({
      nodes: 3,
      paceMs: 3_000,
      untilMs: 40_000,
      strategy(turn) {
        const { self, atMs } = turn
        return atMs < 10_000 ? { kind: 'answer-no-pair', request: self.requests[0]!.n } : answerCorrectly(turn)
      },
    })
    expect(nodeIds(3).map(id => repliesAt(facts, id)[1]?.reply.kind)).toEqual(['no-pair', 'no-pair', 'no-pair'])
    expect(stalledNodes(facts, 3, 10_000)).toEqual([])
  })

  test('adds no delay to the wait of a student whom a partition has left without questions', () => {
    // At C, the first operation after the partition is one that would otherwise be late.
    const round = { seed: 128, stage: 'guided', nodes: 3, paceMs: 8_000 } as const
    const waitsMs = playWithFrozen(logicalClocks as Mission, round, []).map(seat => seat.longestWaitMs)
    expect(Math.max(...waitsMs)).toBeLessThanOrEqual(45_000)
  })

  test('keeps its delays on all links when a bot stands in for the only classmate', () => {
    const facts = factsOf({
      seats: [0, 1],
      onLook({ sim, seat, atMs }) {
        if (seat === 1 && atMs === 1_000) sim.submit({ kind: 'seat', atMs, seat, playedBy: 'bot', reason: 'absent' })
      },
    })
    const delays = facts.filter(fact => fact.kind === 'held').filter(({ why }) => why === 'adversary')
    expect(delays.filter(({ to }) => to !== 'A')).not.toEqual([])
    expect(stalledNodes(facts, 5, 45_000)).toEqual([])
  })
})
