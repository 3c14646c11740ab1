// The details of a debrief, for the Advanced drawer: a table of results, and further questions.

import { formatSafety } from '#shared/describe/results.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as common } from '#text/common'
import { texts as resultText } from '#text/results'
import { lazyComponent } from '../../../components/hooks/use-loaded.ts'
import { ColumnHeadings, LinkButton, NewTabLink, ObjectiveVerdict } from '../../../components/index.ts'
import { describeShortfall, Stars } from '../../../components/stars.tsx'
import { pathTo } from '../../../link/page/paths.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import { describeEvidence } from '../../../model/replay/evidence.ts'
import { texts } from '#text/instructor-view'
import { texts as instructorTexts } from '#text/instructor'
import { texts as directTexts } from '#text/lesson-controls'
import { openPoll } from '../lesson/poll/open-poll.ts'
import { subscribeToClusters } from '../state/session.ts'
import type { InstructorSession } from '../state/session.ts'
import type { PlayedRound } from './played-round.ts'
import { clustersByStars, recordingIdOf } from './results.tsx'

const t = instructorTexts.debrief

export function ResultDetails({ session, played }: { session: InstructorSession; played: PlayedRound }) {
  subscribeToClusters(session)
  const { mission, position, ids } = played
  return (
    <>
      <MetricsTable session={session} />
      {position !== undefined && <LazyPositionSummary mission={mission} position={position} ids={ids} />}
      {mission.play.counterfactual !== undefined && <LazyCounterfactual mission={mission} ids={ids} />}
    </>
  )
}

/** Lists the mission's discussion questions, each with evidence from this round and a button that asks it. */
export function DiscussionQuestions({ session, mission }: { session: InstructorSession; mission: Mission }) {
  subscribeToClusters(session)
  return (
    <ol class="debrief-ask">
      {mission.lesson.questions.map(({ question, facts }) => (
        <li key={question}>
          {question}{' '}
          {session.question.value === null && (
            <LinkButton label={`${directTexts.poll.this}: ${question}`} onClick={() => openPoll(session, question)}>
              {directTexts.poll.this}
            </LinkButton>
          )}
          <small>
            {describeEvidence(
              facts,
              session.classView.value?.clusters ?? [],
              cluster => cluster.clock.at(performance.now()),
              metric => formatMetric(metric, texts.none),
            )}
          </small>
        </li>
      ))}
    </ol>
  )
}

/**
 * Shows the mission's counterfactual (what would have happened under other conditions) for the whole class. Loaded on
 * demand because it needs the simulation.
 */
const LazyCounterfactual = lazyComponent(
  async () => (await import('../../../components/class/counterfactual.tsx')).CounterfactualOfRounds,
)

/**
 * Shows the question posed by the round's start position (a prepared situation that the round begins in) and how the
 * clusters answered it. Loaded on demand because it needs the simulation.
 */
const LazyPositionSummary = lazyComponent(
  async () => (await import('../../../components/position/closing.tsx')).ClassPositionSummary,
)

function MetricsTable({ session }: { session: InstructorSession }) {
  const clusters = clustersByStars(session)
  const metricColumns = clusters[0]?.missionMetrics(clusters[0].clock.at(performance.now())) ?? []
  return (
    <table class="debrief-metrics">
      <thead>
        <tr>
          <ColumnHeadings
            titles={[t.cluster, texts.metrics.result, resultText.safetyLabel, resultText.availabilityLabel, t.p99]}
          />
          {metricColumns.map(metric => (
            <th scope="col" key={metric.id}>
              {metric.title}
              {formatObjective(metric) !== null && <small>{formatObjective(metric)}</small>}
            </th>
          ))}
          <th scope="col">{t.report}</th>
        </tr>
      </thead>
      <tbody>
        {clusters.map(cluster => {
          const { result } = cluster
          const p99Ms = cluster.p99Ms()
          const id = recordingIdOf(session, cluster.cluster)
          return (
            <tr key={cluster.name}>
              <th scope="row">{cluster.name}</th>
              <td class="debrief-result">
                <Stars stars={result.stars} /> {result.shortfall !== null && <small>{describeShortfall(result)}</small>}
              </td>
              <td>{formatSafety(result.safety)}</td>
              <td>{resultText.availability(result.availability)}</td>
              <td>{p99Ms === null ? t.none : common.seconds.tenths({ ms: p99Ms })}</td>
              {cluster.missionMetrics(cluster.clock.at(performance.now())).map(metric => (
                <td key={metric.id}>
                  {formatMetric(metric, t.none)}{' '}
                  <ObjectiveVerdict objective={metric.objective} value={metric.value} missedOnly />
                </td>
              ))}
              <td>
                {id === undefined ? (
                  <span class="quiet">{t.saving}</span>
                ) : (
                  <NewTabLink href={pathTo(`/report/${id}`)} aria-label={t.reportOf({ cluster: cluster.name })}>
                    {t.report}
                  </NewTabLink>
                )}
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
