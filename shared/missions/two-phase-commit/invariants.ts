import { defineCoverage } from '../../invariants/common/extractors.ts'
import type { JsonMap } from '../../invariants/common/json-map.ts'
import type { InvariantContext } from '../../sim/model/invariant.ts'
import type { FactNo } from '../../sim/model/types.ts'
import { defineInvariant } from '../kit/checks.ts'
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
  checker: InvariantContext,
): void {
  const first = (decisions[transaction] ??= { kind, fact })
  if (first.kind !== kind) checker.reportViolation(transaction, [first.fact, fact], { transaction })
}

/**
 * No transaction is both committed and aborted: all nodes and the client agree, and none reverses its decision. A
 * decision counts once it is on disk or has reached the client, because a power failure may harmlessly erase it before.
 */
export const atomicity = defineInvariant<AtomicityState, CommitTypes>({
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
