// What a replayed round gives to a later one: its faults, and the round in which to play them.

import { buildPlanFromRound } from '#shared/chaos/plan-from-round.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { fitClusterSize } from '#shared/classroom/cluster-size.ts'
import type { RoundCue } from '#shared/classroom/lesson/plan.ts'
import { minutesToSimulatedMs, roundMinutesOf } from '#shared/classroom/round-length.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { displayedRound } from '#shared/recording/format.ts'
import { seatCountOf } from '#shared/sim/create-world.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { texts } from '#text/replay'
import type { ReplayRound } from '../../model/replay/replay.ts'

/** Returns a round's faults as a plan, each with its aim. */
export function faultsOfRound({ mission, replayed: { recording, facts } }: ReplayRound): FaultPlan {
  const { header } = recording
  const title = texts.which({ round: displayedRound(header), mission: topicHeading(mission.id).name })
  return buildPlanFromRound(mission, header, facts, title)
}

/** Returns a lesson's round that plays `plan` in the setting of a replayed one, as far as the mission still has it. */
export function cueOfRound({ mission, replayed }: ReplayRound, plan: FaultPlan): RoundCue & { clusterSize: number } {
  const { settings, nodes } = replayed.recording.header
  const position = findStartPosition(mission, settings.position) === undefined ? undefined : settings.position
  const parameters = mission.setup.parameters ?? {}
  const minutes = Math.max(1, Math.round(settings.durationMs / minutesToSimulatedMs(mission, settings.level, 1)))
  return {
    kind: 'round',
    minutes: roundMinutesOf({ minutes }),
    missionId: mission.id,
    clusterSize: fitClusterSize(mission, position, seatCountOf(mission, nodes.length)),
    chosen: Object.fromEntries(
      Object.entries(settings.chosen ?? {}).filter(([name]) => Object.hasOwn(parameters, name)),
    ),
    faults: { plan },
    ...(settings.stage === 'unguided' && { stage: settings.stage }),
    ...(position !== undefined && { position }),
  }
}
