// The class's debrief of a violation in `heartbeat`: what every node believes about one peer, or where one job runs.

import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseCell, CauseExplanation, TracedCause } from '../../../sim/model/view/cause.ts'
import type { GlobalNodeState } from '../../../sim/model/view/screen.ts'
import { culpritAt, factAfter, otherNodeOf, replyToDecision } from '../../kit/cause-facts.ts'
import { runningAt } from '../jobs.ts'
import { silenceMs, suspects, timeoutTimer } from '../protocol.ts'
import type { HeartbeatTypes } from '../state.ts'
import type { PlayText } from './en.ts'
import { wholeSeconds } from './cards.ts'

type Cause = TracedCause<HeartbeatTypes>
type Explanation = CauseExplanation<HeartbeatTypes>
type NodeState = GlobalNodeState<HeartbeatTypes>
type Text = PlayText['cause']

const EMPTY: CauseCell = { label: '' }

/** Returns the parts of an explanation that show the culprit's belief about a peer, and others' as muted. */
function beliefsAbout(cause: Cause, peer: NodeId, t: Text): Pick<Explanation, 'otherNode' | 'columns' | 'rowsOf'> {
  function cellsOf({ self, state }: NodeState): CauseCell[] {
    if (state === 'crashed') return [EMPTY]
    if (self.id === peer) return [{ label: t.up, fill: 'muted' }]
    const belief: CauseCell = suspects(self, peer) ? { label: t.suspected, fill: 'solid' } : { label: t.trusted }
    const cells = [{ label: `${wholeSeconds(silenceMs(self, peer))} s` }, belief]
    return self.id === cause.node ? cells : cells.map(({ label }) => ({ label, fill: 'muted' }))
  }
  return {
    otherNode: peer,
    columns: t.columns(peer),
    rowsOf: ({ nodes }) => nodes.map(node => ({ node: node.self.id, cells: cellsOf(node) })),
  }
}

const suspicionOf = (node: NodeId, peer: NodeId, t: Text) => ({
  node,
  sources: [node],
  heading: t.suspects,
  value: peer,
})

function explainEarlySuspicion(cause: Cause, peer: NodeId, t: Text): Explanation | null {
  const { node, decision, violation, witness, facts } = cause
  const heard = witness.find(fact => fact.kind === 'delivered')
  const sent = facts.find(fact => fact.kind === 'sent' && fact.message === heard?.message)
  if (sent === undefined || !violation.because.includes(decision.n)) return null
  const isCrash = (fact: Fact<HeartbeatTypes>): boolean => fact.kind === 'crashed' && [node, peer].includes(fact.node)
  const isHeartbeat = (fact: Fact<HeartbeatTypes>): boolean =>
    fact.kind === 'delivered' && fact.node === node && fact.from === peer && fact.body.kind === 'heartbeat'
  const next = facts.slice(sent.n).find(fact => isCrash(fact) || (fact.n > decision.n && isHeartbeat(fact)))
  const self = culpritAt(cause)
  const text = t.earlySuspicion({
    node,
    peer,
    silenceS: wholeSeconds(silenceMs(self, peer)),
    limitS: wholeSeconds(Number(violation.values['silenceMinMs'])),
    jobCount: runningAt(self, peer).length,
  })
  return {
    ...text,
    ...beliefsAbout(cause, peer, t),
    fault: { ...text.fault, fact: sent, notes: { [peer]: t.heartbeatTo(node) } },
    decision: {
      ...text.decision,
      fact: decision,
      outcome: suspicionOf(node, peer, t),
      evidence: { nodes: [node], text: text.evidence, isCorrect: false },
    },
    effect:
      next?.kind === 'delivered'
        ? { ...text.refuted, fact: next, notes: { [node]: t.heartbeatFrom(peer) } }
        : { ...text.effect, fact: factAfter(cause, decision) },
  }
}

