import { signal } from '@preact/signals'
import type { ReadonlySignal, Signal } from '@preact/signals'
import { describeFaultRefusal } from '#shared/describe/faults.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { getMissionIfLoaded, waitForMission } from '../../../localized/missions.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { RunningSession } from '#shared/classroom/session/plan.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { InstructorCommand, IdleSeat, MessagesToClient } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import { connectAsInstructor } from '../../../link/room/instructor-connection.ts'
import { withPrerequisites } from '../../../link/room/ordered-handlers.ts'
import type { InstructorConnection } from '../../../link/room/instructor-connection.ts'
import { createInstructorModel } from '../../../model/cluster/instructor-model.ts'
import type { ObservedCluster, InstructorModel } from '../../../model/cluster/instructor-model.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import { texts } from '#text/instructor'
import { formatReason } from '../../../link/format-reason.ts'
import { storeSecret } from './class-secret.ts'
import { guardedEffect } from '../../../link/page/report-errors.ts'

/**
 * Minimum interval between full resyncs. A resync is triggered by a gap in the received facts (the round's event log).
 */
const RESYNC_INTERVAL_MS = 1_000
/** Refresh interval of countdowns and tiles. */
const TICK_MS = 500
/** How long a notice stays on the page. */
const NOTICE_MS = 6_000

/** The instructor page's connection to one class, and the state received through it. */
export interface InstructorSession {
  readonly code: string
  readonly link: InstructorConnection
  readonly classView: ReadonlySignal<InstructorModel | null>
  readonly recordings: ReadonlySignal<MessagesToClient['recordings'] | null>
  /** The fault plan of the next rounds, or null for the mission's own. */
  readonly plan: ReadonlySignal<FaultPlan | null>
  /** The current poll with its tally, or null. */
  readonly question: ReadonlySignal<QuestionView | null>
  /** State of the pre- and post-course surveys. */
  readonly surveys: ReadonlySignal<MessagesToClient['sittings']>
  /** Secrets of the projector and co-instructor links. Null for a co-instructor, and until the server has sent them. */
  readonly links: ReadonlySignal<MessagesToClient['instructorWelcome']['links']>
  /** For the student last queried, how many names joined from the same IP address. */
  readonly sameAddressCounts: Signal<MessagesToClient['alike'] | null>
  /** The state of the node last requested with `link.inspectNode`. */
  readonly inspectedNode: ReadonlySignal<MessagesToClient['looked'] | null>
  /** Students who are leaving messages or requests unhandled. */
  readonly idle: ReadonlySignal<readonly IdleSeat[]>
  /** The session plan that the class is following, or null. */
  readonly runningPlan: ReadonlySignal<RunningSession | null>
  /** Returns the server's clock, in ms since the Unix epoch. */
  serverMs(): number
  /** Number of open instructor pages. */
  readonly instructorCount: ReadonlySignal<number>
  readonly secret: string
  /** The open dialog, if any. */
  readonly sheet: Signal<'ask' | 'people' | 'share' | 'session' | 'retention' | 'end-lesson' | 'end' | null>
  /** Index of the selected cluster. */
  readonly selected: Signal<number>
  /** Increments twice a second. */
  readonly tick: ReadonlySignal<number>
  /** The current notice, such as why a command was refused. Cleared after a few seconds. */
  readonly notice: ReadonlySignal<string | null>
  /** Shows a notice for a few seconds. */
  showNotice(text: string): void
  /** Sends a command and resolves to whether it was accepted. A refusal is shown as a notice. */
  command(command: InstructorCommand): Promise<boolean>
  mission(): Mission | null
  close(): void
}

