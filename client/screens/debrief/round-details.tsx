import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { describeIncident } from '#shared/describe/incident.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Incident } from '#shared/sim/model/incident.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Counterfactual } from '../../components/class/counterfactual.tsx'
import { IncidentSummary } from '../../components/incident.tsx'
import { texts } from '#text/student-debrief'
import { FinalMetricsTable } from './decision-review.tsx'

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
      <FinalMetricsTable mission={mission} debrief={debrief} />
      <Counterfactual mission={mission} recordings={recordings} />
    </>
  )
}
