import type { MissionModel } from '../sim/model/mission-model.ts'
import type { Complaint } from '../sim/model/clients.ts'
import type { ClockMs } from '../sim/model/types.ts'
import type { VisibleFact } from './visibility.ts'

/**
 * How many clients of one node have been served, have given up, or were refused or redirected. A wrong answer counts as
 * served until its client complains, because the node cannot know that it was wrong. A routine redirect is not
 * counted.
 */
export interface ClientTally {
  readonly served: number
  readonly gaveUp: number
  readonly declined: number
  readonly redirected: number
  /** How many complaints the node has received, and the latest ones, newest first. Absent if none. */
  readonly complaints?: { count: number; recent: readonly ReceivedComplaint[] }
}

interface ReceivedComplaint {
  complaint: Complaint
  atMs: ClockMs
}

export const RECENT_COMPLAINTS_MAX = 20

export const EMPTY_TALLY: ClientTally = { served: 0, gaveUp: 0, declined: 0, redirected: 0 }

/** Returns the tally after a fact. It is the same object unless the fact is about how a request ended. */
export function addToTally({ workload }: MissionModel, tally: ClientTally, fact: VisibleFact): ClientTally {
  if (fact.kind === 'complaint-received') {
    const { count = 0, recent = [] } = tally.complaints ?? {}
    const { complaint, atMs } = fact
    const complaints = { count: count + 1, recent: [{ complaint, atMs }, ...recent].slice(0, RECENT_COMPLAINTS_MAX) }
    return { ...tally, served: tally.served - Number(fact.wasServedHere), complaints }
  }
  if (fact.kind === 'expired') return { ...tally, gaveUp: tally.gaveUp + 1 }
  if (fact.kind === 'redirected')
    return workload.redirectsAreRoutine === true ? tally : { ...tally, redirected: tally.redirected + 1 }
  if (fact.kind !== 'replied') return tally
  const isServed = (workload.outcome?.(fact.reply) ?? 'served') === 'served'
  return isServed ? { ...tally, served: tally.served + 1 } : { ...tally, declined: tally.declined + 1 }
}
