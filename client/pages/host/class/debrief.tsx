import { findFirstCause, pickReplay } from '#shared/analysis/worst-first.ts'
import type { Par } from '#shared/report/par.ts'
import { ViolationItem, Button, Icon, Verdict } from '../../../components/index.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { evidence } from '../../../model/replay/evidence.ts'
import { formatMetric, objectiveText, sumText } from '../../../model/cluster/figure-words.ts'
import { isTried, safetyText } from '../../../model/cluster/standing-words.ts'
import { texts } from '../../../texts/cockpit.ts'
import { texts as common } from '../../../texts/common.ts'
import { texts as directTexts } from '../../../texts/direct.ts'
import { picked } from '../lesson/ask/picked.ts'
import { ProjectorCards } from '../lesson/wall-cards.tsx'
import { InstructorBar } from './lobby.tsx'
import { followFacts } from '../state/session.ts'
import type { Session } from '../state/session.ts'
import { Setup } from '../setup/setup.tsx'
import { texts as instructorTexts } from '../../../texts/host.ts'
import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { usePars } from '../../../components/hooks/use-pars.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { findPosition } from '#shared/sim/model/shown/position.ts'
import type { StartPosition } from '#shared/sim/model/shown/position.ts'
import { missionNow } from '../../../localized/missions.ts'

const t = instructorTexts.debrief
const questionText = directTexts.poll
/** Maximum number of violations listed. The replay has all of them. */
const VIOLATIONS_MAX = 60

/** The debrief page: violations, metrics, replay links, discussion questions, and the setup of the next round. */
export function Debrief({ session, lobby }: { session: Session; lobby: LobbyView }) {
  // While the server is reloading the round, the facts that this page holds may be incomplete.
  const seen = lobby.readback === '' ? session.classView.value : null
  followFacts(session)
  const replayOf = (cluster: number): string | null =>
    session.recordings.value?.recordings.find(one => one.cluster === cluster)?.id ?? null
  const ids = (session.recordings.value?.round === lobby.round ? session.recordings.value.recordings : []).map(
    ({ id }) => id,
  )
  const pars = usePars(ids)
  const mission = session.mission()
  // Use the recordings: the lobby switches to the next mission and start position as soon as they are chosen.
  const start = session.recordings.value
  const played = start === null ? null : missionNow(start.mission)
  const position = findPosition(played, start?.position)
  const questions = mission?.lesson.questions ?? []
  const question = session.question.value
  return (
    <div class="host-debrief">
      <InstructorBar session={session} lobby={lobby} />
      <main>
        <section class="debrief-main" aria-label={t.what}>
          <h1>{t.round(lobby.round, session.mission()?.title ?? '')}</h1>
          {played !== null && position !== undefined
            ? ids.length > 0 && <OfPosition mission={played} position={position} ids={ids} />
            : mission !== null && ids.length > 0 && <LazyProjectorCaption lobby={lobby} mission={mission} ids={ids} />}
          {seen === null ? (
            <p role="status">{common.readback[lobby.readback || 'reading']}</p>
          ) : (
            <>
              <WatchThis session={session} replayOf={replayOf} pars={pars} />
              <MetricsTable session={session} replayOf={replayOf} pars={pars} />
              {mission?.counterfactual !== undefined && <OfAllClusters mission={mission} ids={ids} />}
              <Broken session={session} replayOf={replayOf} />
            </>
          )}
        </section>
        <section class="debrief-ask" aria-label={t.questions}>
          <h2>{t.askClass}</h2>
          {question !== null && (
            <Button
              icon="people"
              onClick={() => {
                session.sheet.value = 'ask'
              }}
            >
              {question.open ? questionText.open : questionText.closed}
            </Button>
          )}
          <ol>
            {questions.map(one => {
              const found = evidence(
                one.facts,
                seen?.clusters ?? [],
                cluster => cluster.clock.at(performance.now()),
                metric => formatMetric(metric, texts.none),
              )
              return (
                <li key={one.question}>
                  {one.question}
                  {found !== null && <small>{found}</small>}
                  {question === null && (
                    <button
                      type="button"
                      class="link"
                      aria-label={`${questionText.this}: ${one.question}`}
                      onClick={() => {
                        picked.value = one.question
                        session.sheet.value = 'ask'
                      }}
                    >
                      {questionText.this}
                    </button>
                  )}
                </li>
              )
            })}
          </ol>
          <ProjectorCards session={session} missionId={(played ?? mission)?.id ?? lobby.missionId} />
        </section>
        <section class="next" aria-label={instructorTexts.setup.title}>
          <h2>{instructorTexts.setup.title}</h2>
          <Setup session={session} lobby={lobby} />
          <Button
            kind="primary"
            iconAfter="right"
            onClick={() => {
              void session.command({ kind: 'brief' })
            }}
          >
            {instructorTexts.setup.brief}
          </Button>
        </section>
      </main>
    </div>
  )
}

