// Three ways to get the oral messages algorithm OM(1) wrong (Lamport, Shostak and Pease, "The Byzantine Generals
// Problem", 1982). All four bots are loyal, until the player makes one the traitor by tampering with its messages.

import { texts as t } from '#text/puzzles/byzantine'
import { SCHEDULE, clockAtStep, isCommander, opposite } from '../../missions/byzantine/state.ts'
import type { ByzantineTypes, Order, Self } from '../../missions/byzantine/state.ts'
import { heldOrderOf, votesOf } from '../../missions/byzantine/votes.ts'
import type { Vote } from '../../missions/byzantine/votes.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, PuzzleTimer, ReplyCondition } from '../puzzle.ts'

type Win = Evidence<ByzantineTypes>

/** The mission's commander in the first battle. */
const COMMANDER = 'B'
/** Each has one client, its army. */
const LIEUTENANTS = ['A', 'C', 'D']

/** `orderOf` returns what a vote counts as, if anything. The bars have no colour, because a count is no decision. */
function labelsWith(orderOf: (vote: Vote) => Order | null): PuzzleLabels<ByzantineTypes> {
  function describeVotes(self: Self): LaneState {
    if (isCommander(self)) return { label: t.commands, tone: 'idle' }
    const orders = votesOf(self).flatMap(vote => orderOf(vote) ?? [])
    const attacks = orders.filter(order => order === 'attack').length
    const retreats = orders.length - attacks
    return { label: orders.length === 0 ? '' : t.votes({ attacks, retreats }), tone: 'idle' }
  }
  return {
    role: node => (node === COMMANDER ? t.roles.commander : t.roles.lieutenant),
    state: describeVotes,
    message: ({ order }) => t.orders[order],
    request: () => t.request,
    reply: ({ order }, node) => (order === null ? '' : t.decisions[order]({ node })),
  }
}

const deadlineOf = (node: NodeId): PuzzleTimer<ByzantineTypes> => ({
  node,
  label: t.deadline,
  read: self =>
    heldOrderOf(self) === 'due'
      ? { dueMs: clockAtStep(self, 'orderDeadlineMs'), limitMs: SCHEDULE.orderDeadlineMs }
      : null,
})

const decides = (node: NodeId, order: Order): ReplyCondition<ByzantineTypes> => ({
  text: t.conditions[order]({ node }),
  question: t.question({ node }),
  client: LIEUTENANTS.indexOf(node),
  reply: { kind: 'decision', order },
  label: t.decisions[order]({ node }),
})

/** The commander gave A and C different orders. */
function explainTwoOrders(win: Win): Explanation | undefined {
  const [toA] = win.delivered('order', 'A')
  const [toC] = win.delivered('order', 'C')
  if (toA?.body.order !== 'attack' || toC?.body.order !== 'retreat') return undefined
  return { at: toC, flaw: t.rules.obey, text: t.twoOrders, values: { traitor: toC.from } }
}

/** The only "retreat" of the run was a relay to C. */
function explainFalseRelay(win: Win): Explanation | undefined {
  const [lie, ...others] = win.facts('delivered').filter(({ body }) => body.order === 'retreat')
  if (lie?.node !== 'C' || lie.body.kind !== 'relay' || others.length > 0) return undefined
  return { at: lie, flaw: t.rules.unanimous, text: t.falseRelay, values: { traitor: lie.from } }
}

/** The order to attack reached A after it had relayed "retreat", and before it decided. */
function explainLateOrder(win: Win): Explanation | undefined {
  const [order] = win.delivered('order', 'A')
  const [relay] = win.sent('relay', 'A')
  if (order?.body.order !== 'attack' || relay?.body.order !== 'retreat') return undefined
  if (win.stateBefore(order).disk.moves.decision !== null) return undefined
  return { at: order, flaw: t.rules.countLate, text: t.lateOrder, values: { traitor: order.from } }
}

const SENDING_RULES = [t.rules.order, t.rules.relay]

export const twoOrders = defineSeries<ByzantineTypes>({
  missionId: 'byzantine',
  setup: {
    nodes: 4,
    durationMs: 13_000,
    latenciesMs: [3_000, 5_000, 6_000],
    parameters: { orderDeadlineMs: SCHEDULE.orderDeadlineMs },
    prepareNode({ disk }) {
      disk.variant = 'attack-only'
    },
    requests: LIEUTENANTS.map(node => ({ atMs: 500, node, operation: { kind: 'decide', battle: 1 } })),
    tools: { lie: 0 },
    falsify: body => ({ ...body, order: opposite(body.order) }),
    conditions: [decides('A', 'attack'), decides('C', 'retreat')],
    invariant: 'agreement',
    rules: [...SENDING_RULES, t.rules.obey],
    legend: t.legend,
    labels: labelsWith(({ order }) => order),
  },
  puzzles: [
    {
      id: 'two-orders',
      misconceptions: ['obeys-the-commander'],
      conditions: [decides('A', 'attack'), decides('C', 'retreat'), decides('D', 'attack')],
      attack: ['lie B>C order 1 #1'],
      explain: explainTwoOrders,
      text: t.twoOrders,
    },
    {
      id: 'false-relay',
      misconceptions: ['any-doubt-retreat'],
      rules: [...SENDING_RULES, t.rules.unanimous],
      attack: ['lie D>C relay 1 #1'],
      explain: explainFalseRelay,
      text: t.falseRelay,
    },
    {
      id: 'late-order',
      durationMs: 23_000,
      misconceptions: ['late-order-counts'],
      rules: [...SENDING_RULES, t.rules.majority, t.rules.countLate],
      // A delayed order misses its deadline. A delayed relay does not, so the rules need not mention that one.
      tools: { lie: 0, delay: 13_000 },
      timers: LIEUTENANTS.map(deadlineOf),
      attack: ['delay B>A order 1 #1', 'lie B>C order 1 #1'],
      explain: explainLateOrder,
      text: t.lateOrder,
    },
  ],
  fix: {
    rules: [...SENDING_RULES, t.rules.majority, t.rules.ignoreLate],
    labels: labelsWith(({ status, order }) => (status === 'missing' ? 'retreat' : order)),
  },
  ending: t.ending,
  source: {
    title: 'Lamport, Shostak and Pease: The Byzantine Generals Problem',
    url: 'https://lamport.azurewebsites.net/pubs/byz.pdf',
  },
})
