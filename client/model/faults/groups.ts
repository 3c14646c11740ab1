import { createTargetContext, isNodeSelector } from '#shared/chaos/selectors.ts'
import type { LabelledFault } from '#shared/describe/faults.ts'
import { texts } from '#text/instructor-view'
import { groupBy } from '#shared/util/group-by.ts'
import { resolveFormValues, defaultFormValues } from './form.ts'

/** A category of faults in the palette. */
type FaultGroup = keyof typeof texts.groups

/** Returns the form's label for a node selector. A node id is returned unchanged. */
export const targetName = (target: string, isLeaderless = false): string =>
  isNodeSelector(target) ? texts.targets[isLeaderless && target === 'leader' ? 'any' : target] : target

/** A sample cluster to which a fault is applied in order to classify it. */
const SAMPLE_NODES = ['A', 'B', 'C', 'D', 'E']

/** Classifies a fault by its effects, so that new faults need not declare a group. */
export function faultGroupOf(fault: LabelledFault): FaultGroup {
  if (fault.clock !== undefined) return 'clocks'
  if (fault.node !== undefined) return 'nodes'
  const params = resolveFormValues(fault, defaultFormValues(fault), createTargetContext(SAMPLE_NODES, [], 0))
  const isPartition = SAMPLE_NODES.some(from =>
    SAMPLE_NODES.some(
      to => to !== from && fault.link?.(params, from, to, { ids: SAMPLE_NODES, phase: 0 })?.partitioned === true,
    ),
  )
  return isPartition ? 'network' : 'messages'
}

/** Groups faults in palette order, preserving their order within each group. Omits empty groups. */
export function groupByFaultGroup(faults: readonly LabelledFault[]): { title: string; types: string[] }[] {
  const byGroup = groupBy<LabelledFault, string>(faults, faultGroupOf)
  return Object.entries(texts.groups).flatMap(([group, title]) => {
    const types = byGroup.get(group)?.map(({ type }) => type)
    return types === undefined ? [] : { title, types }
  })
}