function explainMissedCrash(cause: Cause, peer: NodeId, t: Text): Explanation | null {
  const { node, violation, witness, facts } = cause
  const crash = witness.find(fact => fact.kind === 'crashed')
  const timeout = facts
    .slice(crash?.n, violation.n)
    .findLast(fact => fact.kind === 'timer' && fact.node === node && fact.name === timeoutTimer(peer))
  if (crash === undefined || timeout === undefined) return null
  const fault = facts.find(({ kind, n }) => kind === 'fault-started' && crash.because.includes(n))
  const text = t.missedCrash(node, peer, wholeSeconds(Number(violation.values['withinMs'])))
  return {
    ...text,
    ...beliefsAbout(cause, peer, t),
    fault: { ...text.fault, fact: fault ?? factAfter(cause, crash) },
    decision: { ...text.decision, fact: timeout, notes: { [node]: t.timeoutExpires } },
    effect: { ...text.effect, fact: violation, evidence: { nodes: [node], text: text.evidence, isCorrect: false } },
  }
}

function explainLastingSuspicion(cause: Cause, peer: NodeId, t: Text): Explanation | null {
  const { node, violation, witness } = cause
  const [suspicion, heartbeat] = witness
  if (suspicion === undefined || heartbeat === undefined) return null
  const text = t.lastingSuspicion(node, peer, wholeSeconds(Number(violation.values['withinMs'])))
  return {
    ...text,
    ...beliefsAbout(cause, peer, t),
    fault: { ...text.fault, fact: suspicion, outcome: suspicionOf(node, peer, t) },
    decision: { ...text.decision, fact: heartbeat, notes: { [node]: t.heartbeatFrom(peer) } },
    effect: { ...text.effect, fact: violation, evidence: { nodes: [node], text: text.evidence, isCorrect: false } },
  }
}

function jobCellOf({ self, state }: NodeState, job: number, t: Text): CauseCell {
  if (state === 'crashed') return EMPTY
  const { memory, timings, clockMs } = self
  const work = memory.work.find(other => other.job === job)
  if (work !== undefined) {
    const elapsedMs = Math.min(timings.jobMs, timings.jobMs - (work.doneAtMs - clockMs))
    return { label: t.runsJob, note: t.progress(wholeSeconds(elapsedMs), wholeSeconds(timings.jobMs)), fill: 'solid' }
  }
  if (!self.requests.some(({ operation }) => operation.job === job)) return EMPTY
  const assignment = memory.assignments.find(other => other.job === job)
  return assignment === undefined ? { label: t.hasRequest } : { label: t.sentTo(assignment.worker), note: t.noResult }
}

function explainEarlyReply(cause: Cause, t: Text): Explanation | null {
  const { node, decision, witness, facts } = cause
  const [request] = witness
  const reply = replyToDecision(cause)
  if (request === undefined || reply === undefined || !witness.includes(reply)) return null
  const { job } = reply.reply
  const result = facts.find(fact => fact.kind === 'sent' && fact.body.kind === 'result' && fact.body.job === job)
  const finish = facts
    .slice(0, result?.n ?? 0)
    .findLast((fact): fact is FactOf<'acted', HeartbeatTypes> => fact.kind === 'acted' && fact.node === result?.node)
  const text = t.earlyReply(node, reply.client + 1)
  const outcome = { node, sources: [node], heading: t.client(reply.client + 1), value: t.done, isWrong: true }
  return {
    ...text,
    otherNode: otherNodeOf(culpritAt(cause), finish?.node),
    columns: [t.job(job)],
    rowsOf: ({ nodes }) => nodes.map(state => ({ node: state.self.id, cells: [jobCellOf(state, job, t)] })),
    fault: { ...text.fault, fact: request },
    decision: {
      ...text.decision,
      fact: decision,
      outcome,
      evidence: { nodes: [node], text: text.evidence, isCorrect: false },
    },
    effect:
      finish === undefined
        ? { ...text.effect, fact: reply }
        : {
            ...t.finishes(finish.node, wholeSeconds(finish.atMs - reply.atMs)),
            fact: finish,
            notes: { [finish.node]: [t.sendsResult] },
          },
  }
}

export function explainCause(cause: Cause, { cause: t }: PlayText): Explanation | null {
  const { invariant, values } = cause.violation
  const peer = values['peer']
  if (values['node'] !== cause.node) return null
  if (typeof peer !== 'string') return explainEarlyReply(cause, t)
  if (invariant === 'suspicion-earned') return explainEarlySuspicion(cause, peer, t)
  return invariant === 'strong-completeness'
    ? explainMissedCrash(cause, peer, t)
    : explainLastingSuspicion(cause, peer, t)
}
