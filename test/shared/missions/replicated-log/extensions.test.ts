import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { mayGrantPreVote, preVoters, stepDownDueAtMs } from '#shared/missions/replicated-log/extensions.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import { leaderTracker } from '#shared/missions/replicated-log/metrics.ts'
import type { PreVote } from '#shared/missions/replicated-log/state.ts'
import { electionTimeoutMs } from '#shared/missions/replicated-log/timeouts.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { classRound, scoreDecisionCards } from '../card-students.ts'
import { appendEntries, createNode, mission } from './node.ts'

const BOTH = { preVote: 1, checkQuorum: 1 }
const SEEDS = [1, 2, 3]

/** Creates node A in term 2, with one entry of that term and both switches on. */
function createSwitchedNode() {
  const node = createNode([2])
  node.self.timings = { ...node.self.timings, ...BOTH }
  return node
}

const preVote = (term: number, lastTerm = 2): PreVote => ({
  kind: 'pre-vote',
  term,
  lastLog: { index: 1, term: lastTerm },
})

function playRound(options: Pick<HeadlessOptions, 'seed' | 'chaos'> & Partial<HeadlessOptions>): Fact[] {
  const facts: Fact[] = []
  const round = { nodes: 5, durationMs: 110_000, rules: 'good', skipDigest: true, ...options } as const
  playHeadlessRound(mission, round, fact => void facts.push(fact))
  return facts
}

type FaultStep = Extract<PlanStep, { do: 'fault' }>

/** Plays a round in which a fault hits the first leader, and returns the facts from then on. */
function playFault(type: string, params: FaultStep['params'], seed: number, parameters = {}): Fact[] {
  const step: FaultStep = { do: 'fault', atMs: 20_000, type, params, durationMs: type === 'crash' ? 30_000 : 90_000 }
  const chaos: FaultPlan = { format: 'netsplit-plan/1', title: type, missionId: mission.id, seed: null, steps: [step] }
  const facts = playRound({ seed, chaos, parameters })
  expect(facts.some(({ kind }) => kind === 'fault-started')).toBe(true)
  return facts.filter(({ atMs }) => atMs > step.atMs)
}

const countActions = (facts: readonly Fact[], kind: string): number =>
  facts.filter(fact => fact.kind === 'acted' && fact.action.kind === kind).length

describe('PreVote', () => {
  test('changes neither the disk of the node that asks nor the state of one that is asked', () => {
    const a = createSwitchedNode()
    const disk = structuredClone(a.self.disk)
    a.perform({ kind: 'request-pre-votes' })
    expect(a.sent).toEqual(['B', 'C', 'D', 'E'].map(to => [to, preVote(2)]))
    const memory = structuredClone(a.self.memory)
    a.perform({ kind: 'grant-pre-vote', message: a.deliver('B', preVote(7)) })
    expect(a.self).toMatchObject({ disk, memory })
  })

  test('is denied to an earlier term and to an older log', () => {
    const { self } = createSwitchedNode()
    const requests = [preVote(2), preVote(3), preVote(1), preVote(3, 1)]
    expect(requests.map(request => mayGrantPreVote(self, request))).toEqual([true, true, false, false])
  })

  test('is denied until the leader has been silent for the minimum election timeout', () => {
    const a = createSwitchedNode()
    a.deliver('B', appendEntries(2, [1, 2]))
    const isGrantedAt = (clockMs: number) => mayGrantPreVote({ ...a.self, clockMs }, preVote(2))
    expect([17_999, 18_000].map(isGrantedAt)).toEqual([false, true])
  })

  test('is denied by a leader, which goes on leading', () => {
    const a = createSwitchedNode()
    a.winElection()
    expect(mayGrantPreVote({ ...a.self, clockMs: 60_000 }, preVote(9, 9))).toBe(false)
    const terms = { A: 3 }
    leaderTracker.fold(terms, { kind: 'delivered', node: 'A', body: preVote(9, 9) } as never)
    expect(leaderTracker.leaders(terms)).toEqual(['A'])
  })

  test('counts each node once, and only for the term that it asks about', () => {
    const a = createSwitchedNode()
    a.perform({ kind: 'request-pre-votes' })
    for (const from of ['B', 'B']) a.deliver(from, { kind: 'pre-vote-granted', term: 1, nextTerm: 3 })
    a.deliver('C', { kind: 'pre-vote-granted', term: 1, nextTerm: 2 })
    a.deliver('D', { kind: 'pre-vote-denied', term: 2, nextTerm: 3 })
    expect(preVoters(a.self)).toEqual(['A', 'B'])
  })

  test('ends when a leader is heard from', () => {
    const a = createSwitchedNode()
    a.perform({ kind: 'request-pre-votes' })
    a.deliver('B', appendEntries(2, [1, 2]))
    for (const from of ['C', 'D']) a.deliver(from, { kind: 'pre-vote-granted', term: 2, nextTerm: 3 })
    expect(preVoters(a.self)).toEqual([])
  })

  // Otherwise a node with the best log but an old term could never be elected.
  test('lets a node learn a later term from a denial', () => {
    const a = createSwitchedNode()
    a.perform({ kind: 'request-pre-votes' })
    a.deliver('B', { kind: 'pre-vote-denied', term: 5, nextTerm: 3 })
    expect(a.self.disk.term).toBe(5)
  })

  test('gives a node with a head start a whole timeout to collect the replies', () => {
    const a = createNode([])
    a.self.memory.hasHeadStart = true
    a.perform({ kind: 'request-pre-votes' })
    expect(electionTimeoutMs(a.self)).toBe(18_000)
  })

  test('is what the election card offers, and a mistake before the timeout', () => {
    const { self } = createSwitchedNode()
    const judgeAt = (clockMs: number) =>
      replicatedLog.protocol.judge(
        { ...self, clockMs },
        { on: 'timer', name: 'election', dueMs: 18_000 },
        { kind: 'request-pre-votes' },
      )
    const [card] = replicatedLog.play.situations({ ...self, clockMs: 13_000 }, 'L2')
    expect(card?.options.map(({ label }) => label)).toEqual(['Ask for PreVotes', 'Wait'])
    expect([13_000, 18_000].map(judgeAt)).toMatchObject([{ code: 'earlyPreVote', severity: 'wasteful' }, null])
  })

  test.each(SEEDS)('keeps a leader that has lost one link, which plain Raft deposes (seed %i)', seed => {
    const cutLink = (parameters = {}) => playFault('link', { from: ['leader'], to: ['any-other'] }, seed, parameters)
    expect(countActions(cutLink(), 'become-leader')).toBeGreaterThan(0)
    const facts = cutLink({ preVote: 1 })
    expect(countActions(facts, 'request-pre-votes')).toBeGreaterThan(0)
    expect(countActions(facts, 'start-election')).toBe(0)
  })
})

