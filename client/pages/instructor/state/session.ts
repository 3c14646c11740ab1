import { computed, signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { describeFaultRefusal } from '#shared/describe/faults.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { getMissionIfLoaded } from '../../../loader/missions.ts'
import type { RunningLesson } from '#shared/classroom/lesson/plan.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ChallengeOverview } from '#shared/wire/challenge.ts'
import type { InstructorCommand, MessagesToClient } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import type { MessageHandlers, RoomConnection } from '../../../room/connection.ts'
import { connectToRoom } from '../../../room/connection.ts'
import type { Dial } from '../../../room/join-room.ts'
import { withPrerequisites } from '../../../room/ordered-handlers.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import { texts } from '#text/instructor'
import { formatReason } from '../../../api/format-reason.ts'
import { storeSecret } from './class-secret.ts'
import { guardedEffect } from '../../../boot/report-errors.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
import type { ClassAccess } from '../../../api/http.ts'
import { createRoundTracker, waitForRoundMission } from './round.ts'
import type { InstructorRound } from './round.ts'

/**
 * Minimum interval between full resyncs. A resync is triggered by a gap in the received facts (the round's event log).
 */
const RESYNC_INTERVAL_MS = 1_000
/** Refresh interval of countdowns and tiles. */
const TICK_MS = 500
/** How long a notice stays on the page. */
const NOTICE_MS = 6_000
const SMOOTH_CLUSTERS_MAX = 20

export type SheetName =
  | 'ask'
  | 'people'
  | 'grading-setup'
  | 'share'
  | 'join-help'
  | 'session'
  | 'retention'
  | 'end-lesson'
  | 'end'

/** The instructor page's connection to one class, and the state received through it. */
export class InstructorSession {
  readonly access: ClassAccess
  readonly link: RoomConnection
  /** The round that the lobby names, or null until its data and its mission have arrived. */
  readonly round: ReadonlySignal<InstructorRound | null>
  /** The clusters of `round`. */
  readonly classView = computed(() => this.round.value?.classView.value ?? null)
  /** The idle students of `round`. */
  readonly idle = computed(() => this.round.value?.idle.value ?? [])
  /** The faults of the running round or the next ones. Null until the server has sent them. */
  readonly faults = signal<MessagesToClient['plan'] | null>(null)
  /** Their plan, or null for the mission's own. */
  readonly plan = computed(() => this.faults.value?.plan ?? null)
  /** The current poll with its tally, or null. */
  readonly question = signal<QuestionView | null>(null)
  /** The runs of the latest challenge. It stays when the slide goes. */
  readonly challenge = signal<ChallengeOverview | null>(null)
  /** Secrets of the projector and co-instructor links. Null for a co-instructor, and until the server has sent them. */
  readonly links = signal<MessagesToClient['instructorWelcome']['links']>(null)
  /** The lesson plan that the class is following, or null. */
  readonly runningPlan = signal<RunningLesson | null>(null)
  /** Number of open instructor pages. */
  readonly instructorCount = signal(1)
  /** The open dialog, if any. */
  readonly sheet = signal<SheetName | null>(null)
  readonly closeSheet = (): void => void (this.sheet.value = null)
  /** Increments twice a second. */
  readonly tick = signal(0)
  /** The current notice, such as why a command was refused. Cleared after a few seconds. */
  readonly notice = signal<string | null>(null)
  readonly #tickTimer = setInterval(() => this.tick.value++, TICK_MS)
  readonly #stopTracking: () => void
  readonly #stopWatching: () => void
  /** The server's clock minus this computer's. */
  #clockOffsetMs = 0
  #resyncedAtMs = -Infinity
  #noticeTimer: ReturnType<typeof setTimeout> | undefined

  /** Connects to a class as an instructor, by default on the page's server. The caller must call `close`. */
  constructor(code: string, secret: string, dial?: Dial) {
    this.access = { code, key: secret }
    const tracker = createRoundTracker(
      () => this.link.lobby.value,
      () => this.#resync(),
    )
    this.round = tracker.round
    const handlers: MessageHandlers = {
      ...tracker.handlers,
      plan: message => {
        this.faults.value = message
      },
      question: message => {
        this.question.value = message.question
      },
      challengeOverview: message => {
        this.challenge.value = message
      },
      session: message => {
        this.#clockOffsetMs = message.nowMs - Date.now()
        this.runningPlan.value = message.running
      },
      instructorWelcome: message => {
        this.links.value = message.links
        if (message.links !== null) storeSecret({ code, secret, title: message.title })
      },
      instructors: message => {
        this.instructorCount.value = message.pages
      },
      notice: message => this.showNotice('text' in message ? message.text : formatReason(message.reason)),
    }
    // A new id for each page load, so that a duplicated tab does not displace the original.
    const options = { role: 'instructor', secret, device: Math.random().toString(36).slice(2, 10) } as const
    // Server messages are queued while the round's mission is loading.
    this.link = connectToRoom(code, () => options, withPrerequisites(handlers, waitForRoundMission), dial)
    this.#stopTracking = tracker.start()
    this.#stopWatching = guardedEffect(() => {
      if (this.round.value?.classView.value) this.link.watchCluster(this.round.value.selected.value)
    })
  }

  get code(): string {
    return this.access.code
  }
  get secret(): string {
    return this.access.key
  }

  /** Returns the server's clock, in ms since the Unix epoch. */
  serverMs(): number {
    return Date.now() + this.#clockOffsetMs
  }

  /** Returns the mission of the class's settings. A round's data needs `round.mission`, which may be another. */
  selectedMission(): Mission | null {
    return getMissionIfLoaded(this.link.lobby.value?.missionId ?? '')
  }

  /** Shows a notice for a few seconds. */
  showNotice(text: string): void {
    this.notice.value = text
    clearTimeout(this.#noticeTimer)
    this.#noticeTimer = setTimeout(() => (this.notice.value = null), NOTICE_MS)
  }

  /** Sends a command and resolves to whether it was accepted. A refusal is shown as a notice. */
  async command(command: InstructorCommand): Promise<boolean> {
    const result = await this.link.request('command', { command })
    if (!result.ok) this.showNotice(formatRefusal(result.reason))
    return result.ok
  }

  close(): void {
    this.#stopTracking()
    this.#stopWatching()
    clearInterval(this.#tickTimer)
    clearTimeout(this.#noticeTimer)
    this.link.close()
  }

  #resync(): void {
    if (performance.now() - this.#resyncedAtMs < RESYNC_INTERVAL_MS) return
    this.#resyncedAtMs = performance.now()
    this.link.resync()
  }
}

/** Returns the localised reason why a command was refused. */
function formatRefusal(refusal: string | Rejection): string {
  if (typeof refusal === 'string') return refusal
  return refusal.code === 'unfit-plan'
    ? texts.plans.unfit({ why: formatPlanError(refusal.error) })
    : describeFaultRefusal(refusal)
}

/** Props shared by the components of the instructor view. */
export interface SessionProps {
  session: InstructorSession
  lobby: LobbyView
}

/** The props of a component that shows or changes one cluster of the running round. */
export interface ClusterProps extends SessionProps {
  cluster: ObservedCluster
}

/** Makes the calling component re-render twice a second, for clocks that keep running while a round is paused. */
export function subscribeToTicks(session: InstructorSession): void {
  void session.tick.value
}

/**
 * Makes the calling component follow the clusters. It re-renders twice a second while they run, and otherwise only when
 * one has changed.
 */
export function subscribeToClusters(session: InstructorSession): void {
  const view = session.classView.value
  void view?.version.value
  if (view?.isRunning) subscribeToTicks(session)
}

/** Returns whether the stages should draw fewer frames, to leave CPU time for a server on the same laptop. */
export const sparesProcessor = ({ clusters }: LobbyView): boolean => clusters.length > SMOOTH_CLUSTERS_MAX

/** Returns the round, for code that runs only while one of its clusters is shown. Throws if there is none. */
export const requireRound = (session: InstructorSession): InstructorRound =>
  session.round.value ?? fail('no round is shown')

/** Returns the selected cluster, or null before the first round. */
export function selectedCluster(session: InstructorSession): ObservedCluster | null {
  return session.classView.value?.clusters[requireRound(session).selected.value] ?? null
}

/** Returns the handlers of the keys that choose a cluster. They call `select` only with one that exists. */
export function selectionKeys(session: InstructorSession, select: (index: number) => void) {
  const count = session.link.lobby.value?.clusters.length ?? 0
  return {
    select(digit: string): void {
      if (Number(digit) <= count) select(Number(digit) - 1)
    },
    cycle: (key: string): void =>
      select(((session.round.value?.selected.value ?? 0) + (key === 'N' ? 1 : -1) + count) % count),
  }
}
