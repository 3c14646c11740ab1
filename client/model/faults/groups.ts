import { isNodeSelector } from '#shared/chaos/targets.ts'
import type { Fault } from '#shared/sim/model/fault.ts'
import { texts } from '../../texts/cockpit.ts'
import { castOf, paramsFor, defaultFormValues } from './form.ts'

/** A category of faults in the palette. */
export type FaultGroup = keyof typeof texts.groups

/** Returns a fault's short name, or null if it has only its title. */
export function faultName(type: string): string | null {
  const names: { readonly [type: string]: string } = texts.faultNames
  return names[type] ?? null
}

/** Returns the form's label for a node selector. A node id is returned unchanged. */
export const targetName = (word: string, unled = false): string =>
  isNodeSelector(word) ? texts.targets[unled && word === 'leader' ? 'any' : word] : word

/** A sample cluster to which a fault is applied in order to classify it. */
const trialNodes = ['A', 'B', 'C', 'D', 'E']

/** Classifies a fault by its effects, so that new faults need not declare a group. */
export function groupOf(fault: Fault): FaultGroup {
  if (fault.clock !== undefined) return 'clocks'
  if (fault.node !== undefined) return 'nodes'
  const params = paramsFor(fault, defaultFormValues(fault), castOf(trialNodes, 'A', 0))
  const cuts = trialNodes.some(from =>
    trialNodes.some(
      to => to !== from && fault.link?.(params, from, to, { ids: trialNodes, phase: 0 })?.partitioned === true,
    ),
  )
  return cuts ? 'network' : 'messages'
}

/** Groups entries in palette order, preserving their order within each group. Omits empty groups. */
export function grouped<T>(
  entries: readonly T[],
  faultOf: (entry: T) => Fault | undefined,
): { group: FaultGroup; title: string; entries: T[] }[] {
  const by = new Map<FaultGroup, T[]>()
  for (const entry of entries) {
    const fault = faultOf(entry)
    if (fault === undefined) continue
    const group = groupOf(fault)
    by.set(group, [...(by.get(group) ?? []), entry])
  }
  return (Object.keys(texts.groups) as FaultGroup[]).flatMap(group =>
    by.has(group) ? [{ group, title: texts.groups[group], entries: by.get(group) ?? [] }] : [],
  )
}
