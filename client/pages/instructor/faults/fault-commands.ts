import { signal } from '@preact/signals'
import { faults } from '../../../localized/faults.ts'
import type { Fault, FaultParams } from '#shared/sim/model/fault.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { createTargetContext, clampDuration, resolveFormValues, defaultFormValues } from '../../../model/faults/form.ts'
import type { FormValue, FormValues } from '../../../model/faults/form.ts'
import type { FaultPreview } from '../../../stage/scene.ts'
import { leaderOrFirstNode, selectedCluster } from '../state/session.ts'
import type { InstructorSession } from '../state/session.ts'

export { faults }
/** The fault whose form is open in the palette. */
export const selectedFaultType = signal<string | null>(null)
/** Whether faults apply to all clusters or only to the selected one. */
export const targetsAllClusters = signal(false)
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

export const selectFault = (type: string | null): void => {
  selectedFaultType.value = type
}
export const formValuesOf = (type: string, fault: Fault): FormValues => forms.value[type] ?? defaultFormValues(fault)
export function setFormValue(type: string, fault: Fault, name: string, value: FormValue): void {
  forms.value = { ...forms.value, [type]: { ...formValuesOf(type, fault), [name]: value } }
}

/** Returns the duration selected for a fault type, or null for "until healed". */
export function selectedDurationMs(type: string, fault: Fault): number | null {
  const storedMs = durations.value[type]
  return storedMs === undefined ? fault.defaultDurationMs : clampDuration(fault, storedMs)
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
  type: string,
  values: { readonly [name: string]: Json | FormValue },
  durationMs: number | null,
): Promise<boolean> {
  const fault = faults[type]
  if (fault === undefined) return false
  const allClusters = session.classView.value?.clusters ?? []
  const clusters = targetsAllClusters.value
    ? allClusters
    : allClusters.filter(target => target === selectedCluster(session))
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
