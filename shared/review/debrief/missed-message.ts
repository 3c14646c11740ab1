// Finds the lost or late message that explains a mistake. A fault that was merely active at the time explains nothing.

import { findObstacle } from '../../analysis/incidents/exposure.ts'
import { contextAt, contextOf, involvementOf } from '../../analysis/incidents/involvement.ts'
import type { RoundTrace, TracedMessage } from '../../analysis/round-trace.ts'
import type { FactOf } from '../../sim/model/facts.ts'
import type { Exposure } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { DecisionMoment } from '../moments/moments.ts'

/** What a fault did to a message that did not arrive in time. */
export type MissedMessage = Extract<Exposure, { message: FactOf<'sent'> }>

const isMissed = (exposure: Exposure | null): exposure is MissedMessage =>
  exposure?.effect === 'lost' || exposure?.effect === 'delayed'

/**
 * Returns the message by which a fault exposed a mistake. If no fault did, as when the mistake was harmless, it is a
 * blocked request to a peer whose answer the node still needed, or that answer. Null if there is neither.
 */
export function findMissedMessage(
  mission: Mission,
  trace: RoundTrace,
  { source, fact, screen, incident }: DecisionMoment,
): MissedMessage | null {
  if (source.mistake === null) return null
  if (incident?.fault) return isMissed(incident.fault) ? incident.fault : null
  // What a node waits for explains neither an unanswered card, nor its response to a message that did arrive.
  if (source.kind === 'late' || screen.situation?.event?.on === 'message') return null
  const { nodes = [], count = 0 } = mission.play.idleStatus(screen.self, screen.situation).awaits ?? {}
  if (count <= 0) return null
  const { node, request } = source
  function isAwaited({ sent, exchange }: TracedMessage): boolean {
    const isOfCard = request === undefined ? trace.exchangeOf(sent)[0]?.sent.node === node : exchange === request
    return isOfCard && (sent.node === node ? nodes.includes(sent.to) : sent.to === node && nodes.includes(sent.node))
  }
  const context = incident === null ? contextAt(mission, trace, fact) : contextOf(trace.facts, incident)
  return (
    involvementOf(mission, trace, context)
      .messages.filter(isAwaited)
      .map(message => findObstacle({ trace, harm: fact }, message, fact))
      .find(isMissed) ?? null
  )
}
