import { schedule, emitGlobal } from '../engine/context.ts'
import { createRng } from '../engine/rng.ts'
import { fail } from '../model/assert.ts'
import type { Run } from '../model/run.ts'
import type { SecretRoleDraw } from '../model/secret-roles.ts'
import type { NodeId, Rng } from '../model/types.ts'

/** How much the weight of a student who has not had a turn grows in each period. */
const WEIGHT_STEP = 4

/** Returns the `pick` function for a period. `waiting` lists the students' nodes that have not had a secret role. */
function createPick(rng: Rng, period: number, waiting: readonly NodeId[]): SecretRoleDraw['pick'] {
  let drawCount = 0
  return (candidates, weightOf = () => 1) => {
    const tickets = candidates.flatMap(node => {
      const factor = waiting.includes(node) ? 1 + WEIGHT_STEP * (period - 1) : 1
      return Array.from({ length: factor * weightOf(node) }, () => node)
    })
    const index = rng.between('pick', `${period} ${drawCount++}`, 0, tickets.length - 1)
    return tickets[index] ?? fail('a secret role needs a candidate')
  }
}

/** Starts a period: gives each node its secret role or none, whether it is running or not, and schedules the next. */
export function drawSecretRoles(run: Run, period: number): void {
  const { world, mission, ids } = run
  const secretRoles = mission.setup.secretRoles ?? fail(`mission ${mission.id} has no secret roles`)
  const played = world.nodes.filter(({ playedBy }) => playedBy === 'student')
  const students = played.map(({ self }) => self.id)
  const waiting = played.filter(({ hadSecretRole }) => hadSecretRole !== true).map(({ self }) => self.id)
  const pick = createPick(createRng(world.seed, 'secret roles'), period, waiting)
  const { position, stage, isSelfPaced = false } = world.settings
  const roles = secretRoles.assign({ period, nodes: ids, students, position, stage, isSelfPaced, pick })
  for (const node of world.nodes) {
    const role = roles[node.self.id]
    if (role === undefined) delete node.self.secretRole
    else {
      node.self.secretRole = role
      node.hadSecretRole = true
    }
  }
  emitGlobal(run, { kind: 'secret-roles', period, roles })
  schedule(run, period * secretRoles.periodMs, { kind: 'secret-roles', period: period + 1 })
}
