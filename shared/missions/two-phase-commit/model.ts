// Two-phase commit is a model and no mission: puzzles run it, and nobody plays its nodes. Start reading at protocol.ts.

import { defineCoverage } from '../../invariants/common/extractors.ts'
import type { JsonMap } from '../../invariants/common/json-map.ts'
import type { InvariantReporter } from '../../sim/model/invariant.ts'
import type { FactNo } from '../../sim/model/types.ts'
import type { Workload } from '../../sim/model/workload.ts'
import { defineInvariant } from '../kit/checks.ts'
import { DEFAULT_FAULT_LIMITS } from '../kit/defaults.ts'
import { defineModel } from '../kit/define-model.ts'
import { protocol } from './protocol.ts'
import { INITIAL_BALANCE } from './state.ts'
import type { CommitTypes } from './state.ts'

interface AtomicityState {
  /** The first decision on each transaction. */
  decisions: JsonMap<{ kind: string; fact: FactNo }>
  /** The length of each node's durable log, which only grows. */
  logLengths: JsonMap<number>
}

function checkDecision(
  { decisions }: AtomicityState,
  { kind, transaction }: CommitTypes['reply'],
  fact: FactNo,
  checker: InvariantReporter,
): void {
  const first = (decisions[transaction] ??= { kind, fact })
  if (first.kind !== kind) checker.reportViolation(transaction, [first.fact, fact], { transaction })
}

/**
 * No transaction is both committed and aborted: all nodes and the client agree, and none reverses its decision. A
 * decision counts once it is on disk or has reached the client, because a power failure may harmlessly erase it before.
 */
const atomicity = defineInvariant<AtomicityState, CommitTypes>({
  severity: 'severe',
  init: () => ({ decisions: {}, logLengths: {} }),
  folds: {
    stored(state, { n, node, disk: { log } }, checker) {
      for (const record of log.slice(state.logLengths[node] ?? 0))
        if (record.kind !== 'prepared') checkDecision(state, record, n, checker)
      state.logLengths[node] = log.length
    },
    replied: (state, { n, reply }, checker) => checkDecision(state, reply, n, checker),
  },
  coverage: defineCoverage({ init: () => ({}), folds: { replied: state => void state.exercisedCount++ } }),
})

/** Random transfers at random coordinators. Some overlap or overdraw an account, and so get a no. */
const workload: Workload<CommitTypes> = {
  clientCount: () => 2,
  deadlineMs: 20_000,
  script({ client, n, nowMs, nodes, rng }) {
    const draw = (purpose: string, min: number, max: number): number => rng.between(purpose, String(n), min, max)
    const [node = '', payer = '', payee = ''] = [...nodes, ...nodes].slice(draw('coordinator', 0, nodes.length - 1))
    const amount = draw('amount', 1, INITIAL_BALANCE / 2)
    return {
      atMs: nowMs + draw('rest', 1_000, 30_000),
      node,
      operation: { kind: 'transfer', transaction: `T${client}.${n}`, changes: { [payer]: -amount, [payee]: amount } },
    }
  },
}

export const twoPhaseCommit = defineModel<CommitTypes>({
  id: 'two-phase-commit',
  version: 1,
  setup: {
    nodes: { min: 3, defaultCount: 3, max: 5 },
    timings: () => ({ voteTimeoutMs: 12_000, decisionTimeoutMs: 15_000 }),
  },
  protocol,
  workload,
  faults: { randomLimits: DEFAULT_FAULT_LIMITS, allowsClockFaults: true },
  scoring: { invariants: { atomicity } },
})
