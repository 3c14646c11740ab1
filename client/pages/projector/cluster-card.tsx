import { InvariantStatusIcon } from '../../components/panels.tsx'
import { describeViolation } from '../../localized/fact-text.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorCluster } from '#shared/wire/messages.ts'
import { texts as common } from '../../texts/common.ts'
import { texts } from '../../texts/projector.ts'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { Icon } from '../../components/icon.tsx'
import { formatMetric, formatObjective, formatEarnedSum } from '../../model/cluster/format-metric.ts'
import { missionHasClients } from '../../model/cluster/has-clients.ts'
import { formatSeconds } from '#shared/i18n/format.ts'
import { hasRoomForDetails, countFittingSentences, fontSizePx, layOutArc, cellScale } from './layout.ts'
import type { GridCell } from './layout.ts'

type ClientRequestOutcome = NonNullable<ProjectorCluster['play']>['recentOutcomes'][number]

/** Draws a client request as a ticket: filled if answered, hollow if it timed out, torn if the answer was wrong. */
export function OutcomeIcon({ outcome }: { outcome: ClientRequestOutcome }) {
  const label = outcome === 'answered' ? texts.answered : outcome === 'ran-out' ? texts.ranOut : texts.wrong
  const path = 'M-12-8H12V-2.4A2.4 2.4 0 0 0 12 2.4V8H-12V2.4A2.4 2.4 0 0 0-12-2.4z'
  return (
    <svg class="projector-ticket" width="26" height="20" viewBox="-13 -10 26 20" role="img" aria-label={label}>
      <path d={path} fill={outcome === 'ran-out' ? 'none' : 'currentColor'} stroke="currentColor" stroke-width="1.8" />
      {outcome === 'wrong' && <path d="M2-11L-3-3L3 1L-3 11" fill="none" stroke="var(--stage)" stroke-width="3" />}
    </svg>
  )
}

interface Problem {
  kind: 'is-violation' | 'is-missed'
  text: string
}

/**
 * Lists a cluster's problems by importance: the first violation of each invariant, then missed objectives, then
 * repeated violations.
 */
export function listProblems(
  { violations: violated, metrics }: Pick<ProjectorCluster, 'violations' | 'metrics'>,
  mission: Mission | undefined,
): Problem[] {
  const violations = violated.map((violation, index) => ({
    kind: 'is-violation' as const,
    text: mission === undefined ? violation.invariant : describeViolation(violation, mission),
    again: violated.findIndex(({ invariant }) => invariant === violation.invariant) < index,
  }))
  const missed = Object.entries(mission?.scoring.metrics ?? {}).flatMap(([id, metric]): Problem[] => {
    const value = metrics?.[id] ?? null
    return meetsObjective(metric, value) === false
      ? [
          {
            kind: 'is-missed',
            text: `${metric.title}: ${formatMetric({ unit: metric.unit, value }, '')}, ${formatObjective(metric)}`,
          },
        ]
      : []
  })
  return [
    ...violations.filter(({ again: isRepeat }) => !isRepeat),
    ...missed,
    ...violations.filter(({ again: isRepeat }) => isRepeat),
  ]
}

/** Shows as many problems as fit, and the number omitted. */
export function ProblemList({
  cluster,
  cell,
  mission,
}: {
  cluster: ProjectorCluster
  cell: GridCell
  mission: Mission | undefined
}) {
  const problems = listProblems(cluster, mission)
  const visibleCount = countFittingSentences(
    problems.map(({ text }) => text),
    cell,
  )
  return (
    <div class="island-broken">
      {cluster.violations.length === 0 && <p>{cluster.score?.safety === null ? texts.untried : texts.nothingBroke}</p>}
      {problems.slice(0, visibleCount).map(({ kind, text }) => (
        <p class={kind}>
          {kind === 'is-missed' && <Icon name="cross" sizePx={16} label={common.missed} />} {text}
        </p>
      ))}
      {problems.length > visibleCount && <p>{texts.more(problems.length - visibleCount)}</p>}
    </div>
  )
}

/** Shows one cluster on the projector: its name, its nodes, and the results that the class may see. */
export function ClusterCard({
  cluster,
  cell,
  showsScore,
  isOver,
  par,
  mission,
}: {
  cluster: ProjectorCluster
  cell: GridCell
  showsScore: boolean
  isOver: boolean
  /** Score of correct bots. Absent until the round is over and it has been computed. */
  par?: number | undefined
  mission: Mission | undefined
}) {
  const { play, score, violations } = cluster
  const arc = layOutArc(cluster.seats.length, cell)
  const showsDetails = isOver && hasRoomForDetails(cell)
  return (
    <section
      class={isOver ? 'island is-over' : 'island'}
      aria-label={cluster.name}
      style={{
        left: `${cell.x}px`,
        top: `${cell.y}px`,
        width: `${cell.width}px`,
        height: `${cell.height}px`,
        '--size': cellScale(cell),
        '--name': `${fontSizePx('name', cell)}px`,
        '--metric': `${fontSizePx('metric', cell)}px`,
        '--glyph-size': `${arc.radiusPx}px`,
        '--text': `${fontSizePx('text', cell)}px`,
      }}
    >
      {!isOver && (
        <ul class="island-nodes" aria-hidden="true" style={{ height: `${arc.height}px` }}>
          {cluster.seats.map(({ node }, index) => (
            <li
              style={{
                left: `${arc.points[index]?.x ?? 0}px`,
                top: `${arc.points[index]?.y ?? 0}px`,
                width: `${2 * arc.radiusPx}px`,
              }}
            >
              {node}
            </li>
          ))}
        </ul>
      )}
      <h2>{cluster.name}</h2>
      {score !== null && showsScore && (
        <p class="island-metric">
          {violations.length > 0 && <InvariantStatusIcon state="broken" sizePx={Math.round(40 * cellScale(cell))} />}
          <b>{score.earned}</b> <span>{par === undefined ? texts.earned : texts.earnedBesidePar(par)}</span>
        </p>
      )}
      {play !== null &&
        (mission === undefined || missionHasClients(mission, cluster.seats.length)) &&
        (play.onTimePercent === null ? (
          <p>{texts.noneAnswered}</p>
        ) : (
          <p class={score !== null && showsScore ? '' : 'island-metric'}>
            <b>{play.onTimePercent}%</b> <span>{texts.inTime}</span>
          </p>
        ))}
      {showsDetails && score?.sum !== undefined && <p>{formatEarnedSum(score.sum)}</p>}
      {showsDetails && score?.sum === undefined && score?.p99Ms !== null && score !== null && (
        <p>{(score.hasFewSamples ? texts.slowest : texts.p99)(formatSeconds(score.p99Ms, 'tenths'))}</p>
      )}
      {play !== null && !isOver && play.recentOutcomes.length > 0 && (
        <p class="island-tickets" role="group" aria-label={texts.lastClients}>
          {play.recentOutcomes.map(outcome => (
            <OutcomeIcon outcome={outcome} />
          ))}
        </p>
      )}
      {isOver && <ProblemList cluster={cluster} cell={cell} mission={mission} />}
    </section>
  )
}
