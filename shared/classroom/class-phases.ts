import type { ChaosPlan } from '../chaos/plan.ts'
import { scenarios } from '../missions/index.ts'
import { validateParameters } from '../sim/create.ts'
import type { Seed } from '../sim/model/types.ts'
import { no, yes } from './class-record.ts'
import type { Change, ClassRecord, Playing, SetUp } from './class-record.ts'
import { CLUSTER_SIZE_MAX, CLUSTER_SIZE_MIN, CLUSTERS_MAX } from './limits.ts'
import { ROUND_MINUTES_DEFAULT, maxRoundMinutes, simulatedMs } from './round-length.ts'
import { nextTurn, noteSeats } from './seatings.ts'
import { atBestSeats, formClusters } from './seats.ts'
import { findPosition, validatePosition } from '../sim/model/shown/position.ts'

/** Phase transitions of a class: lobby, briefing, round, debrief and closed. */

/**
 * Sets the mission, help level and cluster size, between rounds. A class in a briefing returns to the lobby, because
 * the briefing may no longer apply.
 */
export function setUp(record: ClassRecord, wanted: SetUp): Change {
  if (record.phase === 'round' || record.phase === 'closed') return no('The mission can be chosen between rounds.')
  const mission = Object.hasOwn(scenarios, wanted.scenario) ? scenarios[wanted.scenario] : undefined
  if (mission === undefined) return no('There is no such mission.')
  const min = Math.max(CLUSTER_SIZE_MIN, mission.nodes.min)
  const max = Math.min(CLUSTER_SIZE_MAX, mission.nodes.max)
  if (wanted.clusterSize < min || wanted.clusterSize > max)
    return no(`A cluster of this mission has ${min} to ${max} nodes.`)
  const longest = maxRoundMinutes(mission, wanted.level)
  if ((wanted.minutes ?? ROUND_MINUTES_DEFAULT) > longest)
    return no(`At ${wanted.level} a round of this mission lasts at most ${longest} minutes.`)
  const wrong =
    validatePosition(mission, wanted.position, wanted.clusterSize) ??
    validateParameters(mission, wanted.clusterSize, wanted.chosen)
  if (wrong !== null) return no(wrong)
  return yes({ ...record, phase: record.phase === 'briefing' ? 'lobby' : record.phase, setUp: { ...wanted } })
}

/**
 * Sets the fault plan for the next rounds, between rounds. Null restores the mission's default. The plan is checked
 * against the mission only when a round starts with it.
 */
export function choosePlan(record: ClassRecord, plan: ChaosPlan | null): Change {
  if (record.phase === 'round' || record.phase === 'closed')
    return no('The plan of the next rounds can be chosen between rounds.')
  const { plan: _before, ...rest } = record
  return yes(plan === null ? rest : { ...rest, plan })
}

/** Moves from the lobby or debrief to the briefing, and forms clusters from the connected students. */
export function brief(record: ClassRecord, here: readonly string[]): Change {
  if (record.phase !== 'lobby' && record.phase !== 'debrief')
    return no('The briefing comes after the lobby or a debrief.')
  const { clusterSize, scenario: missionId, position } = record.setUp
  const clusters = formClusters(here, clusterSize, record.clusters)
  if (clusters === null)
    return no(
      `${here.length} students do not fit into ${CLUSTERS_MAX} clusters of ${clusterSize}. Choose larger clusters.`,
    )
  const { question: _question, shown: _shown, ...rest } = record
  const best = findPosition(scenarios[missionId], position)?.seats ?? []
  return yes({ ...rest, phase: 'briefing', clusters: clusters.map(one => atBestSeats(one, best)) })
}

/**
 * Moves from the briefing to the round. `clusters` gives each cluster's recording id and seed, in order. Students in
 * `connected` play their seats from the start, and bots play the others.
 */
export function startRound(
  record: ClassRecord,
  clusters: readonly { recordingId: string; seed: Seed }[],
  chaos: boolean,
  here: ReadonlySet<string>,
): Change {
  if (record.phase !== 'briefing') return no('A round starts from the briefing.')
  const round = record.round + 1
  const { scenario: id, level, minutes = ROUND_MINUTES_DEFAULT } = record.setUp
  const mission = scenarios[id]
  if (mission === undefined) return no('There is no such mission.')
  const turns =
    mission.cast === undefined
      ? undefined
      : { scenario: id, seats: record.clusters.map(({ seats }) => nextTurn(record, id, seats)) }
  const playing: Playing = {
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
        playedBy: seats.map(who => (who !== null && here.has(who) ? 'student' : 'bot')),
        ...(turn === undefined ? {} : { turn }),
      }
    }),
  }
  const { question: _question, shown: _shown, ...rest } = record
  return yes(noteSeats({ ...rest, phase: 'round', round, playing }, turns))
}

/** Moves from the round to the debrief. Call it once every cluster has ended. */
export function debrief(record: ClassRecord): Change {
  const { question: _question, ...rest } = record
  return record.phase === 'round' ? yes({ ...rest, phase: 'debrief' }) : no('No round is being played.')
}

export function closeClass(record: ClassRecord): Change {
  return record.phase === 'closed' ? no('This class has ended.') : yes({ ...record, phase: 'closed' })
}
