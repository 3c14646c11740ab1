// The results of a round as the instructor sees them without Advanced.

import { describeIncident } from '#shared/describe/incident.ts'
import { formatClusterResult, formatListedVerdict, formatShareServed } from '#shared/describe/results.ts'
import { cueAt } from '#shared/lesson/plans/cues.ts'
import { IncidentSummary } from '../../../components/incident.tsx'
import { GradesLink } from '../../../components/class/grades-link.tsx'
import { InvariantStatusIcon, NewTabLink } from '../../../components/index.ts'
import { pathTo } from '../../../navigation/paths.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts } from '#text/between-rounds'
import { fragmentLeadingTo } from '../../../model/replay/address.ts'
import { describeLoadState } from '../../../model/load-state.ts'
import { CountRoundButton } from '../class/count-round.tsx'
import { ClusterList } from '../frame/cluster-list.tsx'
import { SetHomeworkLink } from '../home/set-homework-link.tsx'
import { verdictIconOf } from '../round/safety-panel.tsx'
import { subscribeToClusters } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import type { PlayedRound } from './played-round.ts'

/** Returns the id of a cluster's recording, or undefined while it is being saved. */
export const recordingIdOf = (session: InstructorSession, cluster: number): string | undefined =>
  session.round.value?.recordings.value?.recordings.find(item => item.cluster === cluster)?.id

interface ResultListProps extends SessionProps {
  selected: number | null
  onSelect(cluster: number): void
}

/** Lists the results of the clusters, in the places that they had during the round. */
export function ResultList(props: ResultListProps) {
  const { session, lobby } = props
  subscribeToClusters(session)
  // While the server is reloading the round, this page's copy of the round's facts (its event log) may be incomplete.
  const isLoaded = lobby.loadState === '' && session.classView.value !== null
  const clusters = isLoaded ? (session.classView.value?.clusters ?? []) : []
  return (
    <ClusterList
      {...props}
      title={texts[lobby.isUncounted ? 'uncounted' : 'resultsOf']({ round: lobby.roundNumber })}
      clusters={clusters}
      renderStatus={({ result }) => <span class="cluster-status">{formatShareServed(result.availability)}</span>}
      renderDetails={renderResult}
    >
      {!isLoaded && <p role="status">{describeLoadState(lobby.loadState || 'reading', lobby.simVersions)}</p>}
      {!lobby.isTrialRound && (
        <CountRoundButton access={session.access} round={lobby.roundNumber} isCounted={!lobby.isUncounted} />
      )}
    </ClusterList>
  )
}

function renderResult({ result }: ObservedCluster) {
  return (
    <span class={result.safety.causes > 0 ? 'result-safety is-violated' : 'result-safety'}>
      <InvariantStatusIcon state={verdictIconOf(result)} sizePx={16} />
      {formatListedVerdict(result)}
    </span>
  )
}

interface ClusterSummaryProps {
  session: InstructorSession
  cluster: number
}

/** Shows a cluster's best incident, and its result. */
export function ClusterSummary({ session, cluster: index }: ClusterSummaryProps) {
  const classView = session.classView.value
  const cluster = classView?.clusters[index]
  if (classView === null || cluster === undefined) return null
  const [incident] = cluster.incidents
  return (
    <div class="cluster-summary">
      <h2 class="frame-label">{cluster.name}</h2>
      {incident && <IncidentSummary account={describeIncident(incident, classView.mission)} />}
      <p>{formatClusterResult(cluster.result)}</p>
    </div>
  )
}

interface PageLinkProps extends SessionProps {
  played: PlayedRound | null
  selected: number | null
}

/** Links to the one other page that belongs to what is projected: the lab, the grades, a replay or the projector. */
export function PageLink({ session, lobby, played, selected }: PageLinkProps) {
  const running = session.runningPlan.value
  const slideKind = lobby.shown?.slide.kind
  const link = (path: string, label: string) => <NewTabLink href={pathTo(path)}>{label}</NewTabLink>
  if (selected === null) {
    if (running !== null && cueAt(running.plan, running.at)?.kind === 'lab') return link('/lab', texts.openLab)
    if (slideKind === 'home' && !lobby.shortLessonTopic)
      return <SetHomeworkLink code={session.code} secret={session.secret} />
    if (slideKind === 'sheet') return <GradesLink code={session.code} secret={session.secret} />
  }
  if (lobby.phase !== 'debrief') return null
  const path = played && replayPath(session, played, selected)
  return path === null ? null : link(path, texts.openReplay)
}

/**
 * Returns the replay of the cluster under discussion, unless another is selected. The example has no replay, so the
 * cluster with the class's best incident takes its place.
 */
function replayPath(session: InstructorSession, played: PlayedRound, selected: number | null): string | null {
  const story = played.frame?.story ?? played.discussion?.story
  const cluster = selected ?? story?.cluster ?? session.classView.value?.bestCluster() ?? 0
  const id = recordingIdOf(session, cluster)
  return id === undefined ? null : `/replay/${id}`
}

/** Opens the replay in a new tab. It plays from shortly before the first violation, or else from the start. */
export function playReplay(session: InstructorSession): void {
  const classView = session.classView.peek()
  const cluster = classView?.bestCluster() ?? 0
  const id = recordingIdOf(session, cluster)
  if (id === undefined) return
  const { incidents = [], firstUnsafeMs = null } = classView?.clusters[cluster] ?? {}
  // Only the best incidents are known here, and the first violation may belong to none of them.
  const first = incidents.find(({ violation, decision }) => violation !== null && decision.atMs <= (firstUnsafeMs ?? 0))
  const fragment = fragmentLeadingTo({ atMs: first?.decision.atMs ?? firstUnsafeMs ?? 0, node: first?.node ?? null })
  window.open(pathTo(`/replay/${id}${fragment}`), '_blank', 'noreferrer')
}
