// Selects the moments with which a student's debrief opens: the fault, another leader, their own moves and the harm.
// They surround the decision that the debrief reviews. A caption says what happened, but never what would have been
// right, because the student may try the decision again. Nor does it blame a node, because the class may vote on that.

import { texts as t } from '#text/recap'
import type { NodeDecision } from '../../analysis/decisions/decision.ts'
import { actionsOf } from '../../analysis/decisions/situations.ts'
import {
  actsOnNodes,
  blocksAnyLink,
  findExposure,
  incidentOf,
  isSevereFault,
} from '../../analysis/incidents/involvement.ts'
import { watchLeaders } from '../../chaos/leaders.ts'
import type { RoundTrace, TracedFault } from '../../analysis/round-trace.ts'
import { isServed } from '../../analysis/served.ts'
import { describeFact, messageName } from '../../describe/facts.ts'
import { faultTitle } from '../../describe/faults.ts'
import { invariantName } from '../../describe/invariant-name.ts'
import type { RootCause } from '../../sim/model/results.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { TracedRun } from './diagram.ts'
import { draftHarm } from './steps.ts'
import type { Debrief } from '../debrief/debrief.ts'
import type { Review } from '../debrief/reviews.ts'

/** A recap with fewer moments is filled up with further moves and faults. */
const MOMENTS_WANTED = 4
/** Moments of the same instant are shown in this order. */
const KINDS = ['fault', 'move', 'leader', 'harm'] as const

export interface RecapMoment {
  kind: (typeof KINDS)[number]
  atMs: SimMs
  caption: string
  /** A few words to show at each of `nodes`. */
  label: string
  nodes: readonly NodeId[]
}

const nearestFirst = <T extends { atMs: SimMs }>(items: readonly T[], toMs: SimMs): T[] =>
  items.toSorted((a, b) => Math.abs(a.atMs - toMs) - Math.abs(b.atMs - toMs))

/** Returns the partition that was active at a time, or else the latest active fault of a node. */
function faultAt({ faults, nodes }: RoundTrace, atMs: SimMs): TracedFault | undefined {
  const active = faults.filter(({ start, endMs }) => start.atMs <= atMs && atMs < endMs)
  return active.findLast(fault => blocksAnyLink(fault, nodes)) ?? active.findLast(actsOnNodes)
}

function faultMoment({ mission }: TracedRun, fault: TracedFault): RecapMoment {
  const { start } = fault
  // The stage labels a partition itself.
  const heldSenders = start.type === 'hold' ? start.links.map(([from]) => from) : []
  const nodes = actsOnNodes(fault) ? start.nodes : heldSenders
  return {
    kind: 'fault',
    atMs: start.atMs,
    caption: describeFact(start, mission),
    label: faultTitle(start.type),
    nodes,
  }
}

/** Returns the start of a cause's fault. The stage draws only severe faults, so for others it returns a message. */
function exposureMoment(run: TracedRun, { decision, effect }: RootCause): RecapMoment | undefined {
  const { mission, trace } = run
  const exposure = findExposure(mission, trace, incidentOf(trace.facts, decision, effect))
  if (exposure?.fault && isSevereFault(exposure.fault, trace.nodes)) return faultMoment(run, exposure.fault)
  const disturbance = exposure?.disturbances[0]
  if (disturbance === undefined) return undefined
  const { node: from, to, body } = disturbance.message.sent
  const values = { fate: disturbance.kind, name: messageName(mission, body), from, to }
  const { caption, label } = t.message
  return { kind: 'fault', atMs: disturbance.fact.atMs, caption: caption(values), label: label(values), nodes: [to] }
}

/** Returns the election nearest to a time that gave the student a rival, or else one that a partition hid from them. */
function leaderMoment({ mission, trace }: TracedRun, own: NodeId, nearMs: SimMs): RecapMoment | undefined {
  const watcher = watchLeaders(mission)
  const isSafe = trace.facts.every(({ kind }) => kind !== 'violated')
  const rivals: RecapMoment[] = []
  const hidden: RecapMoment[] = []
  let leaders: readonly NodeId[] = []
  for (const fact of trace.facts) {
    const before = leaders
    watcher.onFact(fact)
    leaders = [...watcher.current()]
    const elected = leaders.find(id => !before.includes(id))
    const node = elected === own ? leaders.find(id => id !== own) : elected
    if (node === undefined) continue
    const moment = { kind: 'leader', atMs: fact.atMs, nodes: [node] } as const
    if (leaders.includes(own))
      rivals.push({ ...moment, caption: t.rival.caption({ node, isSafe }), label: t.rival.label })
    else if (faultAt(trace, fact.atMs)?.start.links.some(([from, to]) => from === node && to === own))
      hidden.push({ ...moment, caption: t.leader.caption({ node }), label: t.leader.label })
  }
  return nearestFirst(rivals, nearMs)[0] ?? nearestFirst(hidden, nearMs)[0]
}

