import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { describeIncident } from '#shared/describe/incident.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Incident, IncidentId } from '#shared/sim/model/incident.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Counterfactual } from '../../components/class/counterfactual.tsx'
import { IncidentSummary } from '../../components/incident.tsx'
import { texts } from '#text/student-debrief'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { incidentIdOf } from '#shared/analysis/incidents/builder.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { MissionMetrics } from './mission-metrics.tsx'
import { Button } from '../../components/controls.tsx'
import { Emphasis } from '../../components/emphasis.tsx'
import { Icon } from '../../components/icon.tsx'

const t = texts.moves

interface IncidentListProps {
  mission: Mission
  title: string
  incidents: readonly Incident[]
  /** Includes those that are not listed. */
  count?: number
}

function IncidentList({ mission, title, incidents, count = 0 }: IncidentListProps) {
  if (incidents.length === 0) return null
  return (
    <section>
      <h3>{title}</h3>
      <ol class="debrief-incidents">
        {incidents.map(incident => {
          const account = describeIncident(incident, mission)
          return (
            <li key={incident.id}>
              <b>{account.title}</b>
              <IncidentSummary account={account} />
            </li>
          )
        })}
      </ol>
      {count > incidents.length && <p class="quiet">{texts.details.more({ count: count - incidents.length })}</p>}
    </section>
  )
}

interface RoundDetailsProps {
  mission: Mission
  recordings: readonly Recording[]
  debrief: Debrief
}

/** Lists what the debrief's screens leave out: whole incidents, the metrics and the what-if question. */
export function RoundDetails({ mission, recordings, debrief }: RoundDetailsProps) {
  const reviewed = debrief.reviews.flatMap(({ incident }) => incident ?? [])
  const { best, count } = debrief.unreviewed
  return (
    <>
      <IncidentList mission={mission} title={texts.details.own} incidents={reviewed} />
      <IncidentList mission={mission} title={texts.details.others} incidents={best} count={count} />
      <MissionMetrics mission={mission} values={debrief.metrics} />
      <Counterfactual mission={mission} recordings={recordings} />
    </>
  )
}

/** Returns a decision's mark, whether or not it is scored. */
export function markOf({ kind, mistake }: NodeDecision): keyof typeof t.marks {
  if (kind === 'late' || kind === 'warned') return kind
  return mistake?.severity ?? 'right'
}

interface MoveProps {
  mission: Mission
  onReplay: (id: IncidentId) => void
}

function Move({ mission, decision, onReplay }: MoveProps & { decision: NodeDecision }) {
  const { atMs, card, label, node, mistake, isCounted, kind } = decision
  // A mistake's sentence says what the node did, and a warned move was not made.
  const reason = kind === 'warned' ? t.drewBack : mistake && mission.view.describeMistake(node, mistake).sentence
  return (
    <li class={isCounted ? (mistake === null ? 'is-right' : 'is-wrong') : undefined}>
      <time class="mono">{formatClock(atMs, 'm:ss')}</time>
      <span>
        {card !== null && <Emphasis text={card.facts} />} <strong>{label}</strong>
        {reason !== null && <small>{reason}</small>}
        {mistake !== null && kind !== 'warned' && (
          <Button kind="quiet" icon="play" onClick={() => onReplay(incidentIdOf(decision))}>
            {texts.replay}
          </Button>
        )}
      </span>
      <span class="move-mark">
        {isCounted && <Icon name={mistake === null ? 'check' : 'cross'} />} {t.marks[markOf(decision)]}
        {!isCounted && <small>{t.unscored}</small>}
      </span>
    </li>
  )
}

/** Lists every press and every unanswered card of the student, with its mark. */
export function MoveList({ mission, decisions, onReplay }: MoveProps & { decisions: readonly NodeDecision[] }) {
  return (
    <>
      <p class="quiet">{t.rule}</p>
      <ol class="move-list" tabIndex={0} aria-label={t.title}>
        {decisions.map((decision, index) => (
          <Move key={index} mission={mission} decision={decision} onReplay={onReplay} />
        ))}
      </ol>
    </>
  )
}
