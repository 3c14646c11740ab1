import type { Invariant, ClusterInfo } from '#shared/sim/model/invariant.ts'
import { nodeIds } from '#shared/sim/create.ts'
import type { FactDraft, Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo, Json, NodeId, MissionTypes, SimMs } from '#shared/sim/model/types.ts'
import { violationErrors } from '../invariants/contract.ts'

interface Verdict {
  invariant: string
  key: string
  atMs: SimMs
  witness: readonly FactNo[]
  sentence: string
}

/**
 * Feeds hand-written facts to one invariant, to test histories that a run would rarely or never produce. Scheduled
 * checks run as time advances. Every violation is checked against the invariant contract.
 */
export interface Court {
  verdicts: Verdict[]
  /** Passes a fact to the invariant and returns the fact's number. */
  lay(atMs: SimMs, draft: FactDraft): FactNo
  /** Advances time and runs the checks that become due. */
  wait(untilMs: SimMs): void
  says(atMs: SimMs, from: NodeId, to: NodeId, body: MissionTypes['message'], arrivals?: number[]): FactNo
  hears(atMs: SimMs, node: NodeId, from: NodeId, body: MissionTypes['message']): FactNo
  does<A extends MissionTypes['action']>(atMs: SimMs, node: NodeId, action: A, on?: { message?: string }): FactNo
  answers(atMs: SimMs, node: NodeId, reply: MissionTypes['reply']): FactNo
  crashes(atMs: SimMs, node: NodeId): FactNo
  restarts(atMs: SimMs, node: NodeId): FactNo
  pauses(atMs: SimMs, node: NodeId): FactNo
  wakes(atMs: SimMs, node: NodeId, pausedMs: number): FactNo
  faultStarts(atMs: SimMs, fault: string): FactNo
  faultEnds(atMs: SimMs, fault: string): FactNo
}

const empty = { before: [], because: [] } as const

/** Creates a harness for the mission's invariant `id` in a cluster of `nodes` nodes. */
export function court(mission: Mission, id: string, nodes = 5): Court {
  const invariant = mission.invariants[id] as Invariant<unknown> | undefined
  if (invariant === undefined) throw new Error(`mission ${mission.id} has no invariant ${id}`)
  const cluster: ClusterInfo = { nodes: nodeIds(nodes), timings: mission.timings('L2'), majority: (nodes >> 1) + 1 }
  const verdicts: Verdict[] = []
  const facts: Fact[] = []
  const checks: { atMs: SimMs; key: string }[] = []
  let nowMs = 0
  let next = 0
  const judge = {
    get nowMs() {
      return nowMs
    },
    reportViolation(key: string, witness: readonly FactNo[], values: { readonly [name: string]: Json }) {
      if (verdicts.some(one => one.key === key)) return
      verdicts.push({ invariant: id, key, atMs: nowMs, witness, sentence: invariant.sentence(values) })
      const [complaint] = violationErrors(
        invariant as unknown as Invariant,
        { cluster, facts },
        {
          ...empty,
          kind: 'breached',
          n: next,
          atMs: nowMs,
          node: null,
          claim: id,
          key,
          severity: invariant.severity,
          values,
          because: witness,
        },
      )
      if (complaint !== undefined) throw new Error(complaint)
    },
    checkAt(atMs: SimMs, key: string) {
      checks.push({ atMs, key })
    },
  }
  const state = invariant.init(cluster, judge)
  const wait = (untilMs: SimMs): void => {
    for (;;) {
      const due = checks.filter(one => one.atMs <= untilMs).toSorted((a, b) => a.atMs - b.atMs)[0]
      if (due === undefined) break
      checks.splice(checks.indexOf(due), 1)
      nowMs = Math.max(nowMs, due.atMs)
      invariant.onCheckDue?.(state, due.key, judge, cluster)
    }
    nowMs = Math.max(nowMs, untilMs)
  }
  const lay = (atMs: SimMs, draft: FactDraft): FactNo => {
    wait(atMs)
    const fact = { ...draft, n: next++, atMs } as Fact
    facts.push(fact)
    const fold = invariant.folds[fact.kind] as
      | ((state: unknown, fact: FactOf<FactKind>, judge: unknown, cluster: ClusterInfo) => void)
      | undefined
    fold?.(state, fact, judge, cluster)
    return fact.n
  }
  let messageCounts = 0
  let messages = 0
  return {
    verdicts,
    lay,
    wait,
    says: (atMs, from, to, body, arrivals = [2_500]) =>
      lay(atMs, { ...empty, kind: 'sent', node: from, to, body, message: `m${messages++}`, arrivals }),
    hears: (atMs, node, from, body) =>
      lay(atMs, {
        ...empty,
        kind: 'delivered',
        node,
        from,
        body,
        message: `m${messages++}`,
        letter: ++messageCounts,
        copy: 0,
      }),
    does: (atMs, node, action, on = {}) =>
      lay(atMs, { ...empty, kind: 'acted', node, action, rule: null, message: on.message ?? null, request: null }),
    answers: (atMs, node, reply) =>
      lay(atMs, { ...empty, kind: 'replied', node, request: 'c0/1', customer: 0, local: 1, reply, tookMs: 0 }),
    crashes: (atMs, node) => lay(atMs, { ...empty, kind: 'crashed', node, lostWrite: false }),
    restarts: (atMs, node) => lay(atMs, { ...empty, kind: 'restarted', node }),
    pauses: (atMs, node) => lay(atMs, { ...empty, kind: 'paused', node }),
    wakes: (atMs, node, pausedMs) => lay(atMs, { ...empty, kind: 'resumed', node, heldCount: 0, pausedMs }),
    faultStarts: (atMs, fault) =>
      lay(atMs, {
        ...empty,
        kind: 'fault-started',
        node: null,
        fault,
        type: 'loss',
        params: {},
        endsAtMs: null,
        nodes: [],
        links: [],
      }),
    faultEnds: (atMs, fault) =>
      lay(atMs, { ...empty, kind: 'fault-ended', node: null, fault, type: 'loss', healed: true }),
  }
}
