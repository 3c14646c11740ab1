import { describe, expect, test } from 'vitest'
import { election } from '#shared/missions/election/index.ts'
import type { Self } from '#shared/missions/election/state.ts'
import { requestOf } from '#shared/missions/election/workload.ts'
import { missions } from '#shared/missions/index.ts'
import { WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import { answerCorrectly, BEGINNER_PACE_MS, classRound, runDecisionCards } from '../card-students.ts'
import { measureConsequences } from '../consequences.ts'
import { measurePace } from '../pace.ts'
import type { CentralDecision } from '../stages.ts'
import { isCentralDecision } from './central-decision.ts'
import { nodeA } from './node.ts'

const anomalyAfter = (...replies: [node: string, term: number][]) =>
  election.workload.findAnomaly?.(
    replies.map(([node, term], id) => ({
      n: id + 1,
      node,
      operation: { kind: 'request', id },
      reply: { kind: 'served', id, term },
      startedMs: id,
      endedMs: id,
    })),
  )

describe('a client', () => {
  test('complains if the term goes back', () => {
    expect(anomalyAfter(['B', 4], ['A', 3])).toMatchObject({ invariant: 'no-stale-serve', harmed: { node: 'A' } })
  })

  test('complains if two nodes serve it in one term', () => {
    expect(anomalyAfter(['B', 4], ['A', 4])).toMatchObject({ invariant: 'election-safety', evidence: [{ node: 'B' }] })
  })

  test('accepts a new leader in a later term', () => {
    expect(anomalyAfter(['A', 3], ['B', 4])).toBeNull()
  })
})

test('the unguided board shows the acknowledgements, but not whether they make a lease', () => {
  const self = nodeA(5, { disk: { term: 1 }, memory: { role: 'leader', acks: { B: 98_000, C: 95_000 } } })
  const { summary } = election.play.board(self, {
    size: WIDE_BOARD,
    situation: null,
    explored: {},
    names: {},
    isUnguided: true,
  })
  expect(summary).toContain('C answered your heartbeat of 5 s ago')
  expect(summary).not.toMatch(/lease|contact/i)
})

test('in a stage, a candidate is first asked when a peer has voted, and then before any client', () => {
  const cardsWith = (...votes: string[]) => {
    const self = nodeA(5, { clockMs: 11_000, disk: { term: 1 }, memory: { role: 'candidate', votes } })
    return election.play.situations({ ...self, timings: { ...self.timings, ...election.stages.guided.timings } }, 'L2')
  }
  expect(cardsWith('A')).toEqual([])
  expect(cardsWith('A', 'B')).toMatchObject([{ unblocks: true }])
})

test.each(['guided', 'unguided'] as const)('a lone student who serves without a lease gets a complaint (%s)', stage => {
  const violated: (string | null)[] = []
  runDecisionCards(missions['election']!, {
    seed: 3,
    stage,
    isSolo: true,
    untilMs: 140_000,
    strategy(turn) {
      const { self, situation } = turn
      return situation.event.on === 'request' && (isCentralDecision as CentralDecision)(self, situation)
        ? { kind: 'serve', request: situation.event.request.n }
        : answerCorrectly(turn)
    },
    onFact: fact => void (fact.kind === 'complained' && violated.push(fact.invariant)),
  })
  expect(violated).toContain('no-stale-serve')
})

describe('in a stage, three waiting clients', () => {
  function withClients(memory: Partial<Self['memory']>, count = 3): Self {
    const self = nodeA(5, { disk: { term: 1 }, memory })
    const requests = Array.from({ length: count }, (_, n) => ({
      n,
      operation: requestOf(n, 1),
      atMs: 99_000,
      deadlineAtMs: 199_000,
    }))
    return { ...self, requests, timings: { ...self.timings, ...election.stages.guided.timings } }
  }

  test('share one card', () => {
    expect(election.play.situations(withClients({ role: 'leader' }), 'L2')).toMatchObject([
      { subject: '3 clients have requests for the leader.' },
    ])
  })

  test('bring back the card on which the student kept two waiting', () => {
    const [two, three] = [2, 3].flatMap(count => election.play.situations(withClients({ role: 'leader' }, count), 'L2'))
    expect(three?.revision).not.toBe(two?.revision)
  })
})

test('a self-paced student votes, wins, serves, is asked without a lease, and only then learns of the successor', () => {
  const cards: string[] = []
  runDecisionCards(missions['election']!, {
    seed: 2,
    stage: 'unguided',
    isSolo: true,
    isSelfPaced: true,
    strategy(turn) {
      const answer = answerCorrectly(turn)
      const isCentral = (isCentralDecision as CentralDecision)(turn.self, turn.situation)
      cards.push(isCentral ? 'no lease' : `${turn.situation.subject} ${answer?.kind}`)
      return answer
    },
  })
  expect(cards.join()).toMatch(/grant-vote.*become-leader.*serve,no lease,no lease,Node D has replaced you/)
})

describe('in a class of beginners', () => {
  const mission = missions['election']!

  test('each of two leaders in turn can harm a client by serving without a lease', () => {
    const { trials } = measureConsequences(
      mission,
      { ...classRound(mission, 'guided', 1), paceMs: BEGINNER_PACE_MS },
      8,
    )
    expect(new Set(trials.filter(({ isHarmful }) => isHarmful).map(({ node }) => node)).size).toBe(2)
  })

  test('nobody waits over 30 s for a card, even in the minority', () => {
    const gapsMs = measurePace(mission, 2, 'unguided', BEGINNER_PACE_MS).map(({ longestGapMs }) => longestGapMs)
    expect(Math.max(...gapsMs)).toBeLessThanOrEqual(30_000)
  })
})

test('a lone candidate who also votes for their rival gets a complaint', () => {
  const codes: (string | null)[] = []
  runDecisionCards(missions['election']!, {
    seed: 5,
    stage: 'unguided',
    isSolo: true,
    paceMs: 3_000,
    untilMs: 90_000,
    strategy(turn) {
      const { event } = turn.situation
      return event.on === 'message' ? { kind: 'grant-vote', message: event.message.n } : answerCorrectly(turn)
    },
    onFact: fact => void (fact.kind === 'complained' && codes.push(fact.invariant)),
  })
  expect(codes).toContain('election-safety')
})
