// The commands that start and heal faults. Each click sends one command, however many clusters it concerns.

import { signal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import { isManualFault, isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import { createTargetContext } from '#shared/chaos/selectors.ts'
import { labelledFaults as faults } from '#shared/describe/faults.ts'
import { faults as faultDefinitions } from '#shared/faults/index.ts'
import { DELAY_PARAMS, NETWORK_DURATION_MS } from '#shared/faults/suggested.ts'
import type { Fault, FaultParams } from '#shared/sim/model/fault.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import type { ObservedFault } from '../../../model/cluster/observed-faults.ts'
import { resolveFormValues } from '../../../model/faults/form.ts'
import type { FaultPreview } from '../../../phaser/scene.ts'
import { texts } from '#text/instructor-view'
import type { InstructorSession } from '../state/session.ts'

export { faults }
/** Whether new faults and changes to the fault plan apply to all clusters or only to the selected one. */
export const targetsAllClusters = signal(true)
/** The durations that the fault bar offers for a network fault, in simulated ms. Null means until healed. */
export const NETWORK_DURATIONS_MS = [15_000, 30_000, 60_000, 120_000, null] as const
/** How long every network fault lasts that the instructor starts, from a button, the stage or a form. */
export const networkDurationMs = signal<SimMs | null>(NETWORK_DURATION_MS)
/** The nodes and links to highlight on the stage, such as the targets of a previewed fault. */
export const stageHighlight = signal<FaultPreview | null>(null)

/** Highlights `preview` on the stage while the calling component is mounted. */
export function useStageHighlight(preview: FaultPreview | null): void {
  useEffect(() => {
    stageHighlight.value = preview
    return () => void (stageHighlight.value = null)
  }, [JSON.stringify(preview)])
}

const randomSeed = (): number => Math.floor(Math.random() * 4_294_967_296)
/**
 * Seed for selectors that pick a node at random. It is fixed in advance so that the preview matches the outcome, and
 * redrawn after each use.
 */
const selectorSeed = signal(randomSeed())

/** Returns the `cluster` of a command that follows `targetsAllClusters`. */
export const targetOf = (selected: ObservedCluster): number | null =>
  targetsAllClusters.value ? null : selected.cluster

/** Names the clusters that a new fault applies to: the selected one, or for example "all 8 clusters". */
export function describeTarget(session: InstructorSession, selected: ObservedCluster): string {
  const count = session.link.lobby.value?.clusters.length ?? 1
  return targetsAllClusters.value && count > 1 ? texts.faults.allOf({ count }) : selected.name
}

/** Like `describeTarget`, for a text that names nodes. Their counterparts in other clusters may have other letters. */
export function describeTargetOfNodes(session: InstructorSession, selected: ObservedCluster): string {
  const target = describeTarget(session, selected)
  return target === selected.name ? target : texts.faults.andAlike({ cluster: selected.name })
}

/** Resolves the node selectors in a fault's parameters, as the server would if the fault started now. */
export function resolveParams(cluster: ObservedCluster, fault: Fault, params: FaultParams): FaultParams {
  const leaders = cluster.hasLeaderRole ? cluster.leaders() : null
  const context = createTargetContext(cluster.nodes, leaders, selectorSeed.value, cluster.specialNodes())
  return resolveFormValues(fault, params, context)
}

/** Returns a node that is neither crashed nor paused: a leader, or else a random one. 'any' if no node runs. */
export function pickRunningNode(cluster: ObservedCluster): string {
  const running = cluster.nodes.filter(node => cluster.observer.isRunning(node))
  const leader = cluster.leaders().find(node => running.includes(node))
  return leader ?? running[selectorSeed.value % running.length] ?? 'any'
}

/** A fault to start. Its parameters may contain node selectors, and a null duration means until healed. */
export interface FaultRequest {
  type: string
  params: FaultParams
  durationMs: SimMs | null
}

/** Starts a fault in the selected cluster or alike in all. Resolves to whether the server accepted it. */
export function startFault(
  session: InstructorSession,
  selected: ObservedCluster,
  request: FaultRequest,
): Promise<boolean> {
  const seed = selectorSeed.value
  selectorSeed.value = randomSeed()
  return session.command({ kind: 'fault', cluster: targetOf(selected), ...request, seed, model: selected.cluster })
}

/** Heals a fault in every cluster in which the same command or planned step has started it. */
export async function healFault(session: InstructorSession, id: string): Promise<void> {
  const { length: count } = (session.classView.value?.clusters ?? []).filter(cluster =>
    runningFaultsOf(cluster).some(fault => fault.id === id),
  )
  const isHealed = await session.command({ kind: 'heal', cluster: null, id })
  // The stage shows only one of them.
  if (isHealed && count > 1) session.showNotice(texts.stage.healed({ count }))
}

/** Returns the faults that have not ended. */
export const runningFaultsOf = ({ observer }: ObservedCluster): ObservedFault[] =>
  observer.faults.filter(({ endedMs }) => endedMs === null)

/** Returns the faults that are running in the clusters to which a new fault would apply. */
export function runningFaultsOfTarget(session: InstructorSession, selected: ObservedCluster): ObservedFault[] {
  return (targetsAllClusters.value ? (session.classView.value?.clusters ?? []) : [selected]).flatMap(runningFaultsOf)
}

/** Ends the running faults in the clusters to which a new fault would apply, and says what continues. */
export async function healAll(session: InstructorSession, selected: ObservedCluster): Promise<void> {
  const running = runningFaultsOfTarget(session, selected)
  const notice = texts.faults.healedAll({
    where: describeTarget(session, selected),
    hadPlanned: running.some(fault => !isManualFault(fault.id) && !isPlannedAdversary(fault)),
    rest: running.some(isPlannedAdversary) ? 'adversary' : selected.plans.length > 0 ? 'plan' : 'none',
  })
  if (await session.command({ kind: 'heal-all', cluster: targetOf(selected) })) session.showNotice(notice)
}

/** Drops the message that a packet on the stage represents, and confirms it. */
export async function dropMessage(session: InstructorSession, cluster: ObservedCluster, key: string): Promise<void> {
  const [n = '', copy = '0'] = key.split('/', 1)[0]?.split('.') ?? []
  const sent = cluster.fact(Number(n))
  if (sent?.kind !== 'sent') return
  const { message, node: from, to } = sent
  if (await session.command({ kind: 'drop-message', cluster: cluster.cluster, message, copy: Number(copy) }))
    session.showNotice(texts.stage.dropped({ from, to, cluster: cluster.name }))
}

// The faults of the stage, which have no settings.

type Nodes = readonly string[]
type Links = { from: Nodes; to: Nodes }

export const partitionOf = (side: Nodes): FaultRequest => ({
  type: 'partition',
  params: { side },
  durationMs: networkDurationMs.value,
})
export const dropOn = (links: Links): FaultRequest => ({
  type: 'loss',
  params: { ...links, share: 100 },
  durationMs: networkDurationMs.value,
})
export const delayOn = (links: Links): FaultRequest => ({
  type: 'latency',
  params: { ...links, ...DELAY_PARAMS },
  durationMs: networkDurationMs.value,
})
/** Stops a node for as long as the fault allows. */
export const nodeFault = (type: 'crash' | 'pause', node: string): FaultRequest => ({
  type,
  params: { nodes: [node] },
  durationMs: faultDefinitions[type].durationMsMax,
})
