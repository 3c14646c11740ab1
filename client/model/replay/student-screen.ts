import { plannedDurationMs } from '#shared/recording/format.ts'
import { signal } from '@preact/signals'
import { watchMetrics } from '#shared/analysis/recent-figures.ts'
import type { MetricsWatcher } from '#shared/analysis/recent-figures.ts'
import { SeatReplay } from '#shared/recording/seat-replay.ts'
import type { TimedPage } from '#shared/recording/seat-replay.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { MetricsUpdate, ToClient } from '#shared/wire/messages.ts'
import type { Link, LobbyView } from '../../link/room/connection.ts'
import { makeGame } from '../student/game.ts'
import type { Game } from '../student/game.ts'
import type { Round } from './replay.ts'

/** A student's page as it looked during a round. Its page time is the round's simulated time. */
export interface Eyes {
  game: Game
  lobby(): LobbyView
  to(ms: SimMs): void
}

/** The student id of the replayed seat in the synthetic lobby. */
const OWN = 'own'

/** Creates the page of a node's student, positioned at the start of a replayed round. It shows no names. */
export function eyesOf(round: Round, node: NodeId): Eyes {
  const { header } = round.replayed.recording
  const { nodes, settings } = header
  const durationMs = plannedDurationMs(round.replayed.recording)
  const replay = new SeatReplay(round.replayed, nodes.indexOf(node))
  const metrics = settings.level === 'L3' ? new MetricsReplay(round) : null
  let nowMs = 0
  const lobby = signal<LobbyView>({
    title: '',
    code: '',
    phase: 'round',
    round: header.round,
    missionId: header.scenario,
    level: settings.level,
    clusterSize: nodes.length,
    minutes: durationMs / 60_000,
    sameLuck: false,
    chosen: {},
    paused: false,
    whyPaused: '',
    readback: '',
    speed: 1,
    elapsedMs: 0,
    durationMs,
    here: nodes.length,
    sharedLaptops: false,
    scoresLive: false,
    standInAfterS: 0,
    readAtMs: 0,
    clusters: [
      {
        name: header.cluster,
        seats: nodes.map((id, seat) => ({
          node: id,
          student: id === node ? OWN : '',
          name: '',
          here: true,
          playedBy: settings.playedBy[seat] ?? 'bot',
        })),
      },
    ],
  })
  const hear: { [K in keyof ToClient]?: (message: ToClient[K]) => void } = {}
  const game = makeGame({
    code: '',
    ownName: () => '',
    onWelcome: () => undefined,
    missionOf: () => round.mission,
    now: () => nowMs,
    link: heard => {
      Object.assign(hear, heard)
      return deafLink(lobby)
    },
  })
  game.theme.value = 'dark'
  hear.welcome?.({ student: OWN, token: '', nextSeq: 1 })
  const page: TimedPage = {
    setTime: ms => {
      nowMs = ms
    },
    reset: moment => game.student.replayed(moment),
    send: <K extends keyof ToClient>(type: K, message: ToClient[K]): void => {
      hear[type]?.(message)
    },
  }
  return {
    game,
    lobby: () => lobby.value,
    to(ms) {
      const playedBy = replay.seek(ms, page)
      const {
        clusters: [own],
      } = lobby.value
      if (own !== undefined && own.seats.some((seat, at) => seat.playedBy !== playedBy[at]))
        lobby.value = {
          ...lobby.value,
          clusters: [{ ...own, seats: own.seats.map((seat, at) => ({ ...seat, playedBy: playedBy[at] ?? 'bot' })) }],
        }
      if (metrics !== null) hear.figures?.(metrics.at(ms))
    },
  }
}

/** Returns a link that sends nothing and refuses every request. */
function deafLink(lobby: Link['lobby']): Link {
  return {
    state: signal('live' as const),
    refusal: signal(null),
    refusedBy: signal(null),
    blocked: signal(false),
    busy: signal(false),
    proxyFault: signal(null),
    rttMs: signal(null),
    lobby,
    request: async () => ({ ok: false, reason: '' }),
    resync: () => undefined,
    look: () => undefined,
    requestSimilarNames: () => undefined,
    close: () => undefined,
  }
}

/** Replays the mission metrics that a student at L3 watched. */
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
  }: Round) {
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
