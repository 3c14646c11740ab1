import { displayedRound, plannedDurationMs } from '#shared/recording/format.ts'
import { signal } from '@preact/signals'
import { hasLiveMetrics, watchMetrics } from '#shared/analysis/recent-metrics.ts'
import type { MetricsUpdate, MetricsWatcher } from '#shared/analysis/recent-metrics.ts'
import { SeatReplay } from '#shared/recording/seat-replay.ts'
import type { TimedPage } from '#shared/recording/seat-replay.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { LobbyView } from '../../link/room/connection.ts'
import { createReadOnlySession } from '../student/read-only-session.ts'
import type { StudentSession } from '../student/student-session.ts'
import type { ReplayRound } from './replay.ts'
import { seatCountOf } from '#shared/sim/create-world.ts'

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
  const metrics = hasLiveMetrics(round.mission, settings) ? new MetricsReplay(round) : null
  let nowMs = 0
  const lobby = signal<LobbyView>({
    title: '',
    code: '',
    phase: 'round',
    round: header.round,
    roundNumber: displayedRound(header),
    isPractice: false,
    missionId: header.missionId,
    level: settings.level,
    clusterSize: seatCountOf(round.mission, nodes.length),
    minutes: durationMs / 60_000,
    chosen: {},
    paused: false,
    loadState: '',
    speed: 1,
    elapsedMs: 0,
    durationMs,
    here: nodes.length,
    sharedLaptops: false,
    realNames: false,
    scoresLive: false,
    projectorHidesFaults: false,
    standInAfterS: 0,
    readAtMs: 0,
    clusters: [
      {
        name: header.cluster,
        seats: nodes.map((id, seat) => ({
          node: id,
          student: id === node ? OWN_STUDENT_ID : '',
          name: '',
          here: true,
          playedBy: settings.playedBy[seat] ?? 'bot',
        })),
      },
    ],
  })
  const game = createReadOnlySession(round.mission, lobby, OWN_STUDENT_ID, () => nowMs)
  const handlers: { [K in keyof MessagesToClient]?: (message: MessagesToClient[K]) => void } = game.student.handlers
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
      const {
        clusters: [cluster],
      } = lobby.value
      if (cluster !== undefined && cluster.seats.some((seat, index) => seat.playedBy !== playedBy[index]))
        lobby.value = {
          ...lobby.value,
          clusters: [
            {
              ...cluster,
              seats: cluster.seats.map((seat, index) => ({ ...seat, playedBy: playedBy[index] ?? 'bot' })),
            },
          ],
        }
      if (metrics !== null) handlers.metrics?.(metrics.at(ms))
    },
  }
}

/** Replays the mission metrics that a student watched during the round. */
class MetricsReplay {
  readonly #facts: readonly Fact[]
  readonly #make: () => MetricsWatcher
  #watch: MetricsWatcher
  #next = 0
  #atMs = 0

  constructor({
    replayed: {
      facts,
      recording: { header },
    },
    mission,
  }: ReplayRound) {
    this.#facts = facts
    this.#make = () => watchMetrics(mission, header)
    this.#watch = this.#make()
  }

  at(ms: SimMs): MetricsUpdate {
    if (ms < this.#atMs) {
      this.#watch = this.#make()
      this.#next = 0
    }
    this.#atMs = ms
    for (let fact = this.#facts[this.#next]; fact !== undefined && fact.atMs <= ms; fact = this.#facts[++this.#next])
      this.#watch.onFact(fact)
    return this.#watch.valuesAt(ms)
  }
}
