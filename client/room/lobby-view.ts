import { LEVELS, ROUND_STAGES } from '#shared/sim/model/types.ts'
import type { Level, RoundStage } from '#shared/sim/model/types.ts'
import type { AdmissionPolicy } from '#shared/classroom/class-record.ts'
import type { PlainLobby } from '#shared/wire/lobby.ts'
import type { ActiveSlide, Slide } from '#shared/classroom/lesson/slides.ts'
import { PHASES, ROUND_LOAD_STATES } from '#shared/classroom/phase.ts'
import type { Phase, RoundLoadState } from '#shared/classroom/phase.ts'
import type { SimVersions } from '#shared/recording/format.ts'

export interface LobbySeat {
  node: string
  student: string
  /** Empty for a bot, and for a student whose name this page may not know. */
  name: string
  here: boolean
  playedBy: string
  /** The seat's role in the mission's briefing. */
  role?: string
  /** The student's table. `size` counts its students in all clusters. */
  table?: { number: number; size: number }
}

type WaitingStudent = Pick<LobbySeat, 'student' | 'name'>

interface LobbyCluster {
  name: string
  seats: LobbySeat[]
}

/** The public state of a class, as plain values. `readAtMs` is the page's clock at the time `elapsedMs` was read. */
export interface LobbyView {
  title: string
  code: string
  phase: Phase
  round: number
  /** The number to display, which does not count practice rounds. */
  roundNumber: number
  /** Whether the running round is practice, or between rounds, whether the next one is. */
  isPractice: boolean
  /** Whether an instructor has left the latest round out of the results. */
  isUncounted?: boolean
  /** Whether the one student who is connected is the trial student. */
  isInTrial?: boolean
  isTrialRound?: boolean
  /** Whether the class has met before, and has nothing in progress. */
  isBetweenLessons?: boolean
  isProjectorBlank?: boolean
  missionId: string
  /** The topic of the running lesson if it has no mission. `missionId` is then left from earlier. */
  shortLessonTopic?: string | undefined
  /** The mission of the running lesson's next round. */
  nextMissionId?: string | undefined
  stage?: RoundStage | undefined
  level: Level
  clusterSize: number
  minutes: number
  chosen: { readonly [name: string]: number }
  /** The start position. Undefined for the mission's normal start. */
  position?: string | undefined
  /** Whether the round has other faults than the mission's plan, or none. */
  lacksMissionFaults?: boolean
  paused: boolean
  /** Why the server paused the round by itself, if it did: a `PauseReason`. */
  pauseReason?: { code: string; cluster?: string | undefined }
  loadState: RoundLoadState
  /** Present if the round is unreadable because another simulation version recorded it. */
  simVersions?: SimVersions
  speed: number
  elapsedMs: number
  durationMs: number
  here: number
  /** The connected students who have no seat. Absent outside a class. */
  waiting?: readonly WaitingStudent[]
  sharedLaptops: boolean
  realNames: boolean
  /** Absent outside a class. */
  admission?: AdmissionPolicy
  scoresLive: boolean
  projectorHidesFaults: boolean
  standInAfterS: number
  /** The slide that the class is being shown. If absent, the screen depends on `phase`. */
  shown?: ActiveSlide
  clusters: LobbyCluster[]
  readAtMs: number
}

/**
 * Converts the Colyseus room state to a typed view. Keeps `readAtMs` from `previous` while the timer's fields are
 * unchanged.
 */
export function toLobbyView(state: PlainLobby, nowMs: number, previous: LobbyView | null): LobbyView {
  const isTimerUnchanged =
    previous !== null &&
    previous.elapsedMs === state.elapsedMs &&
    previous.paused === state.paused &&
    previous.speed === state.speed &&
    previous.round === state.round &&
    previous.phase === state.phase
  const { shown, recordedSimVersion: recorded, currentSimVersion: current, ...fields } = state
  return {
    ...fields,
    shortLessonTopic: state.shortLessonTopic || undefined,
    nextMissionId: state.nextMissionId || undefined,
    chosen: Object.fromEntries(state.chosen.map(({ name, value }) => [name, value])),
    position: state.position || undefined,
    phase: PHASES.find(each => each === state.phase) ?? 'lobby',
    stage: ROUND_STAGES.find(each => each === state.stage),
    level: LEVELS.find(each => each === state.level) ?? 'L2',
    loadState: ROUND_LOAD_STATES.find(each => each === state.loadState) ?? '',
    ...(current > 0 && { simVersions: { recorded, current } }),
    admission: state.admission === 'locked' || state.admission === 'links' ? state.admission : 'open',
    ...(shown && { shown: toActiveSlide(shown) }),
    waiting: state.waiting.map(({ student, name = '' }) => ({ student, name })),
    clusters: state.clusters.map(({ name, seats }) => ({
      name,
      seats: seats.map(({ role, table, tableSize, ...seat }) => ({
        ...seat,
        name: seat.name ?? '',
        ...(role === '' ? {} : { role }),
        ...(table > 0 && { table: { number: table, size: tableSize } }),
      })),
    })),
    readAtMs: isTimerUnchanged ? previous.readAtMs : nowMs,
  }
}

function toActiveSlide({ sinceMs, attack, trends, ...fields }: NonNullable<PlainLobby['shown']>): ActiveSlide {
  const slide = {
    ...fields,
    ...(fields.kind === 'puzzle' && attack.length > 0 && { attack }),
    ...(fields.kind === 'mistakes' && { trends }),
  }
  // The server has set exactly the fields of a valid slide.
  return { slide: slide as Slide, sinceMs }
}

/** A round's time when the page last learnt it. `readAtMs` and `nowMs` must come from the same clock. */
type RoundTime = Pick<LobbyView, 'phase' | 'paused' | 'speed' | 'elapsedMs' | 'durationMs' | 'readAtMs'>

/** Returns the round's elapsed simulated time, extrapolated at the room's speed unless paused. */
export function elapsedMsAt(round: RoundTime, nowMs: number): number {
  const running = round.phase === 'round' && !round.paused
  return Math.min(round.durationMs, round.elapsedMs + (running ? (nowMs - round.readAtMs) * round.speed : 0))
}

/** Returns the lobby of a round that runs in this page, at its start. It has one cluster and no class. */
export function createLocalLobby(
  round: Pick<LobbyView, 'missionId' | 'level' | 'clusterSize' | 'durationMs' | 'clusters'> & Partial<LobbyView>,
): LobbyView {
  return {
    title: '',
    code: '',
    phase: 'round',
    round: 1,
    roundNumber: 1,
    isPractice: false,
    minutes: round.durationMs / 60_000,
    chosen: {},
    paused: false,
    loadState: '',
    speed: 1,
    elapsedMs: 0,
    here: 1,
    sharedLaptops: false,
    realNames: false,
    scoresLive: false,
    projectorHidesFaults: true,
    standInAfterS: 0,
    readAtMs: 0,
    ...round,
  }
}
