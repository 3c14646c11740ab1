// Changes the settings of the next round. The lobby's mission menu and the form under Advanced share this.

import { maxRoundMinutes } from '#shared/classroom/round-length.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import { getMissionIfLoaded } from '../../../localized/missions.ts'
import { createRandomPlan, isRandomPlan, shouldAutoRunPlan } from '../faults/plans.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { fitClusterSize } from '#shared/classroom/cluster-size.ts'

/** Longest expected delay between the server accepting a setup and the lobby state showing it. */
const LOBBY_SYNC_MS = 300

export type RoundSetup = Pick<LobbyView, 'missionId' | 'level' | 'clusterSize' | 'minutes' | 'sameSeed' | 'chosen'> & {
  position: LobbyView['position']
}

/** The setup that was last sent, until the lobby reflects it. Further changes build on it, not on the stale lobby. */
const pendingSetups = new WeakMap<InstructorSession, RoundSetup>()

/** Applies `change`, and fits the other settings to it. A class in a briefing returns to the lobby. */
export function updateSetup({ session, lobby }: SessionProps, change: Partial<RoundSetup>): void {
  const setup: RoundSetup = {
    missionId: lobby.missionId,
    level: lobby.level,
    clusterSize: lobby.clusterSize,
    minutes: lobby.minutes,
    sameSeed: lobby.sameSeed,
    chosen: lobby.chosen,
    position: lobby.position,
    ...pendingSetups.get(session),
    ...change,
  }
  const mission = getMissionIfLoaded(setup.missionId)
  if (mission !== null) {
    setup.clusterSize = fitClusterSize(mission, setup.position, setup.clusterSize)
    setup.minutes = Math.min(setup.minutes, maxRoundMinutes(mission, setup.level))
  }
  const isOtherCluster = setup.missionId !== lobby.missionId || setup.clusterSize !== lobby.clusterSize
  // Parameters chosen for another mission or cluster size may be invalid here.
  if (isOtherCluster) setup.chosen = {}
  pendingSetups.set(session, setup)
  void session.command({ kind: 'set-up', ...setup }).finally(() =>
    setTimeout(() => {
      if (pendingSetups.get(session) === setup) pendingSetups.delete(session)
    }, LOBBY_SYNC_MS),
  )
  // A random plan names specific nodes, so regenerate it for a new size or mission.
  if (mission !== null && isOtherCluster && faultSourceOf(session) === 'random')
    void session.command({ kind: 'plan', plan: createRandomPlan(mission, setup.clusterSize) })
}

/** Selects a mission with its default help level, and optionally one of its start positions with that one's length. */
export function selectMission(props: SessionProps, missionId: string, position?: string): void {
  const mission = getMissionIfLoaded(missionId)
  const level = mission?.setup.defaultLevel
  const minutes = findStartPosition(mission, position)?.minutes
  updateSetup(props, {
    missionId,
    position,
    ...(minutes === undefined ? {} : { minutes }),
    ...(level === undefined ? {} : { level }),
  })
}

export type FaultSource = 'mission' | 'none' | 'random' | 'file'

/** Returns where the faults of the next round come from. */
export function faultSourceOf(session: InstructorSession): FaultSource {
  const plan = session.plan.value
  if (!shouldAutoRunPlan.value) return 'none'
  if (plan === null) return 'mission'
  return isRandomPlan(plan) ? 'random' : 'file'
}