/**
 * Describes the moment that a session plan is showing on the projector. Loaded on demand because it needs the
 * simulation.
 */
function LazyProjectorCaption({
  lobby: { shown },
  ...props
}: {
  lobby: LobbyView
  mission: Mission
  ids: readonly string[]
}) {
  const part = shown?.slide.kind === 'result' && shown.slide.part !== 'clusters' ? shown.slide.part : null
  const parts = useLoaded(() => (part === null ? undefined : import('../session/wall-words.tsx')), [part === null])
  return parts && part && <parts.ProjectorCaption {...props} part={part} />
}

/** Shows the mission's counterfactual for the whole class. Loaded on demand because it needs the simulation. */
function OfAllClusters(props: { mission: Mission; ids: readonly string[] }) {
  const parts = useLoaded(() => import('../../../components/class/counterfactual.tsx'), [])
  return parts && <parts.CounterfactualOfRounds {...props} />
}

/**
 * Shows the question of a start position and how the clusters answered it. Loaded on demand because it needs the
 * simulation.
 */
function OfPosition(props: { mission: Mission; position: StartPosition; ids: readonly string[] }) {
  const parts = useLoaded(() => import('../../../components/position/closing.tsx'), [])
  return parts && <parts.ClassClosing {...props} />
}

interface ResultProps {
  session: Session
  /** Returns the id of a cluster's recording, or null while it is being saved. */
  replayOf: (cluster: number) => string | null
  /** Score of correct bots under the same faults, by recording id. */
  pars: ReadonlyMap<string, Par>
}

function Broken({ session, replayOf }: Omit<ResultProps, 'pars'>) {
  const seen = session.classView.value
  const feed = seen?.feed(VIOLATIONS_MAX) ?? []
  const broken = seen?.clusters.reduce((sum, one) => sum + one.score().violations, 0) ?? 0
  return (
    <>
      <h2>
        {t.broken} <span class="quiet">{broken === 0 ? '' : texts.judge.feedOf(broken)}</span>
      </h2>
      <div class="debrief-feed">
        {feed.length === 0 && (
          <p class="quiet">{isTried(seen?.clusters ?? []) ? texts.judge.empty : texts.judge.untried}</p>
        )}
        {feed.map(item => {
          const id = replayOf(item.cluster)
          return (
            <div key={`${item.cluster} ${item.n}`} class="debrief-breach">
              <ViolationItem
                invariant={item.invariant}
                severity={texts.judge.severities[item.severity]}
                time={`${item.clusterName} ${formatClock(item.atMs)}`}
                sentence={item.sentence}
              />
              <p class="quiet">
                {item.prevention}{' '}
                {id !== null && (
                  <a href={pathTo(`/replay/${id}#breach=${item.n}`)} target="_blank" rel="noreferrer">
                    {t.watchIt}
                  </a>
                )}
              </p>
            </div>
          )
        })}
      </div>
    </>
  )
}

