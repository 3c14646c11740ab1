// The one choice of nodes that the Faults list offers for a fault that is added to a plan.

import { selectorsFor } from '#shared/chaos/selectors.ts'
import { toNodeList } from '#shared/faults/common.ts'
import type { SuggestedFault } from '#shared/faults/suggested.ts'
import type { PlannedRound } from '#shared/chaos/fit-plan.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import { isLeaderless } from './form.ts'

/**
 * Returns a fault's parameters for each target that it can have, the default first. Empty if it hits all links, or has
 * two targets, as a bridge does.
 */
export function paramsByTarget(
  { type, params }: SuggestedFault,
  { mission, nodes }: PlannedRound,
  hasStudents: boolean,
): Map<string, FaultParams> {
  const ids = nodeIds(nodes)
  const leader = isLeaderless(mission) ? [] : ['leader']
  const roles: string[] = selectorsFor(mission).filter(selector => !selectorsFor().includes(selector))
  const aimOf = (field: string): string | undefined => toNodeList(params[field])[0]
  const aimAt = (field: string, targets: string[]) =>
    new Map(targets.map(target => [target, { ...params, [field]: [target] }]))

  if (type === 'partition') {
    // Aims as the fault bar's button does. In a mission without a leader, `leaders-minority` would always include A.
    const minority = hasStudents ? 'students-minority' : 'minority'
    const first = leader.length > 0 ? 'leaders-minority' : roles.includes('holder') ? 'holder' : minority
    return aimAt('side', [first, 'minority', ...leader, ...roles, 'any', ...ids])
  }
  const field = ['nodes', 'side', 'from', 'to'].find(name => ![undefined, 'all', 'others'].includes(aimOf(name)))
  const aim = field && aimOf(field)
  if (!field || !aim || 'bridge' in params || aimOf('to') === 'any-other') return new Map()
  const otherEnd = ['from', 'to'].find(name => aimOf(name) === 'others')
  if (otherEnd === undefined)
    return aimAt(field, [...(aim === 'leader' ? leader : [aim]), ...leader, 'any', ...roles, ...ids])
  // `others` leaves out the leader, so the peers of any other node need their letters.
  return new Map([
    ...aimAt(field, leader),
    ...ids.map(id => [id, { ...params, [field]: [id], [otherEnd]: ids.filter(peer => peer !== id) }] as const),
  ])
}
