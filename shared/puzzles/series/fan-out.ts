// A page that is as slow as its slowest part, the hedged request that makes this rarer, and the partial page that
// bounds the wait (Dean and Barroso, "The Tail at Scale", 2013).

import { texts as t } from '#text/puzzles/latency-budget'
import { CLIENT_DEADLINE_MS, missingParts, receivedCount } from '../../missions/latency-budget/state.ts'
import type { LatencyBudgetTypes, PagePart, Self } from '../../missions/latency-budget/state.ts'
import { CLOCK_START_MS } from '../../sim/model/limits.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { ScriptedRequest } from '../../sim/model/workload.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleTimer } from '../puzzle.ts'

const FRONT_END = 'A'
const REQUEST_AT_MS = 1_000
const BUDGET_MS = 16_000
const DEADLINE_AT_MS = REQUEST_AT_MS + BUDGET_MS
const HEDGE_DELAY_MS = 8_000
const GIVE_UP_DELAY_MS = 15_000

/** Where the mission's `replicasOf` places the parts of page 0. */
const PARTS_AT: { readonly [node: NodeId]: readonly PagePart[] } = {
  B: ['picture', 'prices'],
  C: ['text', 'picture'],
  D: ['prices', 'text'],
}

/** A front end that waits for all parts merely stops hedging after `giveUpDelayMs`. */
const loadPage = (giveUpDelayMs: number): ScriptedRequest<LatencyBudgetTypes> => ({
  atMs: REQUEST_AT_MS,
  node: FRONT_END,
  operation: { kind: 'page', page: 0, hedgeDelayMs: HEDGE_DELAY_MS, giveUpDelayMs },
})

const isLate = ({ memory, clockMs }: Self): boolean =>
  (memory.lastReply?.atMs ?? clockMs) - CLOCK_START_MS >= DEADLINE_AT_MS

function describeNode(self: Self): LaneState {
  const parts = PARTS_AT[self.id]
  if (parts !== undefined) return { label: parts.map(part => t.parts[part]).join(', '), tone: 'idle' }
  if (isLate(self)) return { label: t.states.late, tone: 'strong' }
  const [request] = self.requests
  if (request !== undefined) return { label: t.states.waiting({ count: receivedCount(self, request) }), tone: 'active' }
  const { lastReply } = self.memory
  return { label: lastReply === null ? '' : t.states.sent[lastReply.kind], tone: 'idle' }
}

const timerOf = (label: string, limitMs: number): PuzzleTimer<LatencyBudgetTypes> => ({
  node: FRONT_END,
  label,
  read: ({ requests: [request] }) => (request === undefined ? null : { dueMs: request.atMs + limitMs, limitMs }),
})

const deadline = timerOf(t.timers.deadline, BUDGET_MS)

/** Names a part that was missing at the deadline, and the replicas that had been asked for it. */
function explain(win: Evidence<LatencyBudgetTypes>): Explanation | undefined {
  const at = { node: FRONT_END, atMs: DEADLINE_AT_MS }
  const self = win.stateAt(at.node, at.atMs)
  const [part, ...others] = self.requests.flatMap(request => missingParts(self, request))
  if (part === undefined) return undefined
  const replicas = [...new Set(win.sent('get').flatMap(({ body, to }) => (body.part === part ? to : [])))]
  const found = { at, flaw: t.rules.waitForAll, values: { part: t.parts[part], replicas } }
  if (replicas.length > 1) return { ...found, text: t.hedgedRequest }
  return others.length === 0 ? { ...found, text: t.fanOut } : undefined
}

export const fanOut = defineSeries<LatencyBudgetTypes>({
  missionId: 'latency-budget',
  setup: {
    nodes: 4,
    durationMs: 21_000,
    latenciesMs: [500, 1_500, 3_000],
    clientTimeoutMs: CLIENT_DEADLINE_MS,
    timings: { serviceMs: 0 },
    parameters: { budgetMs: BUDGET_MS, hedgeDelayMs: HEDGE_DELAY_MS, giveUpDelayMs: GIVE_UP_DELAY_MS },
    requests: [loadPage(BUDGET_MS)],
    tools: { delay: 6_000 },
    conditions: [
      {
        text: t.condition,
        question: t.question,
        node: FRONT_END,
        isReached: isLate,
        label: t.states.late,
        needsTimer: { timer: deadline, miss: t.inTime },
      },
    ],
    rules: [t.rules.fanOut, t.rules.serve, t.rules.waitForAll],
    legend: t.legend,
    timers: [deadline],
    labels: {
      role: node => (node === FRONT_END ? t.roles.frontEnd : t.roles.replica),
      state: describeNode,
      message: ({ kind, part }) => (kind === 'get' ? t.get({ part: t.parts[part] }) : t.parts[part]),
      request: () => t.request,
      reply: ({ kind }) => t.replies[kind],
    },
  },
  puzzles: [
    {
      id: 'fan-out',
      misconceptions: ['waits-for-all', 'never-twice'],
      attack: ['delay A>D get 1 prices #1', 'delay D>A part 1 prices #1'],
      explain,
      text: t.fanOut,
    },
    {
      id: 'hedged-request',
      misconceptions: ['waits-for-all'],
      tools: { delay: 6_000, partition: 5_000 },
      rules: [t.rules.fanOut, t.rules.serve, t.rules.hedge, t.rules.waitForAll],
      attack: ['partition A 5400'],
      explain,
      text: t.hedgedRequest,
    },
  ],
  fix: {
    requests: [loadPage(GIVE_UP_DELAY_MS)],
    rules: [t.rules.fanOut, t.rules.serve, t.rules.hedge, t.rules.degrade],
    timers: [timerOf(t.timers.giveUp, GIVE_UP_DELAY_MS)],
  },
  ending: t.ending,
  source: { title: 'Dean and Barroso: The Tail at Scale', url: 'https://doi.org/10.1145/2408776.2408794' },
})
