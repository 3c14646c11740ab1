import { simulatedMs } from '#shared/classroom/round-length.ts'
import { MissionCards } from '../../../components/cards/card-links.tsx'
import { Button } from '../../../components/index.ts'
import { elapsedAt } from '../../../link/room/connection.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { already, dueIn, firstSentence, onlyCaused } from '../../../model/faults/runbook.ts'
import type { Already, Due, RunbookEntry } from '../../../model/faults/runbook.ts'
import { texts } from '../../../texts/direct.ts'
import { RunbookTable } from './runbook-table.tsx'
import { comingIn } from '../faults/plan-draft.ts'
import { waitsFor } from '../faults/timeline.tsx'
import { planRuns } from '../faults/plans.ts'
import { RoundGuide } from '../session/dock.tsx'
import { followTime, selectedCluster } from '../state/session.ts'
import type { Session } from '../state/session.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { findPosition } from '#shared/sim/model/shown/position.ts'

/** If a session plan replaces the mission's faults, drops the runbook entries about faults that will not occur. */
function fitted(session: Session, due: readonly Due[], by: (entry: RunbookEntry) => Already | null): readonly Due[] {
  const faults = session.running.value?.plan.mission.faults ?? 'mission'
  const hasOwn = faults !== 'mission' && planRuns.value && (session.plan.value?.steps.length ?? 0) > 0
  return hasOwn ? onlyCaused(due, entry => by(entry) !== null) : due
}

/** Returns the runbook of the round's start position, or else that of the mission. */
function runbookOf(session: Session): readonly RunbookEntry[] {
  const mission = session.mission()
  return (findPosition(mission, session.link.lobby.value?.position) ?? mission?.lesson)?.runbook ?? []
}

/** Returns a cluster's current and next runbook entries, each null if there is none. */
export function runbookNow(session: Session, lobby: LobbyView, cluster = selectedCluster(session)) {
  const runbook = runbookOf(session)
  const nowMs = elapsedAt(lobby, performance.now())
  const faults = cluster?.above.faults ?? []
  const coming = cluster === null ? [] : comingIn(cluster, lobby.durationMs)
  const by = (entry: RunbookEntry): Already | null => already(runbook, entry, faults, coming, nowMs)
  const due = fitted(session, dueIn(runbook, lobby.durationMs, faults, coming, nowMs), by)
  const now = due.findLast(({ atMs }) => atMs !== null && atMs <= nowMs) ?? null
  const next = due[now === null ? 0 : due.indexOf(now) + 1] ?? null
  return {
    nowMs,
    entry: now?.entry ?? null,
    next,
    /** Returns the past or planned fault that carries out an entry, if any. */
    by,
  }
}

const describeCause = ({ how, atMs, when }: Already): string =>
  texts.already[how](when === undefined ? formatClock(atMs, 'm:ss') : waitsFor(when))

/**
 * Shows what to say and ask at this point in the round, with a button to poll the class. Notes faults that the plan
 * injects, so that the instructor does not repeat them.
 */
export function Runbook({
  session,
  lobby,
  cluster,
}: {
  session: Session
  lobby: LobbyView
  cluster: ClusterSeen | null
}) {
  followTime(session)
  const { nowMs, entry, next, by } = runbookNow(session, lobby, cluster)
  const question = session.question.value
  const done = entry === null ? null : by(entry)
  const coming = next === null || next.atMs !== null ? null : by(next.entry)
  return (
    <div class="runbook">
      <RoundGuide session={session} />
      <h2 class="panel-head">
        {texts.minute(Math.floor(nowMs / 60_000))}
        <span>
          {next === null
            ? texts.nothingMore
            : next.atMs === null
              ? texts.waiting
              : texts.nextAt(formatClock(next.atMs, 'm:ss'))}
        </span>
      </h2>
      {entry !== null && (
        <p class="quiet">
          {entry.cue} {done !== null && <b>{describeCause(done)}</b>}
        </p>
      )}
      {entry?.question !== undefined && <p class="runbook-ask">{entry.question}</p>}
      {entry?.table !== undefined && <RunbookTable table={entry.table} />}
      <Button
        icon="pause"
        onClick={() => {
          session.sheet.value = 'ask'
        }}
      >
        {question === null ? texts.poll.button : question.open ? texts.poll.open : texts.poll.closed}
      </Button>
      {next !== null && (
        <p class="runbook-next quiet">
          {texts.next(firstSentence(next.entry.cue))} {coming !== null && describeCause(coming)}
        </p>
      )}
    </div>
  )
}

/** Lists the whole runbook for reading before the round, noting what the fault plan will do automatically. */
export function RunbookList({ session }: { session: Session }) {
  const mission = session.mission()
  const runbook = runbookOf(session)
  const lobby = session.link.lobby.value
  // `lobby.durationMs` belongs to the last round that was started, so compute the duration here.
  const endMs = mission === null || lobby === null ? Infinity : simulatedMs(mission, lobby.level, lobby.minutes)
  const coming = planRuns.value
    ? (session.plan.value?.steps ?? mission?.chaos ?? []).map(step => ({ step, atMs: step.atMs }))
    : []
  return (
    <section class="runbook-list" aria-label={texts.runbook}>
      <h2>{texts.runbook}</h2>
      <ol>
        {fitted(session, dueIn(runbook, endMs, [], coming, 0), entry => already(runbook, entry, [], coming, 0)).map(
          ({ entry }) => {
            const by = already(runbook, entry, [], coming, 0)
            return (
              <li key={entry.atMs}>
                <time class="mono">{formatClock(entry.atMs, 'm:ss')}</time>
                <div>
                  <p>
                    {entry.cue}{' '}
                    {by !== null && <b>{by.atMs === entry.atMs ? texts.already.itself : describeCause(by)}</b>}
                  </p>
                  {entry.question !== undefined && <p class="quiet">{entry.question}</p>}
                </div>
              </li>
            )
          },
        )}
      </ol>
      {mission !== null && <MissionCards mission={mission.id} />}
    </section>
  )
}