/** Returns when messages stopped getting through before an election, for a split that no partition made. */
function silenceMoment({ messages }: RoundTrace, own: NodeId, election: RecapMoment): RecapMoment | undefined {
  const [other = own] = election.nodes
  function silenceOf(from: NodeId, to: NodeId): RecapMoment[] {
    const onLink = messages.filter(({ sent }) => sent.node === from && sent.to === to && sent.atMs < election.atMs)
    const lastArrived = onLink.findLastIndex(({ endings }) =>
      endings.some(({ kind, atMs }) => kind === 'delivered' && atMs <= election.atMs),
    )
    const first = onLink[lastArrived + 1]?.disturbances[0]
    if (first === undefined) return []
    const { caption, label } = t.silence
    return [
      { kind: 'fault', atMs: first.fact.atMs, caption: caption({ from, to }), label: label({ from }), nodes: [to] },
    ]
  }
  return nearestFirst([...silenceOf(own, other), ...silenceOf(other, own)], 0)[0]
}

function moveMoment(node: NodeId, { atMs, label }: Review | NodeDecision, isAnswered = true): RecapMoment {
  const unnamed = isAnswered ? t.move : t.noMove
  return { kind: 'move', atMs, nodes: [node], ...(label === '' ? unnamed : { caption: t.choice({ label }), label }) }
}

/** An invariant's own sentence often implies the right move, so the caption only names the invariant. */
function violationMoment(run: TracedRun, { decision, effect }: RootCause, isOwn: boolean): RecapMoment {
  const { mission, trace } = run
  const incident = incidentOf(trace.facts, decision, effect)
  const { atMs, mark, harmed } = draftHarm(run, incident, effect)
  const violation = t.violation({ name: invariantName(mission, effect.invariant), isOwn })
  const moment = { kind: 'harm', atMs, nodes: mark === undefined ? [] : [mark.node] } as const
  if (!harmed?.end) return { ...moment, caption: violation, label: t.violationLabel }
  const { end } = harmed
  const label =
    end.kind === 'replied'
      ? t.client.reply({ client: end.client + 1, reply: mission.story.labels(incident).reply(end.reply) })
      : t.client.unserved({ client: end.client + 1 })
  return { ...moment, caption: `${label}. ${violation}`, label }
}

/** Returns the moment at which the client of a decision was refused or gave up, if it was. */
function unservedMoment({ mission, trace }: TracedRun, { request }: Review): RecapMoment | undefined {
  const { end, node } = trace.requests.get(request ?? '') ?? {}
  if (!end || node === undefined || (end.kind === 'replied' && isServed(mission, end))) return undefined
  const label = t.client.unserved({ client: end.client + 1 })
  return { kind: 'harm', atMs: end.atMs, caption: `${label}.`, label, nodes: [node] }
}

/** Returns up to five moments in time order, or none if the round had no fault, move or violation. */
export function selectRecapMoments(run: TracedRun, debrief: Debrief): RecapMoment[] {
  const { trace } = run
  const { node, causes, decisions } = debrief
  const [review] = debrief.reviews
  const reviewedCause = causes.find(({ effect }) => effect.n === review?.decision.violation?.n)
  // After a harmless mistake, another node's violation would look like its consequence.
  const cause = reviewedCause ?? (review?.decision.mistake ? undefined : (debrief.causeByOthers ?? causes[0]))
  const isOwn = cause !== undefined && 'node' in cause.decision && cause.decision.node === node
  const focusMs = review?.atMs ?? cause?.atMs ?? 0
  const faultMomentAt = (atMs: SimMs): RecapMoment | undefined => {
    const fault = faultAt(trace, atMs)
    return fault && faultMoment(run, fault)
  }
  const leader = leaderMoment(run, node, focusMs)
  const essential = [
    (cause && exposureMoment(run, cause)) ?? faultMomentAt(focusMs),
    leader && (faultMomentAt(leader.atMs) ?? silenceMoment(trace, node, leader)),
    leader,
    review && review.rank !== 'broken-assumption'
      ? moveMoment(node, review, review.decision.action !== 'nothing')
      : undefined,
    cause ? violationMoment(run, cause, isOwn) : review && unservedMoment(run, review),
  ]
  // A move that the card of a mistake offered too could be its right answer.
  const offered = actionsOf((review?.decision.mistake && review.decision.situation?.options) ?? [])
  const otherMoves = decisions
    .filter(({ kind, choice }) => kind === 'move' && !offered.some(action => action.kind === choice))
    .map(decision => moveMoment(node, decision))
  const otherFaults = trace.faults
    .filter(fault => isSevereFault(fault, trace.nodes))
    .map(fault => faultMoment(run, fault))
  const byCaption = new Map(essential.flatMap(moment => (moment ? [[moment.caption, moment] as const] : [])))
  for (const moment of nearestFirst([...otherMoves, ...otherFaults], focusMs))
    if (byCaption.size < MOMENTS_WANTED && !byCaption.has(moment.caption)) byCaption.set(moment.caption, moment)
  return [...byCaption.values()].toSorted((a, b) => a.atMs - b.atMs || KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))
}
