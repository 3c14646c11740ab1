import { combineFolds } from '../../../invariants/common/extractors.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, SimMs } from '../../../sim/model/types.ts'
import { compareVersions } from '../../../invariants/replication/session-step.ts'
import { CALM_MS, acknowledged, calmFolds, copyFolds, newCalm, newCopies } from './copies.ts'
import type { Calm, Copies } from './copies.ts'
import type { Version } from '../types.ts'

interface State {
  copies: Copies
  calm: Calm
  acked: { [key: string]: { version: Version; fact: FactNo; node: string } }
}

/** `stored`: a customer was told so; `cut`: power has failed somewhere since, and no calm has been looked at yet. */
interface Cuts {
  calm: Calm
  stored: boolean
  cut: boolean
}

/** The look into a calm that is over by now. */
function settle(state: Cuts & { exercisedCount: number }, nowMs: SimMs): void {
  if (!state.cut || state.calm.sinceMs === null || nowMs < state.calm.sinceMs + CALM_MS) return
  state.cut = false
  state.exercisedCount++
}

/** Power fails at a node after a customer was told "stored"; over a few seconds into the calm that follows. */
const powerCutsTry = defineCoverage<Cuts>({
  init: () => ({ calm: newCalm(), stored: false, cut: false }),
  folds: combineFolds<Cuts & { exercisedCount: number }>(
    {
      'fault-started': (state, fact) => settle(state, fact.atMs),
      crashed(state, fact) {
        settle(state, fact.atMs)
        if (fact.lostWrite && state.stored) state.cut = true
      },
    },
    calmFolds,
    {
      replied(state, fact) {
        settle(state, fact.atMs)
        if (acknowledged(fact.reply) !== null) state.stored = true
      },
    },
  ),
  pendingUntilMs: ({ cut, calm }) => (cut ? [calm.sinceMs === null ? Infinity : calm.sinceMs + CALM_MS] : []),
})

/**
 * Durability: once all faults are over and all nodes are up, some node still holds of each object the newest write that
 * a customer was told of, or a newer one. Looked at a few seconds into each calm.
 */
export const noLostWrite: Invariant<State> = {
  statement: 'If a client was told "stored", the value is still there after all faults are over.',
  severity: 'severe',
  concept: 'durability',
  prevention: 'Acknowledge a write only when it is on your disk, and answer only when enough disks have it.',
  init: () => ({ copies: newCopies(), calm: newCalm(), acked: {} }),
  folds: combineFolds<State>(copyFolds, calmFolds, {
    replied(state, fact) {
      const write = acknowledged(fact.reply)
      if (write === null) return
      const before = state.acked[write.key]
      if (before === undefined || compareVersions(write.version, before.version) > 0)
        state.acked[write.key] = { version: write.version, fact: fact.n, node: fact.node }
    },
  }),
  coverage: powerCutsTry,
  onCheckDue(state, key, judge) {
    if (state.calm.sinceMs === null || String(state.calm.sinceMs) !== key) return
    for (const [name, { version, fact, node }] of Object.entries(state.acked)) {
      const newest = Object.values(state.copies.held)
        .flatMap(kept => kept[name] ?? [])
        .toSorted((a, b) => compareVersions(b.version, a.version))[0]
      if (newest !== undefined && compareVersions(newest.version, version) >= 0) continue
      judge.reportViolation(`${name} ${version.join(' ')}`, sortWitness(fact, state.calm.fact), {
        key: name,
        version: version[0],
        node,
      })
    }
  },
  sentence: v =>
    `${v['node']} told a client that ${v['key']} was stored as version ${v['version']}. When everything was healed, no node had it any more.`,
}
