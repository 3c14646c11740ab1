import { describeIncident, describeRelated } from '#shared/describe/incident.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { describeIsolation } from '#shared/review/debrief/isolation.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import type { Incident } from '#shared/sim/model/incident.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as incidentText } from '#text/incident'
import { texts } from '#text/student-debrief'

/** Says what else led up to a harm: the fault, and the nearest related mistake unless it repeats the student's own. */
function IncidentNote({ mission, incident }: { mission: Mission; incident: Incident }) {
  const { fault, harm } = describeIncident(incident, mission)
  const [nearest] = incident.related
  const isRepetition = nearest?.node === incident.node && nearest.mistake.code === incident.mistake?.code
  return (
    <p>
      {fault && (
        <span data-part="fault">
          <b>{texts.notes.fault(fault)}</b> {fault.sentence}{' '}
        </span>
      )}
      {harm && nearest && nearest.atMs <= harm.atMs && !isRepetition && (
        <span>
          <b>{texts.notes.related(nearest)}</b> {describeRelated(nearest, mission)}
        </span>
      )}
    </p>
  )
}

interface ReviewNotesProps {
  mission: Mission
  debrief: Debrief
  review: Review | undefined
}

/** The lines below a review: first what belongs to its incident, and then what else the student could not see. */
export function ReviewNotes({ mission, debrief, review }: ReviewNotesProps) {
  const { incidentOfOthers: other, brokenAssumption } = debrief
  const excused = brokenAssumption && describeIncident(brokenAssumption, mission)
  const asides = [
    describeIsolation(mission, debrief.isolations, review?.fact.atMs),
    other?.violation && texts.otherViolation[other.node === null ? 'unknown' : 'blamed'](other.violation),
  ].filter(Boolean)
  return (
    <div class="debrief-note debrief-notes">
      {review?.incident && <IncidentNote mission={mission} incident={review.incident} />}
      {excused && (
        <p class="debrief-assumption">
          {review?.kind !== 'broken-assumption' && excused.harm?.sentence} <b>{excused.decision?.sentence}</b>
        </p>
      )}
      {asides.length > 0 && (
        <p>
          <b>{incidentText.aside}</b> {asides.join(' ')}
        </p>
      )}
    </div>
  )
}
