import { displayedRound, plannedDurationMs } from '#shared/recording/format.ts'
import { signal } from '@preact/signals'
import { SeatReplay } from '#shared/recording/seat-replay.ts'
import type { TimedPage } from '#shared/recording/seat-replay.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { MessageHandlers } from '../../room/connection.ts'
import { createReadOnlySession } from '../student/read-only-session.ts'
import type { StudentSession } from '../student/student-session.ts'
import type { ReplayRound } from './replay.ts'
import { seatCountOf } from '#shared/sim/create-world.ts'
import { createLocalLobby } from '../../room/lobby-view.ts'
import type { LobbyCluster, LobbyView } from '../../room/lobby-view.ts'

/** A student's page as it looked during a round. Its page time is the round's simulated time. */
export interface StudentScreenReplay {
  game: StudentSession
  lobby(): LobbyView
  seek(ms: SimMs): void
}

/** The student id of the replayed seat in the lobby that is made up for the replay. */
const OWN_STUDENT_ID = 'own'

/** Creates the page of a node's student, positioned at the start of a replayed round. It shows no names. */
export function replayStudentScreen(round: ReplayRound, node: NodeId): StudentScreenReplay {
  const { header } = round.replayed.recording
  const { nodes, settings } = header
  const durationMs = plannedDurationMs(round.replayed.recording)
  const replay = new SeatReplay(round.replayed, nodes.indexOf(node))
  let nowMs = 0
  const clustersOf = (playedBy: readonly string[]): LobbyCluster[] => {
    const seats = nodes.map((id, seat) => ({
      node: id,
      student: id === node ? OWN_STUDENT_ID : '',
      name: '',
      here: true,
      playedBy: playedBy[seat] ?? 'bot',
    }))
    return [{ name: header.cluster, seats }]
  }
  const lobby = signal(
    createLocalLobby({
      round: header.round,
      roundNumber: displayedRound(header),
      missionId: header.missionId,
      level: settings.level,
      clusterSize: seatCountOf(round.mission, nodes.length),
      durationMs,
      isReplay: true,
      here: nodes.length,
      clusters: clustersOf(settings.playedBy),
    }),
  )
  const game = createReadOnlySession(round.mission, lobby, OWN_STUDENT_ID, () => nowMs)
  const handlers: MessageHandlers = game.student.handlers
  game.theme.value = 'dark'
  const page: TimedPage = {
    setTime: ms => {
      nowMs = ms
    },
    reset: moment => game.student.showMoment(moment),
    send: <K extends keyof MessagesToClient>(type: K, message: MessagesToClient[K]): void => {
      handlers[type]?.(message)
    },
  }
  return {
    game,
    lobby: () => lobby.value,
    seek(ms) {
      const playedBy = replay.seek(ms, page)
      if (lobby.value.clusters[0]?.seats.some((seat, index) => seat.playedBy !== playedBy[index]))
        lobby.value = { ...lobby.value, clusters: clustersOf(playedBy) }
    },
  }
}
