// Phase transitions of a class: lobby, briefing, round, debrief and closed.

import { parameterRange, nodeCountOf } from '../sim/create-world.ts'
import type { Seed } from '../sim/model/types.ts'
import { rejectChange, acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RoundRecord, RoundSetup } from './class-record.ts'
import { CLUSTERS_MAX } from './limits.ts'
import { isPracticeRound, roundNumberOf } from './practice.ts'
import { minutesToSimulatedMs, roundMinutesOf } from './round-length.ts'
import { nextSoloRoleSeat, recordSeating } from './seatings.ts'
import { formClusters } from './form-clusters.ts'
import { moveToPreferredSeats } from './seats.ts'
import { tablesOf } from './tables.ts'
import { isInTrial } from './trial-student.ts'
import { isPlayable } from '../sim/model/stages.ts'
import { findStartPosition } from '../sim/model/start-position.ts'
import { clusterSizeRange, fitClusterSize } from './cluster-size.ts'
import type { Mission } from '../sim/model/mission.ts'
import { findMission } from '../sim/model/missions-by-id.ts'
import type { MissionsById } from '../sim/model/missions-by-id.ts'
import { setupOfStage } from './stage-setup.ts'

/** Returns a new class in the lobby, set up for `mission`. */
export function createClassRecord(mission: Mission, title: string, keys?: ClassRecord['keys']): ClassRecord {
  return {
    version: 1,
    title,
    phase: 'lobby',
    round: 0,
    students: [],
    clusters: [],
    playing: null,
    applied: [],
    assignedSheets: [],
    ...(keys === undefined ? {} : { keys }),
    setup: setupOfStage(mission, 'guided', mission.setup.nodes.defaultCount),
  }
}

/**
 * Sets the mission, stage, help level and cluster size, between rounds. A class in a briefing returns to the lobby,
 * because the briefing may no longer apply.
 */
export function configureRound(missions: MissionsById, record: ClassRecord, setup: RoundSetup): ClassChange {
  if (record.phase === 'round' || record.phase === 'closed') return rejectChange({ code: 'mission-locked' })
  const mission = findMission(missions, setup.missionId)
  if (mission === undefined) return rejectChange({ code: 'mission-not-found' })
  if (!isPlayable(setup)) return rejectChange({ code: 'round-not-playable' })
  const { min, max } = clusterSizeRange(mission)
  if (setup.position === undefined && (setup.clusterSize < min || setup.clusterSize > max))
    return rejectChange({ code: 'cluster-size-out-of-range', min, max })
  if (setup.position !== undefined) {
    const { position, clusterSize } = setup
    if (findStartPosition(mission, position) === undefined)
      return rejectChange({
        code: 'position-not-found',
        mission: mission.id,
        position,
        known: Object.keys(mission.setup.positions ?? {}),
      })
    const required = fitClusterSize(mission, position, clusterSize)
    if (required !== clusterSize)
      return rejectChange({ code: 'position-size-mismatch', position, required, actual: clusterSize })
  }
  for (const [name, value] of Object.entries(setup.chosen ?? {})) {
    const [low, high] = parameterRange(mission, nodeCountOf(mission, setup.clusterSize), name)
    if (high < low) return rejectChange({ code: 'parameter-not-found', mission: mission.id, name })
    if (!Number.isInteger(value) || value < low || value > high)
      return rejectChange({ code: 'parameter-out-of-range', name, min: low, max: high })
  }
  return acceptChange({ ...record, phase: record.phase === 'briefing' ? 'lobby' : record.phase, setup })
}

/**
 * Replaces a stored class's setup with an ordinary round, if it is a challenge or has help level L3. The size and the
 * start position stay, because the class may already be seated for them.
 */
export function replaceUnplayableSetup(missions: MissionsById, record: ClassRecord): ClassRecord {
  const { setup } = record
  const mission = findMission(missions, setup.missionId)
  if (mission === undefined || isPlayable(setup)) return record
  if (setup.stage !== 'challenge') return { ...record, setup: { ...setup, level: 'L2' } }
  const { clusterSize, position } = setup
  const preset = setupOfStage(mission, 'unguided', clusterSize)
  const minutes = findStartPosition(mission, position)?.minutes ?? preset.minutes
  return { ...record, setup: { ...preset, clusterSize, position, minutes } }
}

/** Removes from a stored class's setup the parameters that its mission no longer has. */
export function dropUnknownParameters(missions: MissionsById, record: ClassRecord): ClassRecord {
  const { missionId, chosen } = record.setup
  if (chosen === undefined) return record
  const known = missions[missionId]?.setup.parameters ?? {}
  const remaining = Object.entries(chosen).filter(([name]) => Object.hasOwn(known, name))
  return { ...record, setup: { ...record.setup, chosen: Object.fromEntries(remaining) } }
}

