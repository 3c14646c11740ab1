import { signal } from '@preact/signals'
import { faults } from '../../../localized/faults.ts'
import type { Fault, FaultParams } from '#shared/sim/model/fault.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { castOf, durationFor, paramsFor, defaultFormValues } from '../../../model/faults/form.ts'
import type { FormValue, FormValues } from '../../../model/faults/form.ts'
import type { StageAim } from '../../../stage/scene.ts'
import { leaderOf, selectedCluster } from '../state/session.ts'
import type { Session } from '../state/session.ts'

export { faults }
/** The fault whose form is open in the palette. */
export const chosenFault = signal<string | null>(null)
/** Whether faults apply to all clusters or only to the selected one. */
export const everywhere = signal(false)
/** The nodes and links to highlight on the stage, such as the targets of a previewed fault. */
export const aim = signal<StageAim | null>(null)
const durations = signal<{ readonly [type: string]: number | null }>({})
const forms = signal<{ readonly [type: string]: FormValues }>({})
/**
 * Seed for selectors that pick a node at random. It is fixed in advance so that the preview matches the outcome, and
 * redrawn after each use.
 */
const drawn = signal(newDraw())

function newDraw(): number {
  return Math.floor(Math.random() * 4_294_967_296)
}

export const chooseFault = (type: string | null): void => {
  chosenFault.value = type
}
export const formOf = (type: string, fault: Fault): FormValues => forms.value[type] ?? defaultFormValues(fault)
export function fillIn(type: string, fault: Fault, name: string, value: FormValue): void {
  forms.value = { ...forms.value, [type]: { ...formOf(type, fault), [name]: value } }
}

/** Returns the duration selected for a fault type, or null for "until healed". */
export function durationOf(type: string, fault: Fault): number | null {
  const chosen = durations.value[type]
  return chosen === undefined ? fault.defaultDurationMs : durationFor(fault, chosen)
}
export const setDuration = (type: string, ms: number | null): void => {
  durations.value = { ...durations.value, [type]: ms }
}

/**
 * Resolves the node selectors in a fault's parameters against a cluster's current state. In a mission without leaders,
 * a random node is used as the leader.
 */
export function resolvedFor(
  cluster: ClusterSeen,
  fault: Fault,
  values: { readonly [name: string]: Json | FormValue },
): FaultParams {
  const cast = castOf(cluster.nodes, leaderOf(cluster), drawn.value, cluster.cluster)
  return paramsFor(
    fault,
    values,
    cluster.led ? cast : { ...cast, leader: cast.ids[cast.pick('stand-in', 0, cast.ids.length - 1)] ?? cast.leader },
  )
}

/**
 * Starts a fault with concrete parameters on the selected cluster or on all. Resolves to whether the server accepted
 * it.
 */
export async function startFault(session: Session, type: string, params: Json): Promise<boolean> {
  const fault = faults[type]
  const cluster = selectedCluster(session)
  if (fault === undefined || cluster === null) return false
  return session.command({
    kind: 'fault',
    cluster: everywhere.value ? null : cluster.cluster,
    type,
    params,
    durationMs: durationOf(type, fault),
  })
}

/**
 * Starts a fault whose parameters may contain node selectors, such as the leader. Selectors are resolved separately for
 * each cluster.
 */
export async function startFaultWithSelectors(
  session: Session,
  type: string,
  values: { readonly [name: string]: Json | FormValue },
  durationMs: number | null,
): Promise<boolean> {
  const fault = faults[type]
  if (fault === undefined) return false
  const all = session.classView.value?.clusters ?? []
  const clusters = everywhere.value ? all : all.filter(one => one === selectedCluster(session))
  const requests = clusters.map(one =>
    session.command({
      kind: 'fault',
      cluster: one.cluster,
      type,
      params: { ...resolvedFor(one, fault, values) },
      durationMs,
    }),
  )
  drawn.value = newDraw()
  return (await Promise.all(requests)).every(each => each)
}
