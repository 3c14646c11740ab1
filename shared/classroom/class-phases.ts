import type { FaultPlan } from '../chaos/plan.ts'
import { missions } from '../missions/index.ts'
import { validateParameters } from '../sim/create.ts'
import type { Seed } from '../sim/model/types.ts'
import { rejectChange, acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RoundRecord, RoundSetup } from './class-record.ts'
import { CLUSTER_SIZE_MAX, CLUSTER_SIZE_MIN, CLUSTERS_MAX } from './limits.ts'
import { ROUND_MINUTES_DEFAULT, maxRoundMinutes, simulatedMs } from './round-length.ts'
import { nextSoloRoleSeat, recordSeating } from './seatings.ts'
import { moveToPreferredSeats, formClusters } from './seats.ts'
import { findPosition, validatePosition } from '../sim/model/view/position.ts'

/** Phase transitions of a class: lobby, briefing, round, debrief and closed. */

/**
 * Sets the mission, help level and cluster size, between rounds. A class in a briefing returns to the lobby, because
 * the briefing may no longer apply.
 */
export function configureRound(record: ClassRecord, setup: RoundSetup): ClassChange {
  if (record.phase === 'round' || record.phase === 'closed')
    return rejectChange('The mission can be chosen between rounds.')
  const mission = Object.hasOwn(missions, setup.scenario) ? missions[setup.scenario] : undefined
  if (mission === undefined) return rejectChange('There is no such mission.')
  const min = Math.max(CLUSTER_SIZE_MIN, mission.setup.nodes.min)
  const max = Math.min(CLUSTER_SIZE_MAX, mission.setup.nodes.max)
  if (setup.clusterSize < min || setup.clusterSize > max)
    return rejectChange(`A cluster of this mission has ${min} to ${max} nodes.`)
  const minutesMax = maxRoundMinutes(mission, setup.level)
  if ((setup.minutes ?? ROUND_MINUTES_DEFAULT) > minutesMax)
    return rejectChange(`At ${setup.level} a round of this mission lasts at most ${minutesMax} minutes.`)
  const error =
    validatePosition(mission, setup.position, setup.clusterSize) ??
    validateParameters(mission, setup.clusterSize, setup.chosen)
  if (error !== null) return rejectChange(error)
  return acceptChange({ ...record, phase: record.phase === 'briefing' ? 'lobby' : record.phase, setUp: { ...setup } })
}

/**
 * Sets the fault plan for the next rounds, between rounds. Null restores the mission's default. The plan is checked
 * against the mission only when a round starts with it.
 */
export function setFaultPlan(record: ClassRecord, plan: FaultPlan | null): ClassChange {
  if (record.phase === 'round' || record.phase === 'closed')
    return rejectChange('The plan of the next rounds can be chosen between rounds.')
  const { plan: _before, ...rest } = record
  return acceptChange(plan === null ? rest : { ...rest, plan })
}

/** Moves from the lobby or debrief to the briefing, and forms clusters from the connected students. */
export function startBriefing(record: ClassRecord, connected: readonly string[]): ClassChange {
  if (record.phase !== 'lobby' && record.phase !== 'debrief')
    return rejectChange('The briefing comes after the lobby or a debrief.')
  const { clusterSize, scenario: missionId, position } = record.setUp
  const clusters = formClusters(connected, clusterSize, record.clusters)
  if (clusters === null)
    return rejectChange(
      `${connected.length} students do not fit into ${CLUSTERS_MAX} clusters of ${clusterSize}. Choose larger clusters.`,
    )
  const { question: _question, shown: _slide, ...rest } = record
  const preferredNodes = findPosition(missions[missionId], position)?.seats ?? []
  return acceptChange({
    ...rest,
    phase: 'briefing',
    clusters: clusters.map(cluster => moveToPreferredSeats(cluster, preferredNodes)),
  })
}

/**
 * Moves from the briefing to the round. `clusters` gives each cluster's recording id and seed, in order. Students in
 * `connected` play their seats from the start, and bots play the others.
 */
export function startRound(
  record: ClassRecord,
  clusters: readonly { recordingId: string; seed: Seed }[],
  chaos: boolean,
  connected: ReadonlySet<string>,
): ClassChange {
  if (record.phase !== 'briefing') return rejectChange('A round starts from the briefing.')
  const round = record.round + 1
  const { scenario: id, level, minutes = ROUND_MINUTES_DEFAULT } = record.setUp
  const mission = missions[id]
  if (mission === undefined) return rejectChange('There is no such mission.')
  const turns =
    mission.setup.assignRoles === undefined
      ? undefined
      : { scenario: id, seats: record.clusters.map(({ seats }) => nextSoloRoleSeat(record, id, seats)) }
  const playing: RoundRecord = {
    round,
    setUp: record.setUp,
    durationMs: simulatedMs(mission, level, minutes),
    chaos,
    ...(record.plan === undefined ? {} : { plan: record.plan }),
    clusters: record.clusters.map(({ name, seats }, index) => {
      const { recordingId, seed } = clusters[index] as { recordingId: string; seed: Seed }
      const turn = turns?.seats[index]
      return {
        recordingId,
        seed,
        name,
        playedBy: seats.map(student => (student !== null && connected.has(student) ? 'student' : 'bot')),
        ...(turn === undefined ? {} : { turn }),
      }
    }),
  }
  const { question: _question, shown: _slide, ...rest } = record
  return acceptChange(recordSeating({ ...rest, phase: 'round', round, playing }, turns))
}

/** Moves from the round to the debrief. Call it once every cluster has ended. */
export function startDebrief(record: ClassRecord): ClassChange {
  const { question: _question, ...rest } = record
  return record.phase === 'round'
    ? acceptChange({ ...rest, phase: 'debrief' })
    : rejectChange('No round is being played.')
}

export function closeClass(record: ClassRecord): ClassChange {
  return record.phase === 'closed'
    ? rejectChange('This class has ended.')
    : acceptChange({ ...record, phase: 'closed' })
}
