// Describes a running fault for a picture of its cluster. The mark and the place follow from the effects that the
// fault's definition returns, so a new type of fault needs no code here.

import { isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import { faultLabel } from '#shared/describe/faults.ts'
import { clockEffectOf, linkEffectOf, nodeEffectOf } from '#shared/faults/effects.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import type { FaultContext, LinkEffect } from '#shared/sim/model/fault.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { ActiveFault } from '#shared/sim/model/world.ts'
import { computeFaultScope } from '#shared/sim/validate-fault.ts'
import { texts } from '#text/fault-labels'
import type { StageFault } from '../../phaser/scene.ts'

type RunningFault = Pick<ActiveFault, 'id' | 'type' | 'params' | 'endsAtMs'>

function markOnLink(effect: LinkEffect, isEverywhere: boolean): StageFault['mark'] {
  const { partitioned, lossPpm, burst, latency, hold, rate, reorder, adversarial } = effect
  if (partitioned === true) return 'partition'
  if (lossPpm !== undefined || burst !== undefined) return 'loss'
  if (latency !== undefined || hold === true || rate !== undefined || reorder !== undefined) return 'delay'
  // An adversary watches all links for a whole round and touches few messages. Marks would only hide the other faults.
  return adversarial === true && isEverywhere ? 'none' : 'other'
}

function markAtNode(fault: RunningFault, node: NodeId, context: FaultContext): StageFault['mark'] {
  if (clockEffectOf(fault, node, context) !== null) return 'clock'
  return nodeEffectOf(fault, node, context)?.power === undefined ? 'slow' : 'down'
}

/** Names directed links: `B → D`, `A B ↔ C D`, or else their number. */
function formatLinks(links: StageFault['links'], ids: readonly NodeId[]): string {
  const has = (from: NodeId, to: NodeId): boolean => links.some(link => link[0] === from && link[1] === to)
  const connects = (from: NodeId[], to: NodeId[]): boolean => from.every(a => to.every(b => a === b || has(a, b)))
  const senders = ids.filter(id => links.some(([from]) => from === id))
  const receivers = ids.filter(id => links.some(([, to]) => to === id))
  const far = ids.filter(id => has(senders[0] ?? '', id))
  const near = senders.filter(id => !far.includes(id))
  if (links.length === 2 * near.length * far.length && connects(near, far) && connects(far, near))
    return (near.length <= far.length ? [near, far] : [far, near]).map(side => side.join(' ')).join(' ↔ ')
  if (connects(senders, receivers)) return `${senders.join(' ')} → ${receivers.join(' ')}`
  return texts.onLinks({ count: new Set(links.map(link => link.toSorted().join())).size })
}

/**
 * Returns where a fault acts in a cluster with the nodes `ids`, how it is marked, and its label. A type that this
 * version does not have acts nowhere.
 */
export function toStageFault(fault: RunningFault, ids: readonly NodeId[]): StageFault {
  const { id, type, params } = fault
  // A plan's adversary only pauses for the next planned fault, so its end means nothing to the instructor.
  const endsAtMs = isPlannedAdversary(fault) ? null : fault.endsAtMs
  const definition = Object.hasOwn(faultRegistry, type) ? faultRegistry[type] : undefined
  const { nodes, links } = definition ? computeFaultScope(definition, params, ids) : { nodes: [], links: [] }
  const common = { id, type, endsAtMs, nodes, links }
  const context = { ids, phase: 0 }
  const what = faultLabel(fault)
  if (nodes[0] !== undefined) {
    const label = texts.atNodes({ what, nodes: nodes.join(' ') })
    return { ...common, mark: markAtNode(fault, nodes[0], context), label }
  }
  if (links[0] === undefined) return { ...common, mark: 'none', label: what }
  const isEverywhere = links.length === ids.length * (ids.length - 1)
  const mark = markOnLink(linkEffectOf(fault, ...links[0], context) ?? {}, isEverywhere)
  if (mark === 'none') return { ...common, mark, label: what }
  // An arrow between the sides of a partition would read as a connection.
  const where = isEverywhere ? texts.everywhere : formatLinks(links, ids).replace('↔', mark === 'partition' ? '|' : '↔')
  return { ...common, mark, label: texts.atLinks({ what, where }) }
}

/** Gives faults that do the same at the same time one label, with their number. Its Heal button ends one of them. */
export function mergeIdentical(faults: readonly StageFault[]): StageFault[] {
  return faults.flatMap(fault => {
    const twins = faults.filter(({ label, endsAtMs }) => label === fault.label && endsAtMs === fault.endsAtMs)
    if (twins.length === 1) return fault
    return fault === twins[0] ? { ...fault, label: `${fault.label} ×${twins.length}` } : []
  })
}
