// Describes facts as sentences, for views that may show the whole cluster: the replay, the instructor view and the
// command line.

import { texts as t } from '#text/facts'
import { unreachable } from '../sim/model/assert.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { FaultParams } from '../sim/model/fault.ts'
import type { Mission } from '../sim/model/mission.ts'
import { describeFault, describeFaultRefusal, faultTitle } from './faults.ts'
import { isCardNote, isWait } from '../sim/model/wait.ts'
import { describeRefusal } from './refusals.ts'
import { formatParameters } from './parameters.ts'

/** Returns the name that a message has on all screens. */
export function messageName(mission: Mission | null, body: FactOf<'sent'>['body']): string {
  const spec = mission?.protocol.messages[body.kind]
  if (spec === undefined) return body.kind
  return spec.isHollow?.(body) ? (spec.hollowLabel ?? spec.label) : spec.label
}

/** People count clients from 1. */
const clientNumber = ({ client }: { client: number }): number => client + 1

/** Explains a violation, using the values recorded in the fact. */
export const describeViolation = (fact: Pick<FactOf<'violated'>, 'invariant' | 'values'>, mission: Mission): string =>
  mission.scoring.invariants[fact.invariant]?.sentence(fact.values) ?? t.broke(fact)

/**
 * Describes a client request. If `because` is not empty, the request arrived earlier, while the node was paused or
 * busy, and is only being handled now.
 */
function describeRequested(fact: FactOf<'requested'>, mission: Mission): string {
  const values = { node: fact.node, client: clientNumber(fact), what: mission.view.describeOperation(fact.operation) }
  if (fact.because.length > 0) return t.takesUp(values)
  return fact.hop === 0 ? t.requests(values) : t.requestsAfterRedirect(values)
}

function describeClockChange({ node, byMs, driftPpm }: FactOf<'clock-changed'>): string {
  if (byMs !== 0) return t.jumps({ node, isBack: byMs < 0, ms: Math.abs(byMs) })
  if (driftPpm === 0) return t.drifts.none({ node })
  return t.drifts[driftPpm < 0 ? 'slow' : 'fast']({ node, msPerSecond: Math.abs(driftPpm) / 1_000 })
}

/** Describes a fact without the mission's own text. A message then has its name, but not its contents. */
export function describeGeneric(fact: Fact, mission: Mission): string {
  switch (fact.kind) {
    case 'asked':
      return t.waits({
        client: clientNumber(fact),
        node: fact.to,
        what: mission.view.describeOperation(fact.operation),
      })
    case 'requested':
      return describeRequested(fact, mission)
    case 'unreachable':
      return t.unreachable({ client: clientNumber(fact), node: fact.to })
    case 'sent':
      return t.sends({ node: fact.node, what: messageName(mission, fact.body), to: fact.to })
    case 'delivered':
      return t.reaches({ what: messageName(mission, fact.body), from: fact.from, node: fact.node })
    case 'lost':
      return t.lost[fact.reason](fact)
    case 'acted':
      return t.decides({ node: fact.node, what: fact.action.kind.replaceAll('-', ' ') })
    case 'chosen':
      return t.chosen({ node: fact.node, by: fact.by, values: formatParameters(fact.values, mission) })
    case 'refused':
      return t.refused({ node: fact.node, reason: describeRefusal(fact.reason, mission) })
    case 'stored':
      return t.stored(fact)
    case 'timer':
      return t.timer({ node: fact.node, name: fact.name.replaceAll('-', ' ') })
    case 'replied':
      return t.answers({
        node: fact.node,
        client: clientNumber(fact),
        ms: fact.tookMs,
        what: mission.view.describeReply(fact.reply),
      })
    case 'redirected':
      return t.redirects({ node: fact.node, client: clientNumber(fact), to: fact.to })
    case 'expired':
      return t.givesUp({ client: clientNumber(fact), node: fact.node })
    case 'complained':
      return t.complains({ client: clientNumber(fact), complaint: mission.view.describeComplaint(fact.complaint) })
    case 'complaint-received':
      return t.receivesComplaint({ node: fact.node, complaint: mission.view.describeComplaint(fact.complaint) })
    case 'held':
      return t.held[fact.why](fact)
    case 'caught':
      return t.caught[fact.how](fact)
    case 'released':
      return t.goesOn(fact)
    case 'clock-changed':
      return describeClockChange(fact)
    case 'crashed':
      return t.crashes(fact)
    case 'restarted':
      return t.back(fact)
    case 'paused':
      return t.pauses(fact)
    case 'resumed':
      return t.resumes({ node: fact.node, ms: fact.pausedMs, count: fact.heldCount })
    case 'fault-started':
      return describeFault(fact.type, fact.params as FaultParams)
    case 'fault-toggled':
      return t.faultTurns({ title: faultTitle(fact.type), isOn: fact.phase % 2 === 0 })
    case 'fault-extended':
      return fact.endsAtMs === null
        ? t.faultHeld({ title: faultTitle(fact.type) })
        : t.faultExtended({ title: faultTitle(fact.type), endsAtMs: fact.endsAtMs })
    case 'fault-ended':
      return t.faultEnds({ title: faultTitle(fact.type).toLowerCase(), healed: fact.healed })
    case 'fault-refused':
      return t.faultRefused({ reason: describeFaultRefusal(fact.reason) })
    case 'seat-changed':
      return t.plays[fact.playedBy](fact)
    case 'level-changed':
      return t.level(fact)
    case 'secret-roles':
      return t.secretRoles({
        period: fact.period,
        roles: Object.entries(fact.roles)
          .map(entry => entry.join(' '))
          .join(', '),
      })
    case 'violated':
      return describeViolation(fact, mission)
    case 'ended':
      return t.ends
    default:
      return unreachable(fact)
  }
}

/** Describes a fact with the mission's own text if it has any, otherwise with the generic text. */
export function describeFact(fact: Fact, mission: Mission, violation?: FactOf<'violated'>): string {
  if (fact.kind === 'acted' && isCardNote(fact.action))
    return isWait(fact.action) ? t.decidesToWait(fact) : t.isWarned(fact)
  const sentence = mission.view.describeFact(fact, violation) ?? describeGeneric(fact, mission)
  return fact.kind === 'delivered' && fact.copy > 0 ? `${sentence} ${t.secondCopy}` : sentence
}
