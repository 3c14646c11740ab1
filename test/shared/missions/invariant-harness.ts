import type { Invariant, ClusterInfo } from '#shared/sim/model/invariant.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo, Json, NodeId, MissionTypes, SimMs } from '#shared/sim/model/types.ts'
import { violationErrors } from '../invariants/contract.ts'
import { violationTextErrors } from './violation-text.ts'

/** A fact without its number and time. */
export type FactDraft = Fact extends infer F ? (F extends Fact ? Omit<F, 'n' | 'atMs'> : never) : never

interface ReportedViolation {
  invariant: string
  key: string
  atMs: SimMs
  witness: readonly FactNo[]
  values: FactOf<'violated'>['values']
  /** The mission's text, for tests of wording. Other tests assert `values`. */
  sentence: string
}

/**
 * Feeds hand-written facts to one invariant, to test histories that a run would rarely or never produce. Scheduled
 * checks run as time advances. Every violation's witness is checked, and its sentence formatted in every language. The
 * invariant's coverage is checked only by the mission's contract.
 */
export interface InvariantHarness {
  verdicts: ReportedViolation[]
  /** Passes a fact to the invariant and returns the fact's number. */
  emit(atMs: SimMs, draft: FactDraft): FactNo
  /** Advances time and runs the checks that become due. */
  advanceTo(untilMs: SimMs): void
  send<M extends MissionTypes['message']>(atMs: SimMs, from: NodeId, to: NodeId, body: M, arrivals?: number[]): FactNo
  deliver<M extends MissionTypes['message']>(atMs: SimMs, node: NodeId, from: NodeId, body: M): FactNo
  act<A extends MissionTypes['action']>(atMs: SimMs, node: NodeId, action: A, on?: { message?: string }): FactNo
  reply<R extends MissionTypes['reply']>(atMs: SimMs, node: NodeId, reply: R): FactNo
  crash(atMs: SimMs, node: NodeId): FactNo
  restart(atMs: SimMs, node: NodeId): FactNo
  pause(atMs: SimMs, node: NodeId): FactNo
  resume(atMs: SimMs, node: NodeId, pausedMs: number): FactNo
  startFault(atMs: SimMs, fault: string): FactNo
  endFault(atMs: SimMs, fault: string): FactNo
}

const noCauses = { before: [], because: [] } as const

/** Creates a harness for the mission's invariant `id` in a cluster of `nodes` nodes. */
export function createInvariantHarness(mission: Mission, id: string, nodes = 5): InvariantHarness {
  const invariant = mission.scoring.invariants[id] as Invariant<unknown> | undefined
  if (invariant === undefined) throw new Error(`mission ${mission.id} has no invariant ${id}`)
  const cluster: ClusterInfo = {
    nodes: nodeIds(nodes),
    timings: mission.setup.timings('L2'),
    majority: (nodes >> 1) + 1,
  }
  const violations: ReportedViolation[] = []
  const facts: Fact[] = []
  const checks: { atMs: SimMs; key: string }[] = []
  let nowMs = 0
  let nextFactNo = 0
  const checker = {
    get nowMs() {
      return nowMs
    },
    reportViolation(key: string, witness: readonly FactNo[], values: { readonly [name: string]: Json }) {
      if (violations.some(item => item.key === key)) return
      violations.push({ invariant: id, key, atMs: nowMs, witness, values, sentence: invariant.sentence(values) })
      const violation: FactOf<'violated'> = {
        ...noCauses,
        kind: 'violated',
        n: nextFactNo,
        atMs: nowMs,
        node: null,
        invariant: id,
        key,
        severity: invariant.severity,
        values,
        because: witness,
      }
      const errors = [
        ...violationErrors(invariant, { cluster, facts }, violation),
        ...violationTextErrors(mission.id, violation),
      ]
      if (errors.length > 0) throw new Error(errors.join('\n'))
    },
    checkAt(atMs: SimMs, key: string) {
      checks.push({ atMs, key })
    },
  }
  const state = invariant.init(cluster, checker)
  const advanceTo = (untilMs: SimMs): void => {
    for (;;) {
      const due = checks.filter(item => item.atMs <= untilMs).toSorted((a, b) => a.atMs - b.atMs)[0]
      if (due === undefined) break
      checks.splice(checks.indexOf(due), 1)
      nowMs = Math.max(nowMs, due.atMs)
      invariant.onCheckDue?.(state, due.key, checker, cluster)
    }
    nowMs = Math.max(nowMs, untilMs)
  }
  const emit = (atMs: SimMs, draft: FactDraft): FactNo => {
    advanceTo(atMs)
    const fact = { ...draft, n: nextFactNo++, atMs } as Fact
    facts.push(fact)
    const fold = invariant.folds[fact.kind] as
      | ((state: unknown, fact: FactOf<FactKind>, checker: unknown, cluster: ClusterInfo) => void)
      | undefined
    fold?.(state, fact, checker, cluster)
    return fact.n
  }
  let deliveryCount = 0
  let messageCount = 0
  return {
    verdicts: violations,
    emit,
    advanceTo,
    send: (atMs, from, to, body, arrivals = [2_500]) =>
      emit(atMs, { ...noCauses, kind: 'sent', node: from, to, body, message: `m${messageCount++}`, arrivals }),
    deliver: (atMs, node, from, body) =>
      emit(atMs, {
        ...noCauses,
        kind: 'delivered',
        node,
        from,
        body,
        message: `m${messageCount++}`,
        inboxNumber: ++deliveryCount,
        copy: 0,
      }),
    act: (atMs, node, action, on = {}) =>
      emit(atMs, { ...noCauses, kind: 'acted', node, action, rule: null, message: on.message ?? null, request: null }),
    reply: (atMs, node, reply) =>
      emit(atMs, { ...noCauses, kind: 'replied', node, request: 'c0/1', client: 0, local: 1, reply, tookMs: 0 }),
    crash: (atMs, node) => emit(atMs, { ...noCauses, kind: 'crashed', node, lostWrite: false }),
    restart: (atMs, node) => emit(atMs, { ...noCauses, kind: 'restarted', node }),
    pause: (atMs, node) => emit(atMs, { ...noCauses, kind: 'paused', node }),
    resume: (atMs, node, pausedMs) => emit(atMs, { ...noCauses, kind: 'resumed', node, heldCount: 0, pausedMs }),
    startFault: (atMs, fault) =>
      emit(atMs, {
        ...noCauses,
        kind: 'fault-started',
        node: null,
        fault,
        type: 'loss',
        params: {},
        endsAtMs: null,
        nodes: [],
        links: [],
      }),
    endFault: (atMs, fault) =>
      emit(atMs, { ...noCauses, kind: 'fault-ended', node: null, fault, type: 'loss', healed: true }),
  }
}