/** Connects to a class as an instructor. The caller must call `close`. */
export function openInstructorSession(code: string, secret: string): InstructorSession {
  const classView = signal<InstructorModel | null>(null)
  const recordings = signal<MessagesToClient['recordings'] | null>(null)
  const plan = signal<FaultPlan | null>(null)
  const selected = signal(0)
  const tick = signal(0)
  const notice = signal<string | null>(null)
  const question = signal<QuestionView | null>(null)
  const surveys = signal<MessagesToClient['sittings']>({ before: null, after: null })
  const links = signal<MessagesToClient['instructorWelcome']['links']>(null)
  const instructorCount = signal(1)
  const idle = signal<readonly IdleSeat[]>([])
  const inspectedNode = signal<MessagesToClient['looked'] | null>(null)
  const sameAddressCounts = signal<MessagesToClient['alike'] | null>(null)
  const sheet = signal<'ask' | 'people' | 'share' | 'session' | 'retention' | 'end-lesson' | 'end' | null>(null)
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
  const handlers: { [K in keyof MessagesToClient]?: (message: MessagesToClient[K]) => void } = {
    instructorView: rebuildView,
    facts: message => {
      if (classView.value === null || classView.value.applyFacts(message, performance.now()) === 'gap') resync()
    },
    plans: message => {
      if (classView.value === null) resync()
      else classView.value.plans(message)
    },
    marks: message => {
      if (classView.value === null) resync()
      else classView.value.bookmarks(message)
    },
    clusterResult: message => {
      if (classView.value === null) resync()
      else classView.value.applyResult(message)
    },
    times: message => classView.value?.applyTimes(message, performance.now()),
    recordings: message => {
      recordings.value = message
    },
    plan: message => {
      plan.value = message.plan
    },
    question: message => {
      question.value = message.question
    },
    sittings: message => {
      surveys.value = message
    },
    session: message => {
      clockOffsetMs = message.nowMs - Date.now()
      runningPlan.value = message.running
    },
    instructorWelcome: message => {
      links.value = message.links
      if (message.links !== null) storeSecret({ code, secret, title: message.title })
    },
    looked: message => {
      inspectedNode.value = message
    },
    alike: message => {
      sameAddressCounts.value = message
    },
    idle: message => {
      idle.value = message.seats
    },
    instructors: message => {
      instructorCount.value = message.pages
    },
    notice: message => showNotice('text' in message ? message.text : formatReason(message.reason)),
  }
  // Server messages are queued while the round's mission is loading.
  const link = connectAsInstructor(
    code,
    secret,
    withPrerequisites(handlers, (name, message) =>
      name === 'instructorView' ? waitForMission((message as MessagesToClient['instructorView']).mission) : null,
    ),
  )
  const mission = (): Mission | null => getMissionIfLoaded(link.lobby.value?.missionId ?? '')

  /** Uses the mission in the message, because during a debrief the lobby may already name the next one. */
  function rebuildView(message: MessagesToClient['instructorView']): void {
    const mission = getMissionIfLoaded(message.mission)
    if (mission === null) return
    const next = createInstructorModel(mission, message.level)
    next.applySnapshot(message, performance.now())
    next.setSpeed(speed(), performance.now())
    classView.value?.close()
    classView.value = next
    if (selected.value >= next.clusters.length) selected.value = 0
  }

  const speed = (): number => {
    const lobby = link.lobby.value
    return lobby !== null && lobby.phase === 'round' && !lobby.paused ? lobby.speed : 0
  }

  function showNotice(text: string): void {
    notice.value = text
    clearTimeout(noticeTimer)
    noticeTimer = setTimeout(() => {
      notice.value = null
    }, NOTICE_MS)
  }

  const stop = guardedEffect(() => {
    const currentSpeed = speed()
    classView.peek()?.setSpeed(currentSpeed, performance.now())
  })
  const stopWatching = guardedEffect(() => {
    if (classView.value !== null) link.watchCluster(selected.value)
  })
  const tickTimer = setInterval(() => {
    tick.value++
  }, TICK_MS)
  return {
    code,
    link,
    secret,
    question,
    surveys,
    links,
    instructorCount,
    idle,
    showNotice,
    sameAddressCounts,
    inspectedNode,
    sheet,
    runningPlan,
    serverMs: () => Date.now() + clockOffsetMs,
    classView,
    recordings,
    plan,
    selected,
    tick,
    notice,
    mission,
    async command(command) {
      const reason = await link.command(command)
      if (reason !== null) showNotice(formatRefusal(reason))
      return reason === null
    },
    close() {
      stop()
      stopWatching()
      clearInterval(tickTimer)
      clearTimeout(noticeTimer)
      classView.value?.close()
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

/** Makes the calling component re-render twice a second, for countdowns. */
export function subscribeToTicks(session: InstructorSession): void {
  void session.tick.value
}

/** Makes the calling component re-render when facts arrive, at most ten times a second. */
export function subscribeToFacts(session: InstructorSession): void {
  void session.classView.value?.version.value
}

/** Returns the selected cluster, or null before the first round. */
export function selectedCluster(session: InstructorSession): ObservedCluster | null {
  return session.classView.value?.clusters[session.selected.value] ?? null
}
