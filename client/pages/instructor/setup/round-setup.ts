// Changes the settings of the next round. The lobby's mission menu and the form under Advanced share this.

import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { getMissionIfLoaded } from '../../../loader/missions.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { isSwitch } from '#shared/describe/parameters.ts'
import { fitClusterSize } from '#shared/classroom/cluster-size.ts'
import { setupOfStage, stepsOfClassRound } from '#shared/classroom/stage-setup.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'
import type { RoundStage } from '#shared/sim/model/types.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'

/** Longest expected delay between the server accepting a setup and the lobby state showing it. */
const LOBBY_SYNC_MS = 300

export type RoundSetup = Pick<LobbyView, 'missionId' | 'level' | 'clusterSize' | 'minutes' | 'chosen'> & {
  stage: RoundStage
  position: LobbyView['position']
}

/** The setup that was last sent, until the lobby reflects it. Further changes build on it, not on the stale lobby. */
const pendingSetups = new WeakMap<InstructorSession, RoundSetup>()

function currentSetup({ session, lobby }: SessionProps): RoundSetup {
  return {
    missionId: lobby.missionId,
    stage: lobby.stage ?? 'guided',
    level: lobby.level,
    clusterSize: lobby.clusterSize,
    minutes: lobby.minutes,
    chosen: lobby.chosen,
    position: lobby.position,
    ...pendingSetups.get(session),
  }
}

/** Ends the briefing of a single round, and keeps its settings. */
export function returnToLobby(props: SessionProps): void {
  void props.session.command({ kind: 'set-up', ...currentSetup(props) })
}

/** Returns those of `chosen` that are switches of the mission. They suit every stage and cluster size. */
function onlySwitches({ setup: { parameters = {} } }: Mission, chosen: RoundSetup['chosen']): RoundSetup['chosen'] {
  return Object.fromEntries(Object.entries(chosen).filter(([name]) => parameters[name] && isSwitch(parameters[name])))
}

/** Applies `change`, and fits the other settings to it. The server does the same for the faults. */
export function updateSetup({ session, lobby }: SessionProps, change: Partial<RoundSetup>): void {
  const setup = { ...currentSetup({ session, lobby }), ...change }
  const mission = getMissionIfLoaded(setup.missionId)
  if (mission !== null) setup.clusterSize = fitClusterSize(mission, setup.position, setup.clusterSize)
  const isOtherCluster = setup.missionId !== lobby.missionId || setup.clusterSize !== lobby.clusterSize
  // Numbers chosen for another mission or cluster size may be invalid here.
  if (isOtherCluster) setup.chosen = mission === null ? {} : onlySwitches(mission, setup.chosen)
  pendingSetups.set(session, setup)
  void session.command({ kind: 'set-up', ...setup, keepsBriefing: true }).finally(() =>
    setTimeout(() => {
      if (pendingSetups.get(session) === setup) pendingSetups.delete(session)
    }, LOBBY_SYNC_MS),
  )
}

/**
 * Returns the changes that select a stage. A round length that the instructor chose is retained, except from a start
 * position, which has its own.
 */
function presetOf({ lobby }: SessionProps, mission: Mission, stage: RoundStage): Partial<RoundSetup> {
  const { minutes, ...preset } = {
    ...setupOfStage(mission, stage, lobby.clusterSize),
    chosen: onlySwitches(mission, lobby.chosen),
  }
  const current = getMissionIfLoaded(lobby.missionId) ?? mission
  const isChosen = lobby.minutes !== setupOfStage(current, lobby.stage ?? 'guided', lobby.clusterSize).minutes
  return isChosen && lobby.position === undefined ? preset : { ...preset, minutes }
}

/** Selects a mission's guided stage. */
export function selectMission(props: SessionProps, missionId: string): void {
  const mission = getMissionIfLoaded(missionId)
  updateSetup(props, { missionId, position: undefined, ...(mission && presetOf(props, mission, 'guided')) })
}

/** Selects a stage of the current mission. */
export function selectStage(props: SessionProps, stage: RoundStage): void {
  const mission = props.session.selectedMission()
  if (mission !== null) updateSetup(props, presetOf(props, mission, stage))
}

/** Returns the mission's fault plan for the running round or, between rounds, for the next one. */
export function missionStepsOf(mission: Mission, lobby: LobbyView): readonly MissionStep[] {
  const roundNumber = lobby.phase === 'round' ? lobby.roundNumber : lobby.roundNumber + 1
  return stepsOfClassRound(mission, lobby, roundNumber, minutesToSimulatedMs(mission, lobby.level, lobby.minutes))
}