/** Moves from the lobby or debrief to the briefing, and forms clusters from the connected students. */
export function startBriefing(missions: MissionsById, record: ClassRecord, connected: readonly string[]): ClassChange {
  if (record.phase !== 'lobby' && record.phase !== 'debrief') return rejectChange({ code: 'briefing-not-allowed' })
  const { clusterSize, missionId, position } = record.setup
  const clusters = formClusters(connected, clusterSize, record.clusters, tablesOf(record))
  if (clusters === null)
    return rejectChange({ code: 'too-many-students', students: connected.length, clusters: CLUSTERS_MAX, clusterSize })
  const { question: _question, shown: _slide, ...rest } = record
  const preferredNodes = findStartPosition(missions[missionId], position)?.seats ?? []
  return acceptChange({
    ...rest,
    phase: 'briefing',
    clusters: clusters.map(cluster => moveToPreferredSeats(cluster, preferredNodes)),
  })
}

/**
 * Returns whether all clusters of a round get the same seed, so that their results can be compared. They do unless the
 * mission draws secret roles from the seed: a neighbour's screen would name the traitor of one's own cluster.
 */
export const sharesSeed = (missions: MissionsById, { missionId }: RoundSetup): boolean =>
  missions[missionId]?.setup.secretRoles === undefined

/**
 * Moves from the briefing to the round. `clusters` gives each cluster's recording id and seed, in order. Students in
 * `connected` play their seats from the start, and bots play the others. The trial student's round does not count.
 */
export function startRound(
  missions: MissionsById,
  record: ClassRecord,
  clusters: readonly { recordingId: string; seed: Seed }[],
  chaos: boolean,
  connected: ReadonlySet<string>,
): ClassChange {
  if (record.phase !== 'briefing') return rejectChange({ code: 'briefing-required' })
  const round = record.round + 1
  const { missionId: id, stage, level } = record.setup
  const mission = missions[id]
  if (mission === undefined) return rejectChange({ code: 'mission-not-found' })
  const hasHeadStart = mission.setup.giveHeadStart !== undefined && stage !== undefined
  const turns =
    mission.setup.assignRoles === undefined && !hasHeadStart
      ? undefined
      : { missionId: id, seats: record.clusters.map(({ seats }) => nextSoloRoleSeat(record, id, seats)) }
  const playing: RoundRecord = {
    round,
    ...(record.practiceRounds === undefined ? {} : { roundNumber: roundNumberOf(record, round) }),
    setup: record.setup,
    durationMs: minutesToSimulatedMs(mission, level, roundMinutesOf(record.setup)),
    chaos,
    ...(record.plan === undefined ? {} : { plan: record.plan }),
    ...(record.outage === undefined ? {} : { outage: record.outage }),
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
  const { question: _question, shown: _slide, projectorHidesFaults: _mark, ...rest } = record
  const uncounted = isInTrial(record, connected) &&
    !isPracticeRound(record, round) && {
      uncountedRounds: [...(record.uncountedRounds ?? []), roundNumberOf(record, round)],
      trialRounds: [...(record.trialRounds ?? []), roundNumberOf(record, round)],
    }
  return acceptChange(recordSeating({ ...rest, ...uncounted, phase: 'round', round, playing }, turns))
}

/**
 * Moves from the round to the debrief. Call it once every cluster has ended. A practice round has no debrief, so the
 * class returns to the briefing in the same seats.
 */
export function startDebrief(record: ClassRecord): ClassChange {
  const { question: _question, ...rest } = record
  if (record.phase !== 'round') return rejectChange({ code: 'no-round' })
  return acceptChange({ ...rest, phase: isPracticeRound(record, record.round) ? 'briefing' : 'debrief' })
}

/** The options that an instructor can change in any phase. */
type ClassOption = 'scoresLive' | 'projectorHidesFaults' | 'standInAfterS' | 'sharedLaptops' | 'realNames'

/** Changes options of a class. Refused once the class is closed. */
export const setOptions = (record: ClassRecord, options: Pick<ClassRecord, ClassOption>): ClassChange =>
  record.phase === 'closed' ? rejectChange({ code: 'class-ended' }) : acceptChange({ ...record, ...options })

/**
 * Returns the record with which a closed class opens again. A round that was running has been scored since, so it is
 * over. The public link stays closed.
 */
export function reopenClass({ publicLink: _link, ...record }: ClassRecord): ClassRecord {
  const ended = startDebrief(record)
  return ended.ok ? ended.record : { ...record, phase: record.phase === 'closed' ? 'lobby' : record.phase }
}

export function closeClass(record: ClassRecord): ClassChange {
  return record.phase === 'closed'
    ? rejectChange({ code: 'class-ended' })
    : acceptChange({ ...record, phase: 'closed' })
}
