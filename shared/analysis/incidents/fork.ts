// Forks a round at an incident. The test of its blame and the what-if of its story run the same fork.

import type { ForkChange, ForkOrigin, ForkPlan } from '../../recording/fork/run.ts'
import { inputsOf } from '../../recording/format.ts'
import type { Recording, RecordingHeader } from '../../recording/format.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { subjectsOverlap } from '../../sim/model/incident.ts'
import type { Harm, IncidentOutline } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { adversariesAt } from '../../sim/model/secret-roles.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { RoundTrace, TracedMessage } from '../round-trace.ts'
import { subjectOf } from './involvement.ts'

/** An incident in its round. */
export interface ForkedIncident {
  mission: Mission
  recording: Recording
  trace: RoundTrace
  incident: Pick<IncidentOutline, 'decision' | 'subject' | 'violation'>
}

const SEQUEL_MS_MIN = 30_000

/** Returns how long a fork is followed after the real harm. Later violations have other causes. */
export const sequelMsOf = ({ workload }: Mission): number => Math.max(SEQUEL_MS_MIN, workload.deadlineMs)

/**
 * Hands every seat but that of `kept` to a correct bot. A traitor repeats its lies, because a bot would tell others.
 */
export function correctSeats({ mission, trace, incident }: ForkedIncident, kept?: NodeId): ForkChange[] {
  const traitors = adversariesAt(mission, trace.facts, incident.decision)
  return trace.nodes.flatMap((node, seat): ForkChange[] => {
    if (traitors.includes(node)) return [{ kind: 'repeat', seat }]
    return node === kept ? [] : [{ kind: 'correct', seat }]
  })
}

/**
 * Returns the fork in which everybody follows the rules, from the last time at which the decision of `node` can be
 * undone. A paused or slow node acts some time after the press.
 */
export function correctionOf(forked: ForkedIncident, node: NodeId): ForkPlan {
  const { decision } = forked.incident
  const seat = forked.trace.nodes.indexOf(node)
  const kind = decision.kind === 'acted' && decision.rule === null ? decision.action.kind : null
  const press = inputsOf(forked.recording).findLast(
    input => input.kind === 'act' && input.seat === seat && input.action.kind === kind && input.atMs <= decision.atMs,
  )
  return { atMs: press?.atMs ?? Math.max(0, decision.atMs - 1), changes: correctSeats(forked) }
}

/**
 * Returns the mission with an adversary that drops the incident's messages again. The real one reacts to mistakes, so a
 * corrected node would otherwise meet a better network as well. A harm without a violation is a matter of time, so its
 * messages also arrive when they really did.
 */
function withSameNetwork({ mission, incident }: ForkedIncident, messages: readonly TracedMessage[]): Mission {
  const isTimed = incident.violation === null
  const fates = new Map<string, { atMs: SimMs; verdict: 'drop' | 'deliver' }>()
  for (const { sent, endings, disturbances } of messages) {
    const keyOf = ({ atMs }: Fact): string => JSON.stringify([sent.node, sent.to, sent.body, atMs])
    const holds = disturbances.flatMap(({ fact }) => (fact.kind === 'held' && fact.why === 'adversary' ? fact : []))
    if (isTimed) for (const hold of holds) fates.set(keyOf(hold), { atMs: Infinity, verdict: 'deliver' })
    for (const ending of endings) {
      if (ending.kind === 'lost' ? ending.reason !== 'adversary' : !isTimed) continue
      const hold = holds.find(({ copy }) => copy === ending.copy)
      fates.set(keyOf(hold ?? ending), { atMs: ending.atMs, verdict: ending.kind === 'lost' ? 'drop' : 'deliver' })
    }
  }
  if (fates.size === 0) return mission
  const adversary: Mission['faults']['adversary'] = message => {
    const { from, to, body, nowMs, heldMs } = message
    const fate = fates.get(JSON.stringify([from, to, body, nowMs - heldMs]))
    if (fate === undefined) return mission.faults.adversary(message)
    return nowMs < fate.atMs ? 'hold' : fate.verdict
  }
  return { ...mission, faults: { ...mission.faults, adversary } }
}

/** Returns a fork's header. A bot acts at time 0 before any input, so a fork there must remove its misconception. */
function headerOf({ header }: Recording, { atMs, changes }: ForkPlan): RecordingHeader {
  const isReplaced = (seat: string): boolean =>
    atMs === 0 && changes.some(change => change.kind === 'correct' && change.seat === Number(seat))
  const beliefs = Object.fromEntries(Object.entries(header.settings.beliefs).filter(([seat]) => !isReplaced(seat)))
  return { ...header, settings: { ...header.settings, beliefs } }
}

/** Returns the origin of a fork that ends at `untilMs`, and in which the incident's `messages` meet the same fate. */
export const originOf = (
  forked: ForkedIncident,
  messages: readonly TracedMessage[],
  plan: ForkPlan,
  untilMs: SimMs,
): ForkOrigin & { mission: Mission } => ({
  mission: withSameNetwork(forked, messages),
  header: headerOf(forked.recording, plan),
  inputs: inputsOf(forked.recording).filter(({ atMs }) => atMs <= untilMs),
  endMs: untilMs,
  facts: forked.trace.facts,
})

/**
 * Returns whether a fact of a fork is a real harm over again: a violation of its invariant on the incident's subject
 * or, for liveness, by its node, or a complaint about its request. `getFork` is called only if a subject must be found.
 */
export function repeatsHarm(
  { mission, incident }: ForkedIncident,
  harm: Harm,
  fact: Fact,
  getFork: () => RoundTrace,
): boolean {
  // Avoiding a violation may have a cost, such as a partial reply in place of none.
  if (harm.kind === 'complained')
    return (
      fact.kind === 'complained' &&
      fact.request === harm.request &&
      (incident.violation === null || fact.complaint.code === harm.complaint.code)
    )
  if (fact.kind !== 'violated' || fact.invariant !== harm.invariant) return false
  if (fact.severity === 'liveness' && fact.values['node'] !== harm.values['node']) return false
  if (incident.subject === null) return true
  const named = mission.scoring.subjectOf?.({ fact, mistake: null, operation: undefined, message: undefined })
  return subjectsOverlap(incident.subject, named ?? subjectOf(mission, getFork(), fact))
}
