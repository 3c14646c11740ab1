// Two replicas of an account that both stay available during a partition (Brewer, "CAP twelve years later", 2012), and
// the escrow that prevents an overdraft at the price of refusals (O'Neil, "The escrow transactional method", 1986).

import { texts as t } from '#text/puzzles/cap'
import { INITIAL_SHARE, balanceOf, ledgerOf, localShare } from '../../missions/cap/state.ts'
import type { CapTypes, Ledgers, Message, Operation, Self } from '../../missions/cap/state.ts'
import { ruleBuilder } from '../../missions/kit/protocol.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { ScriptedRequest } from '../../sim/model/workload.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, PuzzleText, PuzzleTimer, ReplyCondition } from '../puzzle.ts'

const OPENING_BALANCE = 2 * INITIAL_SHARE

const rule = ruleBuilder<CapTypes>()

const otherThan = (node: NodeId): NodeId => (node === 'A' ? 'B' : 'A')
const lentBy = (ledgers: Ledgers, node: NodeId): number => ledgerOf(ledgers, node).lent[otherThan(node)] ?? 0
const amountOf = (operation: Operation): number => ('amount' in operation ? operation.amount : 0)
const knownBalance = ({ disk }: Self): number => balanceOf(disk.ledgers)

/** Returns the share of a node that deducts a loan only when the borrower's gossip shows it. */
function shareUntilAck(self: Self): number {
  const acked = self.inbox.map(({ body }) => (body.kind === 'gossip' ? lentBy(body.ledgers, self.id) : 0))
  return localShare(self) + lentBy(self.disk.ledgers, self.id) - Math.max(0, ...acked)
}

/** Returns a rule that pays a withdrawal as soon as the node's `funds` cover it. */
function payFrom(funds: (self: Self) => number) {
  const covered = (self: Self) => self.requests.filter(({ operation }) => amountOf(operation) <= funds(self))
  return rule({
    on: ['request', 'message loan', 'message gossip'],
    category: 'decision',
    when: self => covered(self).length > 0,
    act: self => covered(self).map(({ n }) => ({ kind: 'pay', request: n })),
  })
}

const refuseUnpaid = rule({
  on: ['request'],
  category: 'decision',
  when: ({ requests }) => requests.length > 0,
  act: (_self, { request }) => [{ kind: 'refuse', request: request.n }],
})

/** A report has room for one total, and a loan matters most. */
function describeMessage(body: Message, from: NodeId = 'A'): string {
  if (body.kind === 'request-loan') return t.messages.borrow(body)
  if (!('ledgers' in body)) return ''
  const lent = lentBy(body.ledgers, from)
  if (body.kind === 'loan') return lent > 0 ? t.messages.yes : t.messages.no
  const got = lentBy(body.ledgers, otherThan(from))
  if (got > 0) return t.messages.got({ got })
  return lent > 0 ? t.messages.lent({ lent }) : t.messages.paid(ledgerOf(body.ledgers, from))
}

/** `describeFunds` labels a node that knows of no overdraft. */
const labelsWith = (describeFunds: (self: Self) => LaneState): PuzzleLabels<CapTypes> => ({
  state: self =>
    knownBalance(self) < 0
      ? { label: t.states.overdrawn({ debt: -knownBalance(self) }), tone: 'strong' }
      : describeFunds(self),
  message: describeMessage,
  request: operation => t.request({ amount: amountOf(operation) }),
  reply: reply => (reply.kind === 'paid' ? t.paid(reply) : t.refused),
})

const loanTimeoutOf = (node: NodeId): PuzzleTimer<CapTypes> => ({
  node,
  label: t.timer,
  // A withdrawal stays pending only while its node waits for a loan.
  read: ({ requests: [request], timings: { loanTimeoutMs } }) =>
    request === undefined ? null : { dueMs: request.atMs + loanTimeoutMs, limitMs: loanTimeoutMs },
})

