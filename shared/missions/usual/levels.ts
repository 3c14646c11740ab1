import type { Rule } from '../../sim/model/mission.ts'
import type { Level, MissionTypes } from '../../sim/model/types.ts'

type Sort = Rule<MissionTypes>['category']

/**
 * What runs by itself at each level, in a mission where the sort of a rule decides that: nothing at L0, the chores at
 * L1, the handlers too at L2, and all rules at L3. The ids keep the order of `rules`.
 */
export function levelsBySort(rules: { readonly [id: string]: { category: Sort } }): Record<Level, string[]> {
  const ofSort = (...sorts: Sort[]): string[] =>
    Object.entries(rules).flatMap(([id, { category }]) => (sorts.includes(category) ? [id] : []))
  return { L0: [], L1: ofSort('routine'), L2: ofSort('routine', 'handler'), L3: Object.keys(rules) }
}
