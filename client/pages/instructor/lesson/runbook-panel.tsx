import { faultTitle } from '#shared/describe/faults.ts'
import { expandChosenPlan } from '#shared/chaos/repeat-plan.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { elapsedMsAt } from '../../../link/room/connection.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import {
  filterFaultsWithTheirNotes,
  firstSentence,
  fitRunbookToPlan,
  runbookEntryStatus,
  scheduleRunbook,
} from '../../../model/faults/runbook.ts'
import type { RunbookEntry, RunbookEntryStatus } from '../../../model/faults/runbook.ts'
import { formatText } from '#shared/i18n/message.ts'
import { texts } from '#text/lesson-controls'
import type { SmallTable } from '#shared/sim/model/view/screen.ts'
import { upcomingSteps } from '../faults/plan-draft.ts'
import { describeCondition } from '../faults/timeline.tsx'
import { shouldAutoRunPlan } from '../faults/plans.ts'
import { selectedCluster, subscribeToTicks } from '../state/session.ts'
import type { InstructorSession } from '../state/session.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { missionStepsOf } from '../setup/round-setup.ts'

/** Renders the table that accompanies an entry of the runbook (the instructor's timed notes for a round). */
function RunbookTable({ table: { head, rows } }: { table: SmallTable }) {
  return (
    <table class="runbook-table">
      <thead>
        <tr>
          {head.map((title, index) => (
            <th key={index} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([rowTitle, ...cells]) => (
          <tr key={rowTitle}>
            <th scope="row">{rowTitle}</th>
            {cells.map((cell, index) => (
              <td key={index}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** Returns whether a fault plan runs. Otherwise the instructor injects the runbook's faults by hand. */
const runsFaultPlan = (session: InstructorSession): boolean =>
  session.runningPlan.value !== null || shouldAutoRunPlan.value

/** Returns whether another fault plan replaces the mission's own, for which the runbook was written. */
const hasOtherFaultPlan = (session: InstructorSession): boolean => session.plan.value !== null && runsFaultPlan(session)

/** Lists the faults of a plan with their times, in place of the runbook. */
function PresetFaults({ title, steps }: { title: string; steps: readonly { step: PlanStep; atMs: number }[] }) {
  const faults = steps.flatMap(({ step, atMs }) => (step.do === 'fault' ? [{ ...step, atMs }] : []))
  if (faults.length === 0) return null
  return (
    <section class="runbook-list" aria-label={title}>
      <h2 class="frame-label">{title}</h2>
      <ol>
        {faults.map(({ type, atMs, when }, index) => (
          <li key={index}>
            <time class="mono">{formatClock(atMs, 'm:ss')}</time>
            <p>
              {faultTitle(type)} {when !== undefined && describeCondition(when)}
            </p>
          </li>
        ))}
      </ol>
    </section>
  )
}

/**
 * Returns the runbook of the round's start position (a prepared situation that the round begins in), or else that of
 * the mission, fitted to the stage's fault plan. The mission's runbook does not apply to its challenge.
 */
function runbookOf(session: InstructorSession): readonly RunbookEntry[] {
  const mission = session.selectedMission()
  const lobby = session.link.lobby.value
  if (mission === null || lobby === null) return []
  const position = findStartPosition(mission, lobby.position)
  if (position !== undefined) return position.runbook
  if (lobby.stage === 'challenge') return []
  if (!runsFaultPlan(session)) return []
  return fitRunbookToPlan(mission.lesson.cues, session.plan.value?.steps ?? missionStepsOf(mission, lobby))
}

/** Returns a cluster's current and next runbook entries, each null if there is none. */
export function currentRunbookState(session: InstructorSession, lobby: LobbyView, cluster = selectedCluster(session)) {
  const runbook = runbookOf(session)
  const nowMs = elapsedMsAt(lobby, performance.now())
  const faults = cluster?.observer.faults ?? []
  const upcoming = cluster === null ? [] : upcomingSteps(session, cluster, lobby.durationMs)
  const findCause = (entry: RunbookEntry): RunbookEntryStatus | null =>
    runbookEntryStatus(runbook, entry, faults, upcoming, nowMs)
  const scheduled = scheduleRunbook(runbook, lobby.durationMs, faults, upcoming, nowMs)
  const due = hasOtherFaultPlan(session)
    ? filterFaultsWithTheirNotes(scheduled, entry => findCause(entry) !== null)
    : scheduled
  const current = due.findLast(({ atMs }) => atMs !== null && atMs <= nowMs) ?? null
  const next = due[current === null ? 0 : due.indexOf(current) + 1] ?? null
  return {
    nowMs,
    entry: current?.entry ?? null,
    /**
     * Returns how long ago the entry with this question came up, or at most 0 if it has not. A question whose fault is
     * not in this round comes up halfway through it.
     */
    questionAgeMs(this: void, text: string): number {
      const { atMs } = due.find(({ entry }) => entry.question === text) ?? { atMs: lobby.durationMs / 2 }
      return nowMs - (atMs ?? nowMs)
    },
    next,
    /** Returns the status of the past or planned fault that an entry is about, or null if there is no such fault. */
    findCause,
  }
}

/** Says whether the fault plan takes care of an entry's fault. */
export const describeEntryStatus = ({ state, atMs, when }: RunbookEntryStatus): string =>
  formatText(texts.already[state], { when: when === undefined ? formatClock(atMs, 'm:ss') : describeCondition(when) })

/**
 * Shows what to say and ask at this point in the round. Notes faults that the plan injects, so that the instructor
 * does not repeat them.
 */
export function RunbookPanel({
  session,
  lobby,
  cluster,
}: {
  session: InstructorSession
  lobby: LobbyView
  cluster: ObservedCluster | null
}) {
  subscribeToTicks(session)
  if (hasOtherFaultPlan(session) && cluster !== null)
    return (
      <div class="runbook">
        <PresetFaults title={texts.nextPresetFaults} steps={upcomingSteps(session, cluster, lobby.durationMs)} />
      </div>
    )
  const { nowMs, entry, next, findCause } = currentRunbookState(session, lobby, cluster)
  const cause = entry === null ? null : findCause(entry)
  const nextCause = next === null || next.atMs !== null ? null : findCause(next.entry)
  return (
    <div class="runbook">
      <h2 class="frame-label">
        {texts.minute({ minute: Math.floor(nowMs / 60_000) })},{' '}
        <span>
          {next === null
            ? texts.nothingMore
            : next.atMs === null
              ? texts.waiting
              : texts.nextAt({ clock: formatClock(next.atMs, 'm:ss') })}
        </span>
      </h2>
      {entry !== null && (
        <p class="quiet">
          {entry.cue} {cause !== null && <b>{describeEntryStatus(cause)}</b>}
        </p>
      )}
      {entry?.question !== undefined && <p class="runbook-ask">{entry.question}</p>}
      {entry?.table !== undefined && <RunbookTable table={entry.table} />}
      {next !== null && (
        <p class="runbook-next quiet">
          {texts.next({ instruction: firstSentence(next.entry.cue) })}{' '}
          {nextCause !== null && describeEntryStatus(nextCause)}
        </p>
      )}
    </div>
  )
}

/** Lists the whole runbook for reading before the round, noting what the fault plan will do automatically. */
export function RunbookList({ session }: { session: InstructorSession }) {
  const mission = session.selectedMission()
  const runbook = runbookOf(session)
  const lobby = session.link.lobby.value
  // `lobby.durationMs` belongs to the last round that was started, so compute the duration here.
  const endMs =
    mission === null || lobby === null ? Infinity : minutesToSimulatedMs(mission, lobby.level, lobby.minutes)
  const withTime = (step: PlanStep) => ({ step, atMs: step.atMs })
  const plan = session.plan.value
  if (hasOtherFaultPlan(session) && plan !== null && mission !== null && lobby !== null) {
    const steps = expandChosenPlan(plan, mission, nodeCountOf(mission, lobby.clusterSize), endMs).filter(
      ({ atMs }) => atMs < endMs,
    )
    return <PresetFaults title={texts.presetFaults} steps={steps.map(withTime)} />
  }
  if (runbook.length === 0) return null
  const upcoming = runsFaultPlan(session) && mission && lobby ? missionStepsOf(mission, lobby).map(withTime) : []
  return (
    <section class="runbook-list" aria-label={texts.runbook}>
      <h2 class="frame-label">{texts.runbook}</h2>
      <ol>
        {scheduleRunbook(runbook, endMs, [], upcoming, 0).map(({ entry }) => {
          const cause = runbookEntryStatus(runbook, entry, [], upcoming, 0)
          return (
            <li key={entry.cue}>
              <time class="mono">{formatClock(entry.atMs, 'm:ss')}</time>
              <div>
                <p>
                  {entry.cue}{' '}
                  {cause !== null && (
                    <b>{cause.atMs === entry.atMs ? texts.already.itself : describeEntryStatus(cause)}</b>
                  )}
                </p>
                {entry.question !== undefined && <p class="quiet">{entry.question}</p>}
              </div>
            </li>
          )
        })}
      </ol>
    </section>
  )
}
