import { describe, expect, test } from 'vitest'
import { situationsOf } from '#shared/analysis/decisions/situations.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { latencyBudget } from '#shared/missions/latency-budget/index.ts'
import { ATTEMPTS_MAX, replicasOf, stallRemainingMs } from '#shared/missions/latency-budget/protocol.ts'
import { initialState, PAGE_PARTS, STALL_MS, STALL_PERIOD_MS } from '#shared/missions/latency-budget/state.ts'
import type { Action, Message, Reply, Self } from '#shared/missions/latency-budget/state.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { ActionSpec } from '#shared/sim/model/mission.ts'
import type { Effects } from '#shared/sim/model/mission-model.ts'
import type { Level, NodeId, MissionTypes } from '#shared/sim/model/types.ts'
import { WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import { texts } from '#text/missions/latency-budget'
import { tierOf } from '../../../helpers/missions.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { isOptionAllowed } from '../../analysis/decisions.ts'

const mission = missions['latency-budget']!

const selfOf = (id: NodeId, clockMs: number, nodes = 5): Self => ({
  id,
  peers: nodeIds(nodes).filter(peer => peer !== id),
  clockMs,
  ...initialState(),
  inbox: [],
  requests: [],
  timings: latencyBudget.setup.timings('L2'),
})

/** Returns node A, outside any simulation, with a new request for page 40. The first replicas are B, C and D. */
function nodeAt(clockMs: number) {
  const self = selfOf('A', clockMs)
  const sent: string[] = []
  const replies: Reply[] = []
  const operation = { kind: 'page', page: 40, hedgeDelayMs: 12_000, giveUpDelayMs: 45_000 } as const
  const request = { n: 1, operation, atMs: clockMs, deadlineAtMs: clockMs + 60_000 }
  self.requests.push(request)
  const out = {
    send: (to: NodeId, { kind, part }: Message) => sent.push(`${kind} ${part} ${to}`),
    reply: (_request: unknown, reply: Reply) => replies.push(reply),
  } as unknown as Effects<MissionTypes>
  return {
    self,
    replies,
    /** Returns the messages that the action sends, or its refusal code. */
    act(action: Action): string[] | string {
      const spec = mission.protocol.actions[action.kind] as ActionSpec<MissionTypes, Action>
      const refusal = spec.refusal?.(self, action) ?? null
      if (refusal !== null) return refusal.code
      spec.perform(self, action, out)
      return sent.splice(0)
    },
    deliver(from: NodeId, kind: Message['kind'], part: Message['part']): number {
      const body = { kind, request: 1, page: 40, part }
      const n = self.inbox.length + 1
      self.inbox.push({ n, from, body, atMs: self.clockMs, handled: false })
      latencyBudget.protocol.onDelivery(self, from, body)
      return n
    },
    allows: (action: Action) => latencyBudget.protocol.judge(self, { on: 'request', request }, action) === null,
  }
}

/** Returns the ids of the right options on each card. */
const rightOptionsOf = (self: Self, level: Level = 'L2'): string[][] =>
  situationsOf(mission, level, self).map(card =>
    card.options.filter(option => isOptionAllowed(mission, self, card, option)).map(({ id }) => id),
  )

describe('a queue', () => {
  test.each([3, 5, 7])('stalls for an eighth of the time, and never together with another, among %i nodes', nodes => {
    const stalled = seedsUpTo(STALL_PERIOD_MS / 1_000).map(second =>
      nodeIds(nodes).filter(id => stallRemainingMs(selfOf(id, second * 1_000, nodes)) > 0),
    )
    expect(Math.max(...stalled.map(ids => ids.length))).toBe(1)
    for (const id of nodeIds(nodes)) expect(stalled.filter(ids => ids.includes(id))).toHaveLength(STALL_MS / 1_000)
  })

  test('serves one GET at a time, and starts none during a stall', () => {
    const { self, act, deliver } = nodeAt(STALL_PERIOD_MS - 1_000)
    for (const from of ['B', 'C']) act({ kind: 'enqueue', message: deliver(from, 'get', 'text') })
    const servedAfter = (ms: number) => {
      self.clockMs = STALL_PERIOD_MS + ms
      return act({ kind: 'serve' })
    }
    expect([999, 1_000, STALL_MS + 1_999, STALL_MS + 2_000, 99_000].map(servedAfter)).toEqual([
      'nothing-ready',
      ['part text B'],
      'nothing-ready',
      ['part text C'],
      'nothing-ready',
    ])
  })

  test.each(['L1', 'L2'] as const)('at %s offers a decision when full, in which only shedding load is right', level => {
    const { self, act, deliver } = nodeAt(50_000)
    for (const from of ['B', 'C', 'D']) act({ kind: 'enqueue', message: deliver(from, 'get', 'text') })
    for (const message of self.inbox) message.handled = true
    deliver('E', 'get', 'text')
    expect(rightOptionsOf({ ...self, requests: [] }, level)).toEqual([['shed-load']])
  })
})

describe('a fan-out', () => {
  test('has two distinct peers as replicas of each part, in a cluster of any size', () => {
    for (const nodes of [3, 4, 5, 6, 7])
      for (const page of seedsUpTo(6))
        for (const part of PAGE_PARTS)
          expect(new Set(['B', ...replicasOf(selfOf('B', 0, nodes), page, part)]).size).toBe(3)
  })

  test('fails over once after BUSY, and hedges only the late parts', () => {
    const { self, act, deliver } = nodeAt(0)
    expect(act({ kind: 'fan-out', request: 1 })).toEqual(['get picture B', 'get text C', 'get prices D'])
    self.clockMs = 5_000
    deliver('B', 'part', 'picture')
    expect(act({ kind: 'fail-over', message: deliver('C', 'busy', 'text') })).toEqual(['get text D'])
    expect(act({ kind: 'fail-over', message: deliver('D', 'busy', 'text') })).toBe('no-replica-left')
    self.clockMs = 12_000
    expect(act({ kind: 'hedge', request: 1 })).toEqual(['get prices E'])
  })

  test('has no hedge on its card once both replicas have been asked', () => {
    const { self, act } = nodeAt(0)
    act({ kind: 'fan-out', request: 1 })
    expect(act({ kind: 'hedge', request: 1 })).toEqual(['get picture C', 'get text D', 'get prices E'])
    self.clockMs = 30_000
    expect(act({ kind: 'hedge', request: 1 })).toBe('no-replica-left')
    expect(situationsOf(mission, 'L2', self)[0]?.options.map(({ id }) => id)).not.toContain('hedge')
  })

  test('asks a replica again after BUSY, up to the limit on attempts', () => {
    const { act, deliver } = nodeAt(0)
    act({ kind: 'fan-out', request: 1 })
    deliver('B', 'part', 'picture')
    deliver('C', 'part', 'text')
    const hedges = seedsUpTo(ATTEMPTS_MAX).map(() => {
      deliver('E', 'busy', 'prices')
      return act({ kind: 'hedge', request: 1 })
    })
    expect(hedges).toEqual([['get prices E'], ['get prices E'], ['get prices E'], 'no-replica-left'])
  })

  test('names the missing parts in a partial page', () => {
    const { act, deliver, replies } = nodeAt(0)
    act({ kind: 'fan-out', request: 1 })
    deliver('C', 'part', 'text')
    deliver('B', 'busy', 'picture')
    act({ kind: 'reply-partial', request: 1 })
    expect(replies).toEqual([{ kind: 'partial', page: 40, missing: ['picture', 'prices'] }])
  })

  test('may hedge shortly before the hedging delay ends, and degrade once the budget is spent', () => {
    const { self, act, allows } = nodeAt(0)
    act({ kind: 'fan-out', request: 1 })
    const allowedAt = (clockMs: number): string[] => {
      self.clockMs = clockMs
      return (['hedge', 'reply-partial', 'reply-complete'] as const).filter(kind => allows({ kind, request: 1 }))
    }
    expect([10_999, 11_000, 29_999, 30_000].map(allowedAt)).toEqual([
      [],
      ['hedge'],
      ['hedge'],
      ['hedge', 'reply-partial'],
    ])
  })
})

describe('the lesson', () => {
  test('gives the share of pages that hit a stall as the stalls produce it', () => {
    const seconds = seedsUpTo(STALL_PERIOD_MS / 1_000)
    const hits = seconds.filter(second =>
      PAGE_PARTS.some(part => stallRemainingMs(selfOf(replicasOf(selfOf('A', 0), 40, part)[0], second * 1_000)) > 0),
    )
    expect(mission.lesson.cues['opening']?.answers).toContain(`${(8 * hits.length) / seconds.length} in 8`)
  })

  test.each([
    ['English', mission, 'coordinated omission'],
    ['Spanish', spanishMissions['latency-budget']!, 'omisión coordinada'],
  ])('in %s names the bias of its closed-loop clients', (_language, { lesson }, term) => {
    expect(lesson.glossary).toHaveProperty([term])
    expect(lesson.cues['policies']?.text).toContain(term)
  })
})

describe('the screen', () => {
  test('asks about a part while waiting is right, and again when it is late', () => {
    const { self, act, deliver } = nodeAt(0)
    const at = (clockMs: number): Self => ({ ...self, clockMs })
    act({ kind: 'fan-out', request: 1 })
    expect([2_000, 3_000].map(ms => rightOptionsOf(at(ms)))).toEqual([[], [['wait']]])
    deliver('B', 'part', 'picture')
    deliver('C', 'part', 'text')
    expect([7_000, 12_000].flatMap(ms => rightOptionsOf(at(ms)))).toEqual([['wait'], ['hedge']])
    const [early, stillEarly, late] = [7_000, 11_000, 12_000].map(
      ms => situationsOf(mission, 'L2', at(ms))[0]?.revision,
    )
    expect([early === stillEarly, early === late]).toEqual([true, false])
  })

  test('keeps the trace of a page on the board after the reply', () => {
    const { self, act, deliver } = nodeAt(0)
    act({ kind: 'fan-out', request: 1 })
    deliver('C', 'part', 'text')
    act({ kind: 'reply-partial', request: 1 })
    const context = { size: WIDE_BOARD, situation: null, explored: {}, names: {} }
    expect(mission.play.board({ ...self, requests: [] }, context).summary).toContain(
      'Page 40. Partial. Missing: picture. Arrived: text. Missing: prices.',
    )
  })

  test('counts the finished pages that were complete within the budget', () => {
    const summaryAfter = (ms: number): string => {
      const { self, act, deliver } = nodeAt(0)
      act({ kind: 'fan-out', request: 1 })
      for (const part of PAGE_PARTS) deliver(replicasOf(self, 40, part)[0], 'part', part)
      self.clockMs = ms
      act({ kind: 'reply-complete', request: 1 })
      return mission.play.board(
        { ...self, requests: [] },
        { size: WIDE_BOARD, situation: null, explored: {}, names: {} },
      ).summary
    }
    expect(summaryAfter(30_000)).toContain('1 of 1 in time')
    expect(summaryAfter(30_001)).toContain('0 of 1 in time')
  })

  test('shows in the debrief the stalled queue that held a late part', () => {
    // B stalls from 192 s to 222 s.
    const { self, act } = nodeAt(195_000)
    act({ kind: 'fan-out', request: 1 })
    self.clockMs = 210_000
    const peers = self.peers.map(id => selfOf(id, self.clockMs))
    peers[0]!.memory.queue.push({ from: 'A', request: 1, page: 40, part: 'picture' })
    const truth = {
      nodes: [self, ...peers].map(node => ({ self: node, state: 'ok' as const })),
      link: () => 'open' as const,
    }
    const situation = situationsOf(mission, 'L2', self)[0]!
    const mistake = mission.protocol.judge(self, situation.event, 'nothing')
    const explanation = mission.play.explain(
      { self, situation, action: 'nothing', mistake, violation: null, truth },
      {},
    )
    expect(explanation?.truth.caption).toBe(texts.play.debrief.truth.stalled({ node: 'B', ms: 12_000 }))
    expect(explanation?.advice.caption).toBe(texts.play.debrief.pageAdvice.hedge({ hedgeDelayMs: 12_000 }))
  })
})

describe('misconceptions', tierOf(mission), () => {
  test.each(Object.entries(mission.protocol.misconceptions))(
    '%s violates exactly the invariants that it declares',
    (rules, { violates }) => {
      const violated = new Set<string>()
      for (const seed of seedsUpTo(6))
        playHeadlessRound(mission, { seed, nodes: 5, durationMs: 300_000, rules, chaos: 'random' }, fact => {
          if (fact.kind === 'violated') violated.add(fact.invariant)
        })
      expect([...violated]).toEqual(violates)
    },
  )
})
