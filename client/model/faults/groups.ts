import { isTargetWord } from '#shared/chaos/targets.ts'
import type { Fault } from '#shared/sim/model/fault.ts'
import { texts } from '../../texts/cockpit.ts'
import { castOf, paramsFor, usualValues } from './form.ts'

/** What faults break, in the order of the palette. */
export type FaultGroup = keyof typeof texts.groups

/** A short name for a fault, or null: then its title does. */
export function faultName(type: string): string | null {
  const names: { readonly [type: string]: string } = texts.faultNames
  return names[type] ?? null
}

/** A word for nodes as the form lists it; a node is its letter. `unled`: nobody leads in this mission. */
export const targetName = (word: string, unled = false): string =>
  isTargetWord(word) ? texts.targets[unled && word === 'leader' ? 'any' : word] : word

/** Nodes of a cluster that a fault is tried on, to see what sort it is. */
const trialNodes = ['A', 'B', 'C', 'D', 'E']

/** What sort of fault it is: by what it does, so that a new one finds its place by itself. */
export function groupOf(fault: Fault): FaultGroup {
  if (fault.clock !== undefined) return 'clocks'
  if (fault.node !== undefined) return 'nodes'
  const params = paramsFor(fault, usualValues(fault), castOf(trialNodes, 'A', 0))
  const cuts = trialNodes.some(from =>
    trialNodes.some(to => to !== from && fault.link?.(params, from, to, { ids: trialNodes, phase: 0 })?.cut === true),
  )
  return cuts ? 'network' : 'messages'
}

/** Entries by group, in the order of the registry; groups without any are left out. */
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
