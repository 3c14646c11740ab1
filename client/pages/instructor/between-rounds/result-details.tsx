// The details of a debrief, for the Advanced drawer: a table of results, all violations, and further questions.

import { formatSafety } from '#shared/describe/results.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import { texts as common } from '#text/common'
import { texts as resultText } from '#text/results'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { ObjectiveVerdict } from '../../../components/index.ts'
import { describeShortfall, Stars } from '../../../components/stars.tsx'
import { pathTo } from '../../../link/page/paths.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import { isSafetyExercisedInAnyCluster } from '../../../model/cluster/format-status.ts'
import { describeEvidence } from '../../../model/replay/evidence.ts'
import { texts } from '#text/instructor-view'
import { texts as instructorTexts } from '#text/instructor'
import { texts as directTexts } from '#text/lesson-controls'
import { openPoll } from '../lesson/poll/open-poll.ts'
import { CauseItem } from '../round/cause-item.tsx'
import { subscribeToFacts } from '../state/session.ts'
import type { InstructorSession } from '../state/session.ts'
import type { PlayedRound } from './played-round.ts'
import { clustersByStars, recordingIdOf } from './results.tsx'

const t = instructorTexts.debrief
/** Maximum number of causes listed. The replays have all of them. */
const CAUSES_MAX = 30

export function ResultDetails({ session, played }: { session: InstructorSession; played: PlayedRound }) {
  subscribeToFacts(session)
  const { mission, position, ids } = played
  return (
    <>
      <MetricsTable session={session} />
      {position !== undefined && <LazyPositionSummary mission={mission} position={position} ids={ids} />}
      {mission.play.counterfactual !== undefined && <LazyCounterfactual mission={mission} ids={ids} />}
      <ViolationList session={session} />
    </>
  )
}

/** Lists the mission's discussion questions, each with evidence from this round and a button that asks it. */
export function DiscussionQuestions({ session, mission }: { session: InstructorSession; mission: Mission }) {
  subscribeToFacts(session)
  return (
    <ol class="debrief-ask">
      {mission.lesson.questions.map(({ question, facts }) => (
        <li key={question}>
          {question}{' '}
          {session.question.value === null && (
            <button
              type="button"
              class="link"
              aria-label={`${directTexts.poll.this}: ${question}`}
              onClick={() => openPoll(session, question)}
            >
              {directTexts.poll.this}
            </button>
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
function LazyCounterfactual(props: { mission: Mission; ids: readonly string[] }) {
  const module = useLoaded(() => import('../../../components/class/counterfactual.tsx'), [])
  return module && <module.CounterfactualOfRounds {...props} />
}

/**
 * Shows the question posed by the round's start position (a prepared situation that the round begins in) and how the
 * clusters answered it. Loaded on demand because it needs the simulation.
 */
function LazyPositionSummary(props: { mission: Mission; position: StartPosition; ids: readonly string[] }) {
  const module = useLoaded(() => import('../../../components/position/closing.tsx'), [])
  return module && <module.ClassPositionSummary {...props} />
}

function ViolationList({ session }: { session: InstructorSession }) {
  const classView = session.classView.value
  if (classView === null) return null
  const { mission } = classView
  const feed = classView.feed(CAUSES_MAX)
  const violationCount = classView.violationCount()
  return (
    <>
      <h2 class="frame-label">
        {t.broken} <span class="quiet">{violationCount === 0 ? '' : violationCount}</span>
      </h2>
      <div class="debrief-feed">
        {feed.length === 0 && (
          <p class="quiet">
            {isSafetyExercisedInAnyCluster(classView.clusters) ? texts.checker.empty : texts.checker.notExercised}
          </p>
        )}
        {feed.map(item => {
          const id = recordingIdOf(session, item.cluster)
          return (
            <CauseItem
              key={`${item.cluster} ${item.cause.effect.n}`}
              item={item}
              mission={mission}
              renderLink={({ n, invariant }) => (
                <p class="quiet">
                  {n === item.cause.effect.n && mission.scoring.invariants[invariant]?.prevention}{' '}
                  {id !== undefined && (
                    <a href={pathTo(`/replay/${id}#cause=${n}`)} target="_blank" rel="noreferrer">
                      {t.replay}
                    </a>
                  )}
                </p>
              )}
            />
          )
        })}
      </div>
    </>
  )
}

function MetricsTable({ session }: { session: InstructorSession }) {
  const clusters = clustersByStars(session)
  const metricColumns = clusters[0]?.missionMetrics(clusters[0].clock.at(performance.now())) ?? []
  return (
    <table class="debrief-metrics">
      <thead>
        <tr>
          {[t.cluster, texts.metrics.result, resultText.safetyLabel, resultText.availabilityLabel, t.p99].map(title => (
            <th scope="col" key={title}>
              {title}
            </th>
          ))}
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
                  <a
                    href={pathTo(`/report/${id}`)}
                    target="_blank"
                    rel="noreferrer"
                    aria-label={t.reportOf({ cluster: cluster.name })}
                  >
                    {t.report}
                  </a>
                )}
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