describe('CheckQuorum', () => {
  test('counts from the election, and then from when a majority was last heard', () => {
    const a = createSwitchedNode()
    a.winElection()
    const dueAfterAck = (from: string, clockMs: number) => {
      a.self.clockMs = clockMs
      a.deliver(from, { kind: 'append-accepted', term: 3, matchIndex: 1 })
      return stepDownDueAtMs(a.self)
    }
    expect([dueAfterAck('B', 5_000), dueAfterAck('C', 7_000), dueAfterAck('B', 9_000)]).toEqual([
      18_000, 23_000, 25_000,
    ])
  })

  test('does not take a PreVote for an answer', () => {
    const a = createSwitchedNode()
    a.winElection()
    a.self.clockMs = 10_000
    for (const from of a.self.peers) a.deliver(from, preVote(3))
    expect(stepDownDueAtMs(a.self)).toBe(18_000)
  })

  test.each([1, 3, 4])('replaces a leader that cannot receive, which blocks plain Raft (seed %i)', seed => {
    const commitsWith = (parameters = {}) => {
      const facts = playFault('one-way', { from: ['others'], to: ['leader'] }, seed, parameters)
      return countActions(facts, 'commit')
    }
    expect([commitsWith(), commitsWith({ preVote: 1 })]).toEqual([0, 0])
    expect(commitsWith({ checkQuorum: 1 })).toBeGreaterThan(0)
    expect(commitsWith(BOTH)).toBeGreaterThan(0)
  })
})

describe('both switches', () => {
  test.each(['request-pre-votes', 'step-down'] as const)('refuse %s while they are off', kind => {
    const a = createNode([2])
    a.winElection()
    expect(mission.protocol.actions[kind]!.refusal?.(a.self, { kind })).toEqual({ code: 'switched-off' })
  })

  test.each(SEEDS)('leave a calm cluster with its first leader (seed %i)', seed => {
    const facts = playRound({ seed, chaos: 'none', parameters: BOTH })
    expect(['start-election', 'step-down'].map(kind => countActions(facts, kind))).toEqual([1, 0])
  })

  test.each(SEEDS)('let the cluster replace a crashed leader (seed %i)', seed => {
    expect(countActions(playFault('crash', { nodes: ['leader'] }, seed, BOTH), 'become-leader')).toBe(1)
  })

  test.each(['guided', 'unguided'] as const)('cost faultless scripted students nothing in a %s round', stage => {
    const facts: Fact[] = []
    const round = { ...classRound(mission, stage, 1), chosen: BOTH, onFact: (fact: Fact) => void facts.push(fact) }
    const decisions = scoreDecisionCards(mission, round)
      .quality.result()
      .flatMap(student => student.decisions)
    expect(decisions.filter(({ mistake, isCounted }) => isCounted && mistake !== null)).toEqual([])
    expect(decisions.map(({ choice }) => choice)).toContain('request-pre-votes')
    expect(countActions(facts, 'become-leader')).toBeGreaterThan(1)
    expect(countActions(facts, 'step-down')).toBeGreaterThan(0)
  })

  test('let E win in Figure 8 as soon as it returns', () => {
    const options = { seed: 1, chaos: 'default', position: 'figure-8', durationMs: 30_000, parameters: BOTH } as const
    const elected = playRound(options).filter(fact => fact.kind === 'acted' && fact.action.kind === 'become-leader')
    expect(elected).toMatchObject([{ node: 'E' }])
  })

  test('violate nothing under random faults', async () => {
    const property = fc.property(fc.nat(), fc.integer({ min: 3, max: 7 }), (seed, nodes) => {
      const facts = playRound({ seed, nodes, durationMs: 300_000, chaos: 'random', parameters: BOTH })
      expect(facts.filter(({ kind }) => kind === 'violated')).toEqual([])
    })
    await fc.assert(property, { seed: 120, numRuns: 15 })
  })
})
