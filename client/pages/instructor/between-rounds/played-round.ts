import type { ChosenCause } from '#shared/debrief/cause/choose.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import { useChosenCause } from '../../../components/hooks/use-chosen-cause.ts'
import { getMissionIfLoaded } from '../../../localized/missions.ts'
import type { SessionProps } from '../state/session.ts'
import type { Stage } from '#shared/sim/model/types.ts'

/** The round under debrief. */
export interface PlayedRound {
  mission: Mission
  stage: Stage | undefined
  position: StartPosition | undefined
  /** Recording ids, in cluster order. */
  ids: readonly string[]
  /** Null if there is none, or if the round's start position has its own question. */
  cause: ChosenCause | 'pending' | null
}

/**
 * Returns the round under debrief, or null outside a debrief and while its recordings are being saved. It reads the
 * recordings' mission, because the lobby names the next mission as soon as that is chosen.
 */
export function usePlayedRound({ session, lobby }: SessionProps): PlayedRound | null {
  const latest = session.recordings.value
  const saved = lobby.phase === 'debrief' && latest?.round === lobby.round ? latest : null
  const mission = saved && getMissionIfLoaded(saved.mission)
  const position = findStartPosition(mission, saved?.position)
  const ids = saved?.recordings.map(({ id }) => id) ?? []
  const cause = useChosenCause(position === undefined ? (mission ?? undefined) : undefined, ids)
  if (mission === null || ids.length === 0) return null
  return { mission, stage: saved?.stage, position, ids, cause: position === undefined ? cause : null }
}
