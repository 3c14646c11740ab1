import { describeStep } from '#shared/describe/plan-steps.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { expandChosenPlan } from '#shared/chaos/repeat-plan.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { currentCue, plannedCues, questionTimeMs, reachedCues } from '../../../model/faults/runbook.ts'
import type { PlayedFaults, Runbook } from '../../../model/faults/runbook.ts'
import { texts } from '#text/lesson-controls'
import { selectedCluster, subscribeToClusters } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { missionStepsOf } from '../setup/round-setup.ts'
import { TableBody, TableHead } from '../../../components/index.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
import { elapsedMsAt } from '../../../room/lobby-view.ts'
import { classTimeMs } from '../../../room/class-time.ts'

/** Lists the faults of a plan that start before `endMs`, with their times. */
function PlannedFaults({ steps, mission, endMs }: { steps: readonly PlanStep[]; mission: Mission; endMs: number }) {
  const faults = steps.filter(step => step.do === 'fault' && step.atMs < endMs)
  if (faults.length === 0) return null
  return (
    <section class="runbook-list" aria-label={texts.presetFaults}>
      <h2 class="frame-label">{texts.presetFaults}</h2>
      <ol>
        {faults.map((step, index) => (
          <li key={index}>
            <time class="mono">{formatClock(step.atMs, 'm:ss')}</time>
            <p>{describeStep(step, steps, mission)}</p>
          </li>
        ))}
      </ol>
    </section>
  )
}

/** Returns the runbook of the round's start position, or else of its stage. */
function runbookOf(session: InstructorSession, lobby: LobbyView): Runbook {
  const mission = session.selectedMission()
  if (mission === null) return { cues: {}, steps: [] }
  return {
    cues: findStartPosition(mission, lobby.position)?.cues ?? mission.lesson.cues,
    steps: missionStepsOf(mission, lobby),
  }
}

/** Returns the cue that is true of a cluster now, if any, and how long ago cues came up, in simulated ms. */
export function currentRunbookState(session: InstructorSession, lobby: LobbyView, cluster = selectedCluster(session)) {
  const runbook = runbookOf(session, lobby)
  const nowMs = elapsedMsAt(lobby, classTimeMs())
  const played: PlayedFaults = {
    plans: cluster?.plans ?? [],
    faults: cluster?.observer.faults ?? [],
    leaderlessFaults: cluster?.leaderlessFaults ?? new Set(),
  }
  const current = currentCue(runbook, played)
  return {
    cue: current?.cue,
    /** All cues that have come up, the earliest first. */
    cueAges: reachedCues(runbook, played).map(({ cue, atMs }) => ({
      cue,
      ageMs: nowMs - atMs,
      isCurrent: cue === current?.cue && atMs === current.atMs,
    })),
    /** Negative until a lesson's question comes up. If the round will not bring it up, it does so halfway through. */
    questionAgeMs: (question: string): number =>
      nowMs - (questionTimeMs(runbook, played, question) ?? lobby.durationMs / 2),
  }
}

/** Shows what to say and ask at this point in the round. */
export function RunbookPanel({ session, lobby, cluster }: SessionProps & { cluster: ObservedCluster | null }) {
  subscribeToClusters(session)
  const { cue } = currentRunbookState(session, lobby, cluster)
  return (
    <div class="runbook">
      <h2 class="frame-label">{texts.runbook}</h2>
      <p class="quiet">{cue?.text ?? texts.noCue}</p>
      {cue?.question !== undefined && <p class="runbook-ask">{cue.question}</p>}
      {cue?.table !== undefined && (
        <table class="runbook-table">
          {cue.table.caption !== undefined && <caption>{cue.table.caption}</caption>}
          <TableHead titles={cue.table.head} />
          <TableBody rows={cue.table.rows} />
        </table>
      )}
    </div>
  )
}

/** Lists the cues of the next round for reading beforehand, or the faults of a plan that replaces the mission's. */
export function RunbookList({ session }: { session: InstructorSession }) {
  const mission = session.selectedMission()
  const lobby = session.link.lobby.value
  if (mission === null || lobby === null) return null
  // `lobby.durationMs` belongs to the last round that was started, so compute the duration here.
  const endMs = minutesToSimulatedMs(mission, lobby.level, lobby.minutes)
  const plan = session.plan.value
  if (plan !== null) {
    const steps = expandChosenPlan(plan, mission, nodeCountOf(mission, lobby.clusterSize), endMs)
    return <PlannedFaults steps={steps} mission={mission} endMs={endMs} />
  }
  const planned = plannedCues(runbookOf(session, lobby), endMs)
  if (planned.length === 0) return null
  return (
    <section class="runbook-list" aria-label={texts.plannedCues}>
      <h2 class="frame-label">{texts.plannedCues}</h2>
      <ol>
        {planned.map(({ cue, atMs }) => (
          <li key={`${atMs} ${cue.text}`}>
            <time class="mono">{atMs === Infinity ? '…' : formatClock(atMs, 'm:ss')}</time>
            <div>
              <p>{cue.text}</p>
              {cue.question !== undefined && <p class="quiet">{cue.question}</p>}
            </div>
          </li>
        ))}
      </ol>
    </section>
  )
}