/** Links to the most instructive moment of any cluster's replay, with the reason for choosing it. */
function WatchThis({ session, replayOf, pars }: ResultProps) {
  const seen = session.classView.value
  const nowMs = (one: ClusterSeen): number => one.clock.at(performance.now())
  const isAtPosition = session.recordings.value?.position !== undefined
  const found = pickReplay(
    (seen?.clusters ?? []).map(one => {
      const par = pars.get(replayOf(one.cluster) ?? '')
      const leaderless = one.leaderless(nowMs(one))
      return {
        cluster: one.cluster,
        violations: one.above.violations,
        // A start position can begin with a leader whose election appears in no fact.
        leaderless: isAtPosition && leaderless?.fromMs === 0 ? null : leaderless,
        overPar: par === undefined ? null : one.earned(nowMs(one)).total - par.total,
      }
    }),
  )
  const cluster = seen?.clusters.find(one => one.cluster === found?.cluster)
  const id = found === null ? null : replayOf(found.cluster)
  if (found === null || cluster === undefined || id === null) return null
  const cause = isAtPosition ? findFirstCause(cluster.above.violations, n => cluster.fact(n)) : null
  const { atMs } = cause ?? found
  const violation =
    cause?.violation ?? (found.why === 'breach' ? cluster.above.violations.find(({ n }) => n === found.n) : undefined)
  const why =
    found.why === 'breach'
      ? (session.mission()?.invariants[violation?.invariant ?? '']?.sentence(violation?.values ?? {}) ?? '')
      : found.why === 'leaderless'
        ? t.noLeader(formatSecondsWithUnit(found.forMs, 'running'))
        : t.offPar(found.overPar)
  return (
    <p class="debrief-show">
      <a
        class="button"
        href={pathTo(`/replay/${id}#${found.why === 'breach' && cause === null ? `breach=${found.n}` : `t=${atMs}`}`)}
        target="_blank"
        rel="noreferrer"
      >
        <Icon name="play" /> <span>{t.show(cluster.name, formatClock(atMs, 'm:ss'))}</span>
      </a>{' '}
      {why}
    </p>
  )
}

function MetricsTable({ session, replayOf, pars }: ResultProps) {
  const clusters = session.classView.value?.clusters ?? []
  const hasRequests = clusters.some(one => one.hasClients)
  const named = clusters[0]?.missionMetrics(clusters[0].clock.at(performance.now())) ?? []
  return (
    <table class="debrief-figures">
      <thead>
        <tr>
          {[t.cluster, t.earned, t.safety, ...(hasRequests ? [t.inTime, t.p99] : [])].map(title => (
            <th scope="col" key={title}>
              {title}
            </th>
          ))}
          {named.map(metric => (
            <th scope="col" key={metric.id}>
              {metric.title}
              {objectiveText(metric) !== null && <small>{objectiveText(metric)}</small>}
            </th>
          ))}
          <th scope="col">{t.replay}</th>
          <th scope="col">{t.report}</th>
        </tr>
      </thead>
      <tbody>
        {clusters.map(cluster => {
          const score = cluster.score()
          const earned = cluster.earned(cluster.clock.at(performance.now()))
          const id = replayOf(cluster.cluster)
          const par = pars.get(id ?? '')
          return (
            <tr key={cluster.name}>
              <th scope="row">{cluster.name}</th>
              <td>
                {earned.total}
                {par !== undefined && <small title={t.parNote(par.low, par.high)}> {t.par(par.total)}</small>}
                {earned.total !== earned.right && <small class="debrief-sum">{sumText(earned)}</small>}
              </td>
              <td>{safetyText(score.safety)}</td>
              {hasRequests && (
                <>
                  <td>{score.onTimePercent === null ? t.none : `${score.onTimePercent}%`}</td>
                  <td>{score.p99Ms === null ? t.none : formatSecondsWithUnit(score.p99Ms, 'tenths')}</td>
                </>
              )}
              {cluster.missionMetrics(cluster.clock.at(performance.now())).map(metric => (
                <td key={metric.id}>
                  {formatMetric(metric, t.none)}{' '}
                  <Verdict objective={metric.objective} value={metric.value} missedOnly />
                </td>
              ))}
              <td>
                {id === null ? (
                  <span class="quiet">{t.saving}</span>
                ) : (
                  <a
                    href={pathTo(`/replay/${id}`)}
                    target="_blank"
                    rel="noreferrer"
                    aria-label={t.watchOf(cluster.name)}
                  >
                    {t.watch}
                  </a>
                )}
              </td>
              <td>
                {id !== null && (
                  <a
                    href={pathTo(`/report/${id}`)}
                    target="_blank"
                    rel="noreferrer"
                    aria-label={t.reportOf(cluster.name)}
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