const withShares = (lending: PuzzleText, shareOf: (self: Self) => number) => ({
  rules: [t.rules.payShare, lending, t.rules.reportLoans, t.rules.refuse],
  legend: t.sharesLegend,
  timers: [loanTimeoutOf('A'), loanTimeoutOf('B')],
  labels: labelsWith(self => {
    const share = shareOf(self)
    const label = share < 0 ? t.states.negativeShare({ debt: -share }) : t.states.share({ share })
    return { label, tone: share === INITIAL_SHARE ? 'idle' : 'active' }
  }),
})

const withdraw = (atMs: SimMs, node: NodeId, amount: number): ScriptedRequest<CapTypes> => ({
  atMs,
  node,
  operation: { kind: 'withdraw', amount },
})

const gets = (client: number, amount: number): ReplyCondition<CapTypes> => ({
  text: t.condition({ client: client + 1, amount }),
  question: t.question({ client: client + 1, amount }),
  client,
  reply: { kind: 'paid', amount },
  label: t.paid({ amount }),
})

function explainStaleBalance(win: Evidence<CapTypes>): Explanation | undefined {
  const [paid] = win.facts('replied', 'B')
  if (paid === undefined || knownBalance(win.stateBefore(paid)) !== OPENING_BALANCE) return undefined
  return { at: paid, flaw: t.rules.payBalance, text: t.overdraft }
}

function explainUndeductedLoan(win: Evidence<CapTypes>): Explanation | undefined {
  const [loan] = win.sent('loan', 'B')
  const [paid] = win.facts('replied', 'B')
  if (loan === undefined || paid === undefined || shareUntilAck(win.stateBefore(paid)) !== INITIAL_SHARE)
    return undefined
  return { at: loan, flaw: t.rules.deductLater, text: t.halfEach }
}

export const overdraft = defineSeries<CapTypes>({
  missionId: 'cap',
  setup: {
    nodes: 2,
    durationMs: 24_500,
    latenciesMs: [1_000],
    timings: { gossipIntervalMs: 4_000, loanTimeoutMs: 3_000, silenceTimeoutMs: NEVER_MS },
    // The nodes take turns, so that their reports do not cross.
    prepareNode({ id, memory, timings }) {
      memory.gossipSentAtMs += id === 'A' ? timings.gossipIntervalMs - 2_000 : 4_000
    },
    requests: [withdraw(1_000, 'A', 30), withdraw(15_500, 'B', 20)],
    tools: { partition: 16_000, drop: 0 },
    conditions: [gets(0, 30), gets(1, 20)],
    invariant: 'no-overdraft',
    rules: [t.rules.payBalance, t.rules.report, t.rules.balance],
    legend: t.legend,
    labels: labelsWith(self => {
      const balance = knownBalance(self)
      return { label: t.states.balance({ balance }), tone: balance === OPENING_BALANCE ? 'idle' : 'active' }
    }),
  },
  puzzles: [
    {
      id: 'overdraft',
      replaces: () => ({ pay: payFrom(knownBalance), borrow: null, refuse: refuseUnpaid }),
      attack: ['partition B 400'],
      explain: explainStaleBalance,
      text: t.overdraft,
    },
    {
      id: 'half-each',
      ...withShares(t.rules.deductLater, shareUntilAck),
      replaces: () => ({ pay: payFrom(shareUntilAck) }),
      timings: { gossipIntervalMs: 8_000 },
      // The second client shows the price of the fix: the account has its 10, but across the partition.
      requests: [withdraw(1_000, 'A', 30), withdraw(8_500, 'A', 10), withdraw(15_500, 'B', 20)],
      conditions: [gets(0, 30), gets(2, 20)],
      attack: ['partition B 3400'],
      explain: explainUndeductedLoan,
      text: t.halfEach,
    },
  ],
  fix: { ...withShares(t.rules.deductFirst, localShare), replaces: () => ({}) },
  ending: t.ending,
  source: {
    title: 'High Scalability: Eric Brewer on why banks are BASE, not ACID',
    url: 'https://highscalability.com/blog/2013/5/1/myth-eric-brewer-on-why-banks-are-base-not-acid-availability.html',
  },
})
