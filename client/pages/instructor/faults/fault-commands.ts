import { signal } from '@preact/signals'
import { labelledFaults as faults } from '#shared/describe/faults.ts'
import type { Fault, FaultParams } from '#shared/sim/model/fault.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { createTargetContext, clampDuration, resolveFormValues, defaultFormValues } from '../../../model/faults/form.ts'
import type { FormValue, FormValues } from '../../../model/faults/form.ts'
import { shortFaultName } from '../../../model/faults/groups.ts'
import type { FaultPreview } from '../../../stage/scene.ts'
import { leaderOrFirstNode, selectedCluster } from '../state/session.ts'
import type { InstructorSession } from '../state/session.ts'

export { faults }
/** Whether More faults, Undo last and changes to the fault plan apply to all clusters or only to the selected one. */
export const targetsAllClusters = signal(true)
/** The duration last chosen for all fault types. Null means until healed, and undefined each type's default. */
export const commonDurationMs = signal<number | null | undefined>(undefined)
/**
 * The nodes and links to highlight on the stage (the animated drawing of the cluster), such as the targets of a
 * previewed fault.
 */
export const stageHighlight = signal<FaultPreview | null>(null)
const durations = signal<{ readonly [type: string]: number | null }>({})
const forms = signal<{ readonly [type: string]: FormValues }>({})
/**
 * Seed for selectors that pick a node at random. It is fixed in advance so that the preview matches the outcome, and
 * redrawn after each use.
 */
const selectorSeed = signal(randomSeed())

function randomSeed(): number {
  return Math.floor(Math.random() * 4_294_967_296)
}

/** Returns the name of a fault type in the instructor view. */
export const faultName = (type: string): string => shortFaultName(type) ?? faults[type]?.title ?? type

/** Returns the clusters that `targetsAllClusters` selects. */
export const targetClusters = (session: InstructorSession): readonly ObservedCluster[] =>
  (session.classView.value?.clusters ?? []).filter(
    cluster => targetsAllClusters.value || cluster === selectedCluster(session),
  )

export const formValuesOf = (type: string, fault: Fault): FormValues => forms.value[type] ?? defaultFormValues(fault)
export function setFormValue(type: string, fault: Fault, name: string, value: FormValue): void {
  forms.value = { ...forms.value, [type]: { ...formValuesOf(type, fault), [name]: value } }
}

/** Returns the duration selected for a fault type, or null for "until healed". */
export function selectedDurationMs(type: string, fault: Fault): number | null {
  const storedMs = type in durations.value ? durations.value[type] : commonDurationMs.value
  return storedMs === undefined ? fault.defaultDurationMs : clampDuration(fault, storedMs)
}
export function setCommonDuration(ms: number | null | undefined): void {
  commonDurationMs.value = ms
  durations.value = {}
}
export const setDuration = (type: string, ms: number | null): void => {
  durations.value = { ...durations.value, [type]: ms }
}

/**
 * Resolves the node selectors in a fault's parameters against a cluster's current state. In a mission without leaders,
 * a random node is used as the leader.
 */
export function resolveParams(
  cluster: ObservedCluster,
  fault: Fault,
  values: { readonly [name: string]: Json | FormValue },
): FaultParams {
  const targetContext = createTargetContext(
    cluster.nodes,
    leaderOrFirstNode(cluster),
    selectorSeed.value,
    cluster.cluster,
  )
  return resolveFormValues(
    fault,
    values,
    cluster.hasLeaderRole
      ? targetContext
      : {
          ...targetContext,
          leader:
            targetContext.ids[targetContext.pick('stand-in', 0, targetContext.ids.length - 1)] ?? targetContext.leader,
        },
  )
}

/**
 * Starts a fault with concrete parameters on the selected cluster or on all. Resolves to whether the server accepted
 * it.
 */
export async function startFault(session: InstructorSession, type: string, params: Json): Promise<boolean> {
  const fault = faults[type]
  const cluster = selectedCluster(session)
  if (fault === undefined || cluster === null) return false
  return session.command({
    kind: 'fault',
    cluster: targetsAllClusters.value ? null : cluster.cluster,
    type,
    params,
    durationMs: selectedDurationMs(type, fault),
  })
}

/**
 * Starts a fault whose parameters may contain node selectors, such as the leader. Selectors are resolved separately for
 * each cluster.
 */
export async function startFaultWithSelectors(
  session: InstructorSession,
  clusters: readonly ObservedCluster[],
  type: string,
  values: { readonly [name: string]: Json | FormValue },
  durationMs: number | null,
): Promise<boolean> {
  const fault = faults[type]
  if (fault === undefined) return false
  const requests = clusters.map(target =>
    session.command({
      kind: 'fault',
      cluster: target.cluster,
      type,
      params: { ...resolveParams(target, fault, values) },
      durationMs,
    }),
  )
  selectorSeed.value = randomSeed()
  return (await Promise.all(requests)).every(succeeded => succeeded)
}
