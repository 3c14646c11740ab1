// Helpers for a mission's `stages.ts`, `adversary.ts` and `workload.ts`.

import { clockAt } from '../../sim/engine/clock.ts'
import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import { fail } from '../../sim/model/assert.ts'
import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep, PlannedFault, StepCues } from '../../sim/model/plan.ts'
import type { MissionTypes, NodeId, Self, SimMs } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'

/** Returns a plan step for a fault that lasts from `fromMs` to `toMs` or, if that is null, until it is healed. */
export const faultBetween = (
  fromMs: SimMs,
  toMs: SimMs | null,
  type: string,
  params: PlannedFault['params'],
): PlannedFault => ({ do: 'fault', atMs: fromMs, type, params, durationMs: toMs === null ? null : toMs - fromMs })

/** Returns the step with the instructor's cues for the start and the end of its fault. */
export const cued = <Step extends MissionStep>(step: Step, cues: StepCues): Step => ({ ...step, cues })

/** Returns a plan step that gives all links to the adversary. */
export const adversaryBetween = (fromMs: SimMs, toMs: SimMs): MissionStep =>
  faultBetween(fromMs, toMs, 'adversary', { from: ['all'], to: ['all'] })

/** Returns a plan step that partitions the nodes that the selectors in `side` name from the other nodes. */
export const partitionBetween = (fromMs: SimMs, toMs: SimMs | null, ...side: string[]): PlannedFault =>
  faultBetween(fromMs, toMs, 'partition', { side })

/** Returns a partition with the cues `partition` and `healed`. */
export const cuedPartition = (fromMs: SimMs, toMs: SimMs, side: string): PlannedFault =>
  cued(partitionBetween(fromMs, toMs, side), { start: 'partition', end: 'healed' })

/** Returns a plan of faults that follow one another, in which the adversary has the rest of the lap. */
export function adversaryAround(...faults: readonly PlannedFault[]): MissionStep[] {
  const gapStartsMs = [0, ...faults.map(({ atMs, durationMs }) => atMs + (durationMs ?? LAP_MS))]
  return gapStartsMs.flatMap((fromMs, index) => {
    const toMs = faults[index]?.atMs ?? LAP_MS
    return [...(fromMs < toMs ? [adversaryBetween(fromMs, toMs)] : []), ...faults.slice(index, index + 1)]
  })
}

/** Returns the verdict that delays a message by `delayMs`, rounded up to whole seconds. */
export const delayBy = ({ heldMs }: Pick<AdversaryContext, 'heldMs'>, delayMs: number): AdversaryVerdict =>
  heldMs < delayMs ? 'hold' : 'deliver'

/** Returns the true state of a node. Throws if the cluster has no such node. */
export const observeNode = <S extends MissionTypes>({ nodes }: ObservedCluster<S>, id: NodeId) =>
  nodes.find(({ self }) => self.id === id) ?? fail(`there is no node ${id}`)

/** Returns the state of each node that is up, with its clock's current reading. */
export const runningNodes = <S extends MissionTypes>({
  cluster,
  nowMs,
}: Pick<AdversaryContext<S>, 'cluster' | 'nowMs'>): Self<S>[] =>
  cluster.nodes.filter(({ isUp }) => isUp).map(({ self, clock }) => ({ ...self, clockMs: clockAt(clock, nowMs) }))

/** Returns the nodes that students play. */
export const studentNodes = <S extends MissionTypes>({ nodes }: ObservedCluster<S>): NodeId[] =>
  nodes.filter(({ playedBy }) => playedBy === 'student').map(({ self }) => self.id)

/** Returns how long ago any client last started a request. Infinite before the first. */
export const sinceLastRequestMs = <S extends MissionTypes>({ cluster, nowMs }: ScriptContext<S>): number =>
  nowMs - Math.max(...cluster.clients.flatMap(({ pending, history }) => (pending ?? history.at(-1))?.startedMs ?? []))

/**
 * Returns the running students' nodes that have had no client for at least `idleMs`, the longest idle first. A request
 * that timed out counts from its start, because its student has probably been waiting since then.
 */
export function idleStudentNodes<S extends MissionTypes>(
  { cluster, nowMs }: Pick<ScriptContext<S>, 'cluster' | 'nowMs'>,
  idleMs: number,
): NodeId[] {
  const lastBusyMs = (id: NodeId): SimMs =>
    Math.max(
      ...cluster.clients.map(({ history }) => {
        const last = history.findLast(({ node }) => node === id)
        return (last?.reply === null ? last.startedMs : last?.endedMs) ?? 0
      }),
    )
  return studentNodes(cluster)
    .filter(id => observeNode(cluster, id).isUp && cluster.clients.every(({ pending }) => pending?.contacted !== id))
    .filter(id => nowMs - lastBusyMs(id) >= idleMs)
    .toSorted((a, b) => lastBusyMs(a) - lastBusyMs(b))
}

/** A student gets up to this many pending requests before a client prefers an idle bot. */
const STUDENT_REQUESTS_MAX = 2

/**
 * Returns the candidate that a client should contact so that every student has work and none has too much: a student
 * with few pending requests, or else the least busy node. Ties are drawn. Throws if there is no candidate.
 */
export function leastBusyOf<S extends MissionTypes>(
  { cluster, rng, n }: Pick<ScriptContext<S>, 'cluster' | 'rng' | 'n'>,
  candidates: readonly NodeId[],
): NodeId {
  const loadOf = (id: NodeId): number => {
    const { self, playedBy, isUp } = observeNode(cluster, id)
    const { length } = self.requests
    if (!isUp) return Infinity
    return playedBy === 'student' && length < STUDENT_REQUESTS_MAX ? length - STUDENT_REQUESTS_MAX : length
  }
  const lowest = Math.min(...candidates.map(loadOf))
  const tied = candidates.filter(id => loadOf(id) === lowest)
  return pickOne({ rng, n }, 'least busy', tied) ?? fail('a client needs a node to contact')
}

/** Draws one of `items` for a client's next request. Undefined if there are none. */
export const pickOne = <T>(
  { rng, n }: Pick<ScriptContext, 'rng' | 'n'>,
  purpose: string,
  items: readonly T[],
): T | undefined => items[rng.between(purpose, String(n), 0, Math.max(0, items.length - 1))]
