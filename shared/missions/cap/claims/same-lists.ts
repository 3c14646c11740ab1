import { defineCoverage } from '../../../invariants/common/coverage.ts'
import { formatSeconds } from '../../../invariants/common/format.ts'
import type { Invariant, FactHandlers } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId, SimMs } from '../../../sim/model/types.ts'
import { countsOf } from '../account.ts'
import type { Cap, Counts } from '../types.ts'
import { noteAnswer } from './answered.ts'
import type { Answered } from './answered.ts'

/** So long after the last heal all lists have met, in ms. */
export const RECONCILED_WITHIN_MS = 60_000

interface Healing {
  faults: string[]
  answered: Answered
  /** The heal after which nothing broke, with what had been answered by then. */
  heal: { fact: FactNo; atMs: SimMs; answered: Answered } | null
}
const newHealing = (): Healing => ({ faults: [], answered: {}, heal: null })

const healingFolds = {
  replied: (state, fact) => noteAnswer(state.answered, fact, ['paid', 'deposited', 'posted']),
  'fault-started'(state, { fault }) {
    state.faults.push(fault)
    state.heal = null
  },
  'fault-ended'(state, { fault, n, atMs }, judge) {
    state.faults = state.faults.filter(one => one !== fault)
    if (state.faults.length > 0) return
    state.heal = { fact: n, atMs, answered: { ...state.answered } }
    judge.checkAt(atMs + RECONCILED_WITHIN_MS, String(n))
  },
} satisfies FactHandlers<Healing>

/** When the calm after a heal has lasted long enough, if anything was answered before it. */
const dueMs = ({ heal }: Healing): SimMs[] =>
  heal === null || Object.keys(heal.answered).length === 0 ? [] : [heal.atMs + RECONCILED_WITHIN_MS]

/**
 * Partition recovery (Brewer, "CAP twelve years later", 2012): a minute into a calm every disk has all that customers
 * were told before it. Reported once a heal for each node whose entries did not get everywhere.
 */
export const sameLists: Invariant<Healing & { stored: { [node: NodeId]: Counts } }> = {
  statement: `Within ${formatSeconds(RECONCILED_WITHIN_MS)} of a heal, every node has all that was done before it.`,
  severity: 'liveness',
  concept: 'convergence',
  prevention: 'Send your lists to all, again and again. Of two copies of a list keep the longer one.',
  init: () => ({ ...newHealing(), stored: {} }),
  folds: {
    ...healingFolds,
    stored(state, { node, disk }) {
      state.stored[node] = countsOf((disk as Cap['disk']).lists)
    },
  },
  onCheckDue({ heal, stored }, key, judge, { nodes }) {
    if (heal === null || String(heal.fact) !== key) return
    for (const maker of nodes) {
      const made = heal.answered[maker]
      if (made === undefined || nodes.every(node => node === maker || (stored[node]?.[maker] ?? 0) >= made.entry))
        continue
      judge.reportViolation(`${maker} ${heal.atMs}`, [made.fact, heal.fact], {
        maker,
        madeMs: made.atMs,
        healedMs: heal.atMs,
      })
    }
  },
  coverage: defineCoverage<Healing>({
    init: newHealing,
    folds: {
      ...healingFolds,
      'fault-started'(state, fact) {
        state.exercisedCount += dueMs(state).filter(atMs => atMs <= fact.atMs).length
        healingFolds['fault-started'](state, fact)
      },
    },
    pendingUntilMs: dueMs,
  }),
  sentence: v =>
    `${v['maker']} served a client at ${formatSeconds(v['madeMs'])}, and all was healed at ${formatSeconds(v['healedMs'])}. Some node still did not know of it ${formatSeconds(RECONCILED_WITHIN_MS)} later.`,
}
