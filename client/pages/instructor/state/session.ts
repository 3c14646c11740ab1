import { computed, signal } from '@preact/signals'
import type { ReadonlySignal, Signal } from '@preact/signals'
import { describeFaultRefusal } from '#shared/describe/faults.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { getMissionIfLoaded } from '../../../localized/missions.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { RunningSession } from '#shared/classroom/session/plan.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { InstructorCommand, IdleSeat, MessagesToClient } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import type { MessageHandlers } from '../../../link/room/connection.ts'
import { connectAsInstructor } from '../../../link/room/instructor-connection.ts'
import { withPrerequisites } from '../../../link/room/ordered-handlers.ts'
import type { InstructorConnection } from '../../../link/room/instructor-connection.ts'
import type { ObservedCluster, InstructorModel } from '../../../model/cluster/instructor-model.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import { texts } from '#text/instructor'
import { formatReason } from '../../../link/format-reason.ts'
import { storeSecret } from './class-secret.ts'
import { guardedEffect } from '../../../link/page/report-errors.ts'
import type { LobbyView } from '../../../link/room/lobby-view.ts'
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
export interface InstructorSession {
  readonly code: string
  readonly link: InstructorConnection
  /** The round that the lobby names, or null until its data and its mission have arrived. */
  readonly round: ReadonlySignal<InstructorRound | null>
  /** The clusters of `round`. */
  readonly classView: ReadonlySignal<InstructorModel | null>
  /** The idle students of `round`. */
  readonly idle: ReadonlySignal<readonly IdleSeat[]>
  /** The fault plan of the next rounds, or null for the mission's own. */
  readonly plan: ReadonlySignal<FaultPlan | null>
  /** The current poll with its tally, or null. */
  readonly question: ReadonlySignal<QuestionView | null>
  /** Secrets of the projector and co-instructor links. Null for a co-instructor, and until the server has sent them. */
  readonly links: ReadonlySignal<MessagesToClient['instructorWelcome']['links']>
  /** The session plan that the class is following, or null. */
  readonly runningPlan: ReadonlySignal<RunningSession | null>
  /** Returns the server's clock, in ms since the Unix epoch. */
  serverMs(): number
  /** Number of open instructor pages. */
  readonly instructorCount: ReadonlySignal<number>
  readonly secret: string
  /** The open dialog, if any. */
  readonly sheet: Signal<SheetName | null>
  closeSheet(this: void): void
  /** Increments twice a second. */
  readonly tick: ReadonlySignal<number>
  /** The current notice, such as why a command was refused. Cleared after a few seconds. */
  readonly notice: ReadonlySignal<string | null>
  /** Shows a notice for a few seconds. */
  showNotice(text: string): void
  /** Sends a command and resolves to whether it was accepted. A refusal is shown as a notice. */
  command(command: InstructorCommand): Promise<boolean>
  /** Returns the mission of the class's settings. A round's data needs `round.mission`, which may be another. */
  selectedMission(): Mission | null
  close(): void
}

/** Connects to a class as an instructor. The caller must call `close`. */
export function openInstructorSession(code: string, secret: string): InstructorSession {
  const plan = signal<FaultPlan | null>(null)
  const tick = signal(0)
  const notice = signal<string | null>(null)
  const question = signal<QuestionView | null>(null)
  const links = signal<MessagesToClient['instructorWelcome']['links']>(null)
  const instructorCount = signal(1)
  const sheet = signal<SheetName | null>(null)
  const runningPlan = signal<RunningSession | null>(null)
  /** The server's clock minus this computer's. */
  let clockOffsetMs = 0
  let resyncedAtMs = -Infinity
  let noticeTimer: ReturnType<typeof setTimeout> | undefined

  const resync = (): void => {
    if (performance.now() - resyncedAtMs < RESYNC_INTERVAL_MS) return
    resyncedAtMs = performance.now()
    link.resync()
  }
  const tracker = createRoundTracker(() => link.lobby.value, resync)
  const { round } = tracker
  const handlers: MessageHandlers = {
    ...tracker.handlers,
    plan: message => {
      plan.value = message.plan
    },
    question: message => {
      question.value = message.question
    },
    session: message => {
      clockOffsetMs = message.nowMs - Date.now()
      runningPlan.value = message.running
    },
    instructorWelcome: message => {
      links.value = message.links
      if (message.links !== null) storeSecret({ code, secret, title: message.title })
    },
    instructors: message => {
      instructorCount.value = message.pages
    },
    notice: message => showNotice('text' in message ? message.text : formatReason(message.reason)),
  }
  // Server messages are queued while the round's mission is loading.
  const link: InstructorConnection = connectAsInstructor(code, secret, withPrerequisites(handlers, waitForRoundMission))

  function showNotice(text: string): void {
    notice.value = text
    clearTimeout(noticeTimer)
    noticeTimer = setTimeout(() => {
      notice.value = null
    }, NOTICE_MS)
  }

  const stopTracking = tracker.start()
  const stopWatching = guardedEffect(() => {
    if (round.value?.classView.value) link.watchCluster(round.value.selected.value)
  })
  const tickTimer = setInterval(() => {
    tick.value++
  }, TICK_MS)
  return {
    code,
    link,
    secret,
    question,
    links,
    instructorCount,
    showNotice,
    sheet,
    closeSheet: () => void (sheet.value = null),
    runningPlan,
    serverMs: () => Date.now() + clockOffsetMs,
    round,
    classView: computed(() => round.value?.classView.value ?? null),
    idle: computed(() => round.value?.idle.value ?? []),
    plan,
    tick,
    notice,
    selectedMission: () => getMissionIfLoaded(link.lobby.value?.missionId ?? ''),
    async command(command) {
      const reason = await link.command(command)
      if (reason !== null) showNotice(formatRefusal(reason))
      return reason === null
    },
    close() {
      stopTracking()
      stopWatching()
      clearInterval(tickTimer)
      clearTimeout(noticeTimer)
      link.close()
    },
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

/** Returns the round, for code that runs only while one of its clusters is shown. Throws if there is none. */
export const requireRound = (session: InstructorSession): InstructorRound =>
  session.round.value ?? fail('no round is shown')

/** Returns the selected cluster, or null before the first round. */
export function selectedCluster(session: InstructorSession): ObservedCluster | null {
  return session.classView.value?.clusters[requireRound(session).selected.value] ?? null
}
