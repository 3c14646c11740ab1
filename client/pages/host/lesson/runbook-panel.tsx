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
import { clockText } from '#shared/i18n/format.ts'
import { positionOf } from '#shared/sim/model/shown/position.ts'

/** Where a session has put faults of its own in place of the mission's, the runbook keeps to them. */
function fitted(session: Session, due: readonly Due[], by: (entry: RunbookEntry) => Already | null): readonly Due[] {
  const faults = session.running.value?.plan.mission.faults ?? 'mission'
  const hasOwn = faults !== 'mission' && planRuns.value && (session.plan.value?.steps.length ?? 0) > 0
  return hasOwn ? onlyCaused(due, entry => by(entry) !== null) : due
}

/** The runbook of the round that is set up: that of its start position, or else the mission's. */
function runbookOf(session: Session): readonly RunbookEntry[] {
  const mission = session.scenario()
  return (positionOf(mission, session.link.lobby.value?.position) ?? mission?.lesson)?.runbook ?? []
}

/** The runbook's line that holds at this moment of the round in a cluster, or null. */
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
    /** Whether what the next line asks for is done already, or comes by itself. */
    by,
  }
}

const alreadyWords = ({ how, atMs, when }: Already): string =>
  texts.already[how](when === undefined ? clockText(atMs, 'm:ss') : waitsFor(when))

/**
 * What to say and to ask at this minute, and the way to ask it of all. What a plan does in the chosen cluster is not to
 * be done twice.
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
              : texts.nextAt(clockText(next.atMs, 'm:ss'))}
        </span>
      </h2>
      {entry !== null && (
        <p class="quiet">
          {entry.say} {done !== null && <b>{alreadyWords(done)}</b>}
        </p>
      )}
      {entry?.ask !== undefined && <p class="runbook-ask">{entry.ask}</p>}
      {entry?.table !== undefined && <RunbookTable table={entry.table} />}
      <Button
        icon="pause"
        onClick={() => {
          session.sheet.value = 'ask'
        }}
      >
        {question === null ? texts.ask.button : question.open ? texts.ask.open : texts.ask.closed}
      </Button>
      {next !== null && (
        <p class="runbook-next quiet">
          {texts.next(firstSentence(next.entry.say))} {coming !== null && alreadyWords(coming)}
        </p>
      )}
    </div>
  )
}

/** The whole runbook, to be read before the round; with what the plan of the round will do by itself. */
export function RunbookList({ session }: { session: Session }) {
  const mission = session.scenario()
  const runbook = runbookOf(session)
  const lobby = session.link.lobby.value
  // The lobby's own length is that of a round which was begun already.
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
                <time class="mono">{clockText(entry.atMs, 'm:ss')}</time>
                <div>
                  <p>
                    {entry.say}{' '}
                    {by !== null && <b>{by.atMs === entry.atMs ? texts.already.itself : alreadyWords(by)}</b>}
                  </p>
                  {entry.ask !== undefined && <p class="quiet">{entry.ask}</p>}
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
