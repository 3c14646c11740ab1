import { describe, expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import { buildStatusLine } from '#client/model/student/status-line.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { debriefSteps } from '#shared/debrief/debrief.ts'
import { missions } from '#shared/missions/index.ts'
import { closedForMs } from '#shared/missions/latency-budget/desk.ts'
import { latencyBudget } from '#shared/missions/latency-budget/index.ts'
import { ASKS_MAX, arrive, holdersOf, state } from '#shared/missions/latency-budget/pages.ts'
import { CLOSED_MS, PERIOD_MS } from '#shared/missions/latency-budget/timings.ts'
import { PARTS } from '#shared/missions/latency-budget/types.ts'
import type { Action, Message, Reply, Self } from '#shared/missions/latency-budget/types.ts'
import { nodeIds } from '#shared/sim/create.ts'
import type { ActionSpec, Effects } from '#shared/sim/model/mission.ts'
import type { NodeId, MissionTypes } from '#shared/sim/model/types.ts'
import { seedsUpTo } from '../../../sample-sizes.ts'
import { play } from '../../analysis/scripted-students.ts'

const mission = missions['latency-budget']!

const selfOf = (id: NodeId, clockMs: number, nodes = 5): Self => ({
  id,
  peers: nodeIds(nodes).filter(peer => peer !== id),
  clockMs,
  ...state(),
  inbox: [],
  requests: [],
  timings: mission.timings('L2'),
})

/** Node A by itself, driven by hand. A customer has just asked it for page 40: B, C and D are asked first. */
function nodeAt(clockMs: number) {
  const self = selfOf('A', clockMs)
  const said: string[] = []
  const replies: Reply[] = []
  const operation = { kind: 'page', page: 40, hedgeMs: 12_000, giveUpMs: 45_000 } as const
  const request = { n: 1, operation, atMs: clockMs, deadlineAtMs: clockMs + 60_000 }
  self.requests.push(request)
  const out = {
    send: (to: NodeId, { kind, part }: Message) => said.push(`${kind} ${part} ${to}`),
    reply: (_request: unknown, reply: Reply) => replies.push(reply),
  } as unknown as Effects<MissionTypes>
  return {
    self,
    replies,
    /** What is sent by it, or why it is refused. */
    does(action: Action): string[] | string {
      const spec = mission.actions[action.kind] as ActionSpec<MissionTypes, Action>
      const refusal = spec.refusal?.(self, action) ?? null
      if (refusal !== null) return refusal.code
      spec.perform(self, action, out)
      return said.splice(0)
    },
    hears(from: NodeId, kind: Message['kind'], part: Message['part']): number {
      const body = { kind, request: 1, page: 40, part }
      const n = self.inbox.length + 1
      self.inbox.push({ n, from, body, atMs: self.clockMs, handled: false })
      arrive(self, from, body)
      return n
    },
    allows: (action: Action) => latencyBudget.allows(self, { on: 'request', request }, action),
  }
}

describe('a desk', () => {
  test.each([3, 5, 7])('of %i each is closed for an eighth of the time, and never two at once', nodes => {
    const closed = seedsUpTo(PERIOD_MS / 1_000).map(second =>
      nodeIds(nodes).filter(id => closedForMs(selfOf(id, second * 1_000, nodes)) > 0),
    )
    expect(Math.max(...closed.map(ids => ids.length))).toBe(1)
    for (const id of nodeIds(nodes)) expect(closed.filter(ids => ids.includes(id))).toHaveLength(CLOSED_MS / 1_000)
  })

  test('hands out one part after the other, and begins none while it is closed', () => {
    const { self, does, hears } = nodeAt(PERIOD_MS - 1_000)
    for (const from of ['B', 'C']) does({ kind: 'take', letter: hears(from, 'get', 'text') })
    const servedAfter = (ms: number) => {
      self.clockMs = PERIOD_MS + ms
      return does({ kind: 'serve' })
    }
    expect([2_999, 3_000, CLOSED_MS + 3_999, CLOSED_MS + 4_000, 99_000].map(servedAfter)).toEqual([
      'nothing-ready',
      ['part text B'],
      'nothing-ready',
      ['part text C'],
      'nothing-ready',
    ])
  })

  test.each(['L1', 'L2'] as const)('at %s a full one holds out a card, and warns only of taking one more', level => {
    const { self, does, hears } = nodeAt(50_000)
    for (const from of ['B', 'C', 'D']) does({ kind: 'take', letter: hears(from, 'get', 'text') })
    hears('E', 'get', 'text')
    const [card] = buildActionPanel(
      mission,
      self,
      level,
      { message: null, request: null, pinnedMessage: null, lastColumn: null },
      null,
    ).cards
    expect([card?.state, card?.message.from]).toEqual(['hot', 'E'])
    expect(card?.buttons.map(({ action, warning }) => [action.kind, warning !== null])).toEqual([
      ['take', true],
      ['busy', false],
    ])
  })
})

describe('a page', () => {
  test('has each part with two peers, in a cluster of any size', () => {
    for (const nodes of [3, 4, 5, 6, 7])
      for (const page of seedsUpTo(6))
        for (const part of PARTS) expect(new Set(['B', ...holdersOf(selfOf('B', 0, nodes), page, part)]).size).toBe(3)
  })

  test('a "busy" sends to the other holder once, and a hedge asks only for what is late', () => {
    const { self, does, hears } = nodeAt(0)
    expect(does({ kind: 'ask', request: 1 })).toEqual(['get picture B', 'get text C', 'get prices D'])
    self.clockMs = 5_000
    hears('B', 'part', 'picture')
    expect(does({ kind: 'fail-over', letter: hears('C', 'busy', 'text') })).toEqual(['get text D'])
    expect(does({ kind: 'fail-over', letter: hears('D', 'busy', 'text') })).toBe('nobody-left')
    self.clockMs = 12_000
    expect(does({ kind: 'hedge', request: 1 })).toEqual(['get prices E'])
  })

  test('leaves the keys to other clients until a part is late', () => {
    const { self, does } = nodeAt(0)
    const isEarlyAt = (clockMs: number) => mission.describeRequest({ ...self, clockMs }, self.requests[0]!).isEarly
    expect(isEarlyAt(0)).toBe(false)
    does({ kind: 'ask', request: 1 })
    expect([11_999, 12_000].map(isEarlyAt)).toEqual([true, false])
  })

  test('no part is asked for without end', () => {
    const { does } = nodeAt(0)
    does({ kind: 'ask', request: 1 })
    expect(seedsUpTo(ASKS_MAX).map(() => does({ kind: 'hedge', request: 1 }))).toEqual([
      ['get picture C', 'get text D', 'get prices E'],
      ['get picture B', 'get text C', 'get prices D'],
      ['get picture C', 'get text D', 'get prices E'],
      'nobody-left',
    ])
  })

  test('in part names what it lacks', () => {
    const { does, hears, replies } = nodeAt(0)
    does({ kind: 'ask', request: 1 })
    hears('C', 'part', 'text')
    hears('B', 'busy', 'picture')
    does({ kind: 'degrade', request: 1 })
    expect(replies).toEqual([{ kind: 'degraded', page: 40, missing: ['picture', 'prices'] }])
  })

  test('who plays well hedges once a part is nearly late, and gives up once the budget is spent', () => {
    const { self, does, allows } = nodeAt(0)
    does({ kind: 'ask', request: 1 })
    const allowedAt = (clockMs: number): string[] => {
      self.clockMs = clockMs
      return (['hedge', 'degrade', 'whole'] as const).filter(kind => allows({ kind, request: 1 }))
    }
    expect([7_999, 8_000, 29_999, 30_000].map(allowedAt)).toEqual([[], ['hedge'], ['hedge'], ['hedge', 'degrade']])
  })
})

describe('the screen', () => {
  const lineOf = (self: Self): string[] =>
    buildStatusLine(
      buildActionPanel(
        mission,
        self,
        'L2',
        { message: null, request: null, pinnedMessage: null, lastColumn: null },
        null,
      ),
      self.clockMs,
    ).visible

  test('counts down the budget, and the deadline only once that is spent', () => {
    const { self, does } = nodeAt(0)
    does({ kind: 'ask', request: 1 })
    expect([15_000, 30_000].map(clockMs => lineOf({ ...self, clockMs })[0])).toEqual([
      'Page 40 has 15 s of its budget left.',
      'Page 40 times out in 30 s.',
    ])
  })

  test('does not say that nothing waits while peers stand in line', () => {
    const { self, does, hears } = nodeAt(1_000)
    does({ kind: 'take', letter: hears('B', 'get', 'text') })
    expect(lineOf({ ...self, requests: [], inbox: [] })).toEqual(['Your desk is closed. Your line has to wait.'])
  })

  test('tells a page that was just answered from the same page for the next client', () => {
    const { self, does } = nodeAt(0)
    const holdOf = (): string => mission.describeRequest(self, self.requests[0]!).waitReason
    expect(holdOf()).toBe('Nobody was asked yet.')
    does({ kind: 'degrade', request: 1 })
    self.requests[0] = { ...self.requests[0]!, n: 2 }
    expect(holdOf()).toBe('A new client. Nobody was asked yet.')
  })

  test('in hindsight says where a right answer fell behind par', () => {
    const { self, does, hears } = nodeAt(0)
    const truth = { nodes: [], link: () => 'open' as const }
    const toldAt = (clockMs: number) =>
      mission.debrief?.review({ ...self, clockMs }, { kind: 'whole', request: 1 }, truth)?.actual
    does({ kind: 'ask', request: 1 })
    self.clockMs = 9_000
    for (const part of PARTS) hears(holdersOf(self, 40, part)[0], 'part', part)
    expect([10_000, 15_000].map(toldAt)).toEqual([
      'It had all three parts.',
      'It had all three parts. Par is 6 s quicker.',
    ])
  })
})

describe('wrong ideas', () => {
  test.each(Object.entries(mission.misconceptions))(
    '%s breaks what it is known for, and nothing else',
    (rules, { violates }) => {
      const broken = new Set<string>()
      for (const seed of seedsUpTo(6))
        playRound(mission, { seed, nodes: 5, durationMs: 300_000, rules, chaos: 'random' }, fact => {
          if (fact.kind === 'breached') broken.add(fact.claim)
        })
      expect([...broken]).toEqual(violates)
    },
  )

  test.each([
    ['nearly-whole', /^You called page \d+ whole\. It lacked the /],
    ['idle', /^You kept page \d+ back\. /],
    ['endless-line', /^You turned nobody away\. So \d+ were stuck/],
    ['never-twice', /^You waited \d+ s for [B-E]\. /],
    ['both-at-once', /^You asked twice, to be quick\. /],
  ])('a student who plays %s has a headline of their own when the fog lifts', (strategy, headline) => {
    const { recording } = play(mission, { seed: 2, level: 'L1', strategy, allStudents: true, minutes: 3 })
    const error = runToCompletion(debriefSteps(mission, recording, 0)).worst?.error
    expect(error?.kind === 'mission' && error.headline.join(' ')).toMatch(headline)
  })
})
