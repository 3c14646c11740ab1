// One transfer from bank A to bank C, which B coordinates. The first series breaks its atomicity in three ways. The
// second blocks the correct protocol (Gray and Lamport, "Consensus on Transaction Commit", 2006).

import { texts as t } from '#text/puzzles/two-phase-commit'
import { twoPhaseCommit } from '../../missions/two-phase-commit/model.ts'
import { withoutCooperation } from '../../missions/two-phase-commit/protocol.ts'
import { balanceOf, findPoll, statusOf } from '../../missions/two-phase-commit/state.ts'
import type { CommitTypes, Self } from '../../missions/two-phase-commit/state.ts'
import { CLOCK_START_MS } from '../../sim/model/limits.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleSetup, PuzzleText, PuzzleTimer, StateCondition } from '../puzzle.ts'

type Win = Evidence<CommitTypes>

const TRANSACTION = 'T1'
const AMOUNT = 30
const REQUEST_AT_MS = 1_000
const TIMINGS = { voteTimeoutMs: 5_000, decisionTimeoutMs: 6_000 }
const TONES = { prepared: 'active', commit: 'strong', abort: 'rival' } as const

function describeNode(self: Self): LaneState {
  if (self.id === 'B' && self.clockMs < CLOCK_START_MS + REQUEST_AT_MS) return { label: '', tone: 'idle' }
  if (findPoll(self, TRANSACTION) !== undefined) return { label: t.states.polling, tone: 'active' }
  const status = statusOf(self, TRANSACTION)
  const tone = status === undefined ? 'idle' : TONES[status]
  if (self.id === 'B' || status === 'prepared') return { label: t.states[status ?? 'noRecord'], tone }
  const balance = t.balance({ balance: balanceOf(self) })
  return { label: status === undefined ? balance : `${balance} · ${t.states[status]}`, tone }
}

const timeoutOf = (node: NodeId, name: 'votes' | 'decision', limitMs: number): PuzzleTimer<CommitTypes> => ({
  node,
  label: t.timeout,
  read(self) {
    const dueMs = twoPhaseCommit.protocol.timers(self)[name] ?? null
    return dueMs === null ? null : { dueMs, limitMs }
  },
})

const reaches = (node: NodeId, status: keyof typeof TONES, text: PuzzleText): StateCondition<CommitTypes> => ({
  text,
  label: t.states[status],
  node,
  isReached: self => statusOf(self, TRANSACTION) === status,
  isWaiting: self => statusOf(self, TRANSACTION) === 'prepared',
})

const transfer = {
  timings: TIMINGS,
  parameters: { amount: AMOUNT },
  requests: [
    {
      atMs: REQUEST_AT_MS,
      node: 'B',
      operation: { kind: 'transfer', transaction: TRANSACTION, changes: { A: -AMOUNT, C: AMOUNT } },
    },
  ],
  legend: t.legend,
  timers: [
    timeoutOf('A', 'decision', TIMINGS.decisionTimeoutMs),
    timeoutOf('B', 'votes', TIMINGS.voteTimeoutMs),
    timeoutOf('C', 'decision', TIMINGS.decisionTimeoutMs),
  ],
  labels: {
    role: node => (node === 'B' ? t.roles.coordinator : t.roles.bank),
    state: describeNode,
    message: ({ kind }) => t.messages[kind],
    request: () => t.request({ amount: AMOUNT }),
    reply: ({ kind }) => t.states[kind],
  },
} satisfies Partial<PuzzleSetup<CommitTypes>>

/** Returns the setup in which a prepared bank asks B. `storage` is the rule that says what is on disk. */
const withRequests = (storage: PuzzleText, misconceptions: readonly string[]) => ({
  misconceptions,
  replaces: () => withoutCooperation,
  rules: [t.rules.vote, t.rules.decide, t.rules.askCoordinator, storage],
})

/** Explains a win by the moment at which one rule of the protocol made a node abort. */
function explainAbort(
  win: Win,
  node: NodeId,
  ruleId: string,
  flaw: PuzzleText,
  text: Explanation['text'],
): Explanation | undefined {
  const at = win.facts('acted', node).find(({ rule, action }) => rule === ruleId && action.kind === 'decide')
  return at && { at, flaw, text }
}

export const halfTransfer = defineSeries<CommitTypes>({
  missionId: twoPhaseCommit.id,
  model: twoPhaseCommit,
  setup: {
    ...transfer,
    durationMs: 15_000,
    tools: { drop: 0, 'power-cut': 1_000 },
    conditions: [
      reaches('A', 'commit', t.conditions.paid),
      { ...reaches('C', 'abort', t.conditions.notReceived), question: t.question },
    ],
    invariant: 'atomicity',
    rules: [t.rules.vote, t.rules.decide, t.rules.giveUp],
  },
  puzzles: [
    {
      id: 'half-transfer',
      misconceptions: ['timeout-aborts'],
      tools: { drop: 0 },
      attack: ['drop B>C commit T1 #1'],
      explain: win => explainAbort(win, 'C', 'decision-timeout', t.rules.giveUp, t.halfTransfer),
      text: t.halfTransfer,
    },
    {
      id: 'lost-vote',
      ...withRequests(t.rules.inMemory, ['restart-aborts']),
      attack: ['power-cut C 4400'],
      explain: win => explainAbort(win, 'C', 'roll-back', t.rules.inMemory, t.lostVote),
      text: t.lostVote,
    },
    {
      id: 'lost-decision',
      ...withRequests(t.rules.votesOnDisk, ['unsynced-decision']),
      attack: ['drop B>C commit T1 #1', 'power-cut B 7400'],
      // A commits only after B has. If B later decides again in answer to a request, it has lost that record.
      explain: win => explainAbort(win, 'B', 'answer', t.rules.votesOnDisk, t.lostDecision),
      text: t.lostDecision,
    },
  ],
  fix: withRequests(t.rules.allOnDisk, []),
  ending: t.atomicityEnding,
  source: {
    title: 'Red Hat JBoss EAP: Transaction Outcomes',
    url: 'https://docs.redhat.com/en/documentation/red_hat_jboss_enterprise_application_platform/6.4/html/development_guide/sect-transaction_outcomes',
  },
})

export const inDoubt = defineSeries<CommitTypes>({
  missionId: twoPhaseCommit.id,
  model: twoPhaseCommit,
  setup: {
    ...transfer,
    durationMs: 14_000,
    tools: { drop: 0, crash: 0 },
    conditions: ['A', 'C'].map(node => ({ ...reaches(node, 'prepared', t.conditions.blocked({ node })), atEnd: true })),
    rules: [t.rules.vote, t.rules.decide, t.rules.askAll, t.rules.answer],
  },
  puzzles: [
    {
      id: 'in-doubt',
      attack: ['crash B 4400'],
      explain(win) {
        const [at] = win.facts('crashed', 'B')
        return at && { at, flaw: t.rules.decide, text: t.inDoubt }
      },
      text: t.inDoubt,
    },
  ],
  fix: null,
  ending: t.blockingEnding,
  source: { title: 'Gray and Lamport: Consensus on Transaction Commit', url: 'https://arxiv.org/abs/cs/0408036' },
})
