import { describeShortfall, Stars } from '../../components/stars.tsx'
import { describeChain } from '../../localized/fact-text.ts'
import { resultText } from '../../localized/result-text.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorCluster } from '#shared/wire/messages.ts'
import { texts as common } from '../../texts/common.ts'
import { texts } from '../../texts/projector.ts'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { Icon } from '../../components/icon.tsx'
import { formatMetric, formatObjective } from '../../model/cluster/format-metric.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { countFittingSentences, fontSizePx, layOutArc, cellScale } from './layout.ts'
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
  kind: 'is-shortfall' | 'is-violation' | 'is-missed'
  text: string
}

/**
 * Lists a cluster's problems by importance: why a star is missing unless a cause says so, the decision and the effect
 * of each root cause, earliest first, and missed objectives.
 */
export function listProblems(
  { result, causes, metrics }: Pick<ProjectorCluster, 'result' | 'causes' | 'metrics'>,
  mission: Mission | undefined,
): Problem[] {
  const violations = causes.flatMap((cause): Problem[] => {
    if (mission === undefined) return [{ kind: 'is-violation', text: cause.effect.invariant }]
    const [decision, , effect] = describeChain(cause, mission)
    return [decision, effect].flatMap(({ atMs, sentence }) =>
      atMs === null ? [] : [{ kind: 'is-violation', text: `${formatClock(atMs, 'm:ss')} ${sentence}` }],
    )
  })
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
  const shortfall: Problem[] =
    result === null || result.shortfall === 'violation'
      ? []
      : [{ kind: 'is-shortfall', text: describeShortfall(result) }]
  return [...shortfall, ...violations, ...missed]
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
  isOver,
  mission,
}: {
  cluster: ProjectorCluster
  cell: GridCell
  isOver: boolean
  mission: Mission | undefined
}) {
  const { play, result } = cluster
  const arc = layOutArc(cluster.seats.length, cell)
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
      {result !== null && (
        <p class="island-metric" title={describeShortfall(result)}>
          <Stars stars={result.stars} />
        </p>
      )}
      {play !== null && (
        <p>
          {resultText.availabilityLabel}: <b>{resultText.availability(play.availability)}</b>
        </p>
      )}
      {result !== null && (
        <p>
          {resultText.safetyLabel}: <b>{resultText.safety(result.safety)}</b>
        </p>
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
