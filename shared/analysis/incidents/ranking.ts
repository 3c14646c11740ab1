// The one order in which every screen lists incidents: the most instructive first.

import { harmOf, isAnsweredLate } from '../../sim/model/incident.ts'
import type { IncidentOutline } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { DELAY } from '../../sim/model/mistake.ts'

/** Returns whether an incident's mistake is one that the mission exists to teach. */
export const isCentral = ({ scoring }: Mission, { mistake }: Pick<IncidentOutline, 'mistake'>): boolean =>
  mistake !== null && scoring.centralMistakes.includes(mistake.code)

/** Returns whether the mission gives an incident's mistake a headline, as it does every unsafe or central one. */
export function hasHeadline({ view }: Mission, incident: IncidentOutline): boolean {
  const { node, mistake } = incident
  if (node === null || mistake === null || isAnsweredLate(incident)) return false
  return view.describeMistake(node, mistake).headline !== undefined
}

/**
 * Returns whether an incident did harm that a class should hear of. Mere slowness does not count, unless the mission
 * gives the mistake a headline.
 */
export function isNotable(mission: Mission, incident: IncidentOutline): boolean {
  const { violation } = incident
  if (violation !== null && violation.severity !== 'liveness') return true
  return harmOf(incident) !== null && hasHeadline(mission, incident)
}

/** Returns whether an incident is notable or violated anything, including liveness. */
export const isHarmful = (mission: Mission, incident: IncidentOutline): boolean =>
  incident.violation !== null || isNotable(mission, incident)

/** Returns the incident whose harm began last. A mere delay counts only if no incident is notable. */
export function findNewest<I extends IncidentOutline>(mission: Mission, incidents: readonly I[]): I | undefined {
  const notable = incidents.filter(incident => isNotable(mission, incident))
  const beganAt = ({ violation, complaint }: I): number => Math.min(violation?.n ?? Infinity, complaint?.n ?? Infinity)
  return (notable.length > 0 ? notable : incidents).toSorted((a, b) => beganAt(a) - beganAt(b)).at(-1)
}

/** Returns a rank in which each criterion that holds outweighs all later ones together. */
export const rankByCriteria = (criteria: readonly boolean[]): number =>
  criteria.reduce((rank, holds) => 2 * rank + Number(holds), 0)

/**
 * Sorts incidents, of one cluster or of several: clean ones first, then by harm, central mistake, complaint and
 * severity. The shortest wins a tie, and then the earliest. Outlines count as not clean.
 */
export function rankIncidents<I extends IncidentOutline & { isClean?: boolean }>(
  mission: Mission,
  incidents: readonly I[],
): I[] {
  const rankOf = (incident: I): number =>
    rankByCriteria([
      incident.isClean === true,
      isNotable(mission, incident),
      incident.mistake !== null && incident.mistake.code !== DELAY.code && !isAnsweredLate(incident),
      isCentral(mission, incident),
      incident.complaint !== null,
      incident.violation?.severity === 'severe',
      incident.mistake?.severity === 'unsafe',
      incident.violation !== null,
    ])
  return incidents
    .map(incident => ({ incident, rank: rankOf(incident), spanMs: incident.spanMs, atMs: incident.decision.atMs }))
    .toSorted((a, b) => b.rank - a.rank || a.spanMs - b.spanMs || a.atMs - b.atMs)
    .map(({ incident }) => incident)
}
