// The results of a round as the instructor sees them without Advanced.

import { pickReplay } from '#shared/analysis/pick-replay.ts'
import { describeChain } from '#shared/describe/facts.ts'
import { describeBlame, formatSafety } from '#shared/describe/results.ts'
import { capitalize } from '#shared/i18n/format.ts'
import { cueAt } from '#shared/lesson/sessions/cues.ts'
import { CauseChain } from '../../../components/cause.tsx'
import { GradesLink } from '../../../components/class/grades-link.tsx'
import { Button, InvariantStatusIcon } from '../../../components/index.ts'
import { describeShortfall, Stars } from '../../../components/stars.tsx'
import { pathTo } from '../../../link/page/paths.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts } from '#text/between-rounds'
import { describeLoadState } from '../../../model/load-state.ts'
import { texts as viewTexts } from '#text/instructor-view'
import { CountRoundButton } from '../class/count-round.tsx'
import { ClusterList } from '../frame/cluster-list.tsx'
import { SetHomeworkLink } from '../home/set-homework-link.tsx'
import { safetyIconOf, servedPercent } from '../round/safety-panel.tsx'
import type { NavAction } from '../session/navigation.ts'
import { subscribeToFacts } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { projectedStory } from './played-round.ts'
import type { PlayedRound } from './played-round.ts'

/** Returns the clusters with the most stars first. Clusters with equal stars tie, and stay in their usual order. */
export const clustersByStars = (session: InstructorSession): ObservedCluster[] =>
  (session.classView.value?.clusters ?? []).toSorted((a, b) => b.result.stars - a.result.stars)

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
  subscribeToFacts(session)
  // While the server is reloading the round, this page's copy of the round's facts (its event log) may be incomplete.
  const isLoaded = lobby.loadState === '' && session.classView.value !== null
  const clusters = isLoaded ? (session.classView.value?.clusters ?? []) : []
  return (
    <ClusterList
      {...props}
      title={texts[lobby.isUncounted ? 'uncounted' : 'resultsOf']({ round: lobby.roundNumber })}
      clusters={clusters}
      renderStatus={({ result }) => <Stars stars={result.stars} />}
      renderDetails={renderResult}
    >
      {!isLoaded && <p role="status">{describeLoadState(lobby.loadState || 'reading', lobby.simVersions)}</p>}
      <CountRoundButton
        access={{ code: session.code, key: session.secret }}
        round={lobby.roundNumber}
        isCounted={!lobby.isUncounted}
      />
    </ClusterList>
  )
}

function renderResult({ result }: ObservedCluster) {
  const { causes, brokenAssumption, isLucky } = result.safety
  // A row has no room for both.
  const percent = causes === 0 && (isLucky || brokenAssumption !== undefined) ? null : servedPercent(result)
  return (
    <>
      <span class={causes > 0 ? 'result-safety is-violated' : 'result-safety'}>
        <InvariantStatusIcon state={safetyIconOf(result.safety)} sizePx={16} />
        {capitalize(formatSafety(result.safety, 'short'))}
      </span>
      <span>{percent !== null && viewTexts.clusters.served({ percent })}</span>
    </>
  )
}

interface ClusterSummaryProps {
  session: InstructorSession
  cluster: number
  showStory: NavAction | null
}

/** Shows a cluster's first violation with its cause, and why it lacks a star. */
export function ClusterSummary({ session, cluster: index, showStory }: ClusterSummaryProps) {
  const classView = session.classView.value
  const cluster = classView?.clusters[index]
  if (classView === null || cluster === undefined) return null
  const [cause] = cluster.causes
  return (
    <div class="cluster-summary">
      <h2 class="frame-label">
        {cause === undefined ? cluster.name : texts.firstViolationIn({ cluster: cluster.name })}
      </h2>
      {showStory !== null && <Button onClick={showStory.run}>{showStory.label}</Button>}
      {cause !== undefined && (
        <>
          <b>{describeBlame(cause.decision)}</b>
          <CauseChain chain={describeChain(cause, classView.mission)} />
        </>
      )}
      <p>{describeShortfall(cluster.result)}</p>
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
  const link = (path: string, label: string) => (
    <a href={pathTo(path)} target="_blank" rel="noreferrer">
      {label}
    </a>
  )
  if (selected === null) {
    if (running !== null && cueAt(running.plan, running.at)?.kind === 'lab') return link('/lab', texts.openLab)
    if (slideKind === 'home') return <SetHomeworkLink code={session.code} secret={session.secret} />
    if (slideKind === 'sheet') return <GradesLink code={session.code} secret={session.secret} />
  }
  if (lobby.phase !== 'debrief') return null
  const path = played && replayPath(session, played, selected)
  return path === null ? null : link(path, texts.openReplay)
}

/**
 * Returns the replay of a cluster's projected story, or of the selected cluster at its first violation. Otherwise
 * returns that of the cause under discussion, or else the most instructive moment of any cluster.
 */
function replayPath(session: InstructorSession, played: PlayedRound, selected: number | null): string | null {
  const clusters = session.classView.value?.clusters ?? []
  const pathOf = (cluster: number, fragment: string): string | null => {
    const id = recordingIdOf(session, cluster)
    return id === undefined ? null : `/replay/${id}${fragment}`
  }
  const story = projectedStory(played)
  const frame = story?.frames[story.index]
  const projected = frame?.chosen === null ? clusters.find(({ name }) => name === frame.cluster)?.cluster : undefined
  if (projected !== undefined && (selected === null || selected === projected)) return pathOf(projected, '')
  if (selected !== null) {
    const [cause] = clusters[selected]?.causes ?? []
    return pathOf(selected, cause === undefined ? '' : `#cause=${cause.effect.n}`)
  }
  const origin = played.cause === 'pending' ? null : played.cause?.origin
  const originCluster = clusters.find(({ name }) => name === origin?.recording.header.cluster)
  if (origin && originCluster) return pathOf(originCluster.cluster, `#t=${origin.atMs}`)
  const highlight = pickReplay(
    clusters.map(candidate => {
      const leaderless = candidate.leaderless(candidate.clock.at(performance.now()))
      // At a start position, a leader may already be in office although no fact records its election.
      const isInitial = played.position !== undefined && leaderless?.fromMs === 0
      return { cluster: candidate.cluster, causes: candidate.causes, leaderless: isInitial ? null : leaderless }
    }),
  )
  return highlight === null ? pathOf(0, '') : pathOf(highlight.cluster, `#t=${highlight.atMs}`)
}
