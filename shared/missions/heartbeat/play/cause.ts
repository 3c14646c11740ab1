// The class's debrief of a violation in `heartbeat`: what every node believes about one peer, or where one job runs.

import type { PlayText } from '#text/missions/heartbeat'
import { linesOf } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseCell, TracedCause } from '../../../sim/model/view/cause.ts'
import type { GlobalNodeState } from '../../../sim/model/view/screen.ts'
import { culpritAt, factAfter, otherNodeOf, replyToDecision } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { isHeartbeatArrival } from '../blame.ts'
import { silenceMs, suspects, timeoutTimer } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import type { HeartbeatTypes } from '../state.ts'
import { wholeSeconds } from './cards.ts'

type Cause = TracedCause<HeartbeatTypes, Mistake>
type Explanation = CausePictures<HeartbeatTypes>
type NodeState = GlobalNodeState<HeartbeatTypes>
type Text = PlayText['cause']

const EMPTY: CauseCell = { label: '' }

/** Returns the parts of an explanation that show the culprit's belief about a peer, and others' as muted. */
function beliefsAbout(cause: Cause, peer: NodeId, t: Text): Pick<Explanation, 'otherNode' | 'columns' | 'rowsOf'> {
  function cellsOf({ self, state }: NodeState): CauseCell[] {
    if (state === 'crashed') return [EMPTY]
    if (self.id === peer) return [{ label: t.up, fill: 'muted' }]
    const belief: CauseCell = suspects(self, peer) ? { label: t.suspected, fill: 'solid' } : { label: t.trusted }
    const cells = [{ label: t.duration({ seconds: wholeSeconds(silenceMs(self, peer)) }) }, belief]
    return self.id === cause.node ? cells : cells.map(({ label }) => ({ label, fill: 'muted' }))
  }
  return {
    otherNode: peer,
    columns: [t.columns.silence({ peer }), t.columns.belief({ peer })],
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
  const suspicion = witness.findLast(fact => fact.kind === 'acted')
  if (sent === undefined || suspicion === undefined) return null
  const isCrash = (fact: Fact<HeartbeatTypes>): boolean => fact.kind === 'crashed' && [node, peer].includes(fact.node)
  const next = facts
    .slice(sent.n)
    .find(fact => isCrash(fact) || (fact.n > suspicion.n && isHeartbeatArrival(fact, { node, peer })))
  const text = t.earlySuspicion
  const common = {
    symptom: text.symptom,
    invariant: text.invariant,
    legend: text.legend({ limitS: wholeSeconds(Number(violation.values['silenceMinMs'])) }),
    ...beliefsAbout(cause, peer, t),
    fault: { title: text.fault({ peer }), fact: sent, notes: { [peer]: linesOf(t.heartbeatTo({ node })) } },
  }
  const outcome = suspicionOf(node, peer, t)
  const evidence = { nodes: [node] }
  if (cause.mistake.code === 'shortTimeout') {
    // If the peer has really crashed, the pictures would speak for the short timeout.
    if (next?.kind !== 'delivered') return null
    const value = t.duration({ seconds: wholeSeconds(cause.mistake.values.timeoutMs) })
    return {
      ...common,
      decision: { fact: decision, outcome: { ...outcome, heading: text.timeout, value }, evidence },
      effect: { title: text.effect, fact: factAfter(cause, suspicion), outcome },
    }
  }
  return {
    ...common,
    decision: { fact: decision, outcome, evidence },
    effect:
      next?.kind === 'delivered'
        ? { title: text.refuted, fact: next, notes: { [node]: linesOf(t.heartbeatFrom({ peer })) } }
        : { title: text.effect, fact: factAfter(cause, decision) },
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
  const text = t.missedCrash
  const values = { node, peer, limitS: wholeSeconds(Number(violation.values['withinMs'])) }
  return {
    symptom: text.symptom,
    invariant: text.invariant(values),
    legend: text.legend,
    ...beliefsAbout(cause, peer, t),
    fault: { title: text.fault(values), fact: fault ?? factAfter(cause, crash) },
    decision: { fact: timeout, notes: { [node]: linesOf(t.timeoutExpires) } },
    effect: {
      title: text.effect,
      fact: violation,
      evidence: { nodes: [node], text: text.evidence(values), isCorrect: false },
    },
  }
}

function explainLastingSuspicion(cause: Cause, peer: NodeId, t: Text): Explanation | null {
  const { node, violation, witness } = cause
  const [suspicion, heartbeat] = witness
  if (suspicion === undefined || heartbeat === undefined) return null
  const text = t.lastingSuspicion
  const values = { node, peer, limitS: wholeSeconds(Number(violation.values['withinMs'])) }
  return {
    symptom: text.symptom,
    invariant: text.invariant(values),
    legend: text.legend(values),
    ...beliefsAbout(cause, peer, t),
    fault: { title: text.fault(values), fact: suspicion, outcome: suspicionOf(node, peer, t) },
    decision: { fact: heartbeat, notes: { [node]: linesOf(t.heartbeatFrom({ peer })) } },
    effect: {
      title: text.effect,
      fact: violation,
      evidence: { nodes: [node], text: text.evidence, isCorrect: false },
    },
  }
}

function jobCellOf({ self, state }: NodeState, job: number, t: Text): CauseCell {
  if (state === 'crashed') return EMPTY
  const { memory, timings, clockMs } = self
  const work = memory.work.find(other => other.job === job)
  if (work !== undefined) {
    const elapsedMs = Math.min(timings.jobMs, timings.jobMs - (work.doneAtMs - clockMs))
    return {
      label: t.runsJob,
      note: t.progress({ seconds: wholeSeconds(elapsedMs), total: wholeSeconds(timings.jobMs) }),
      fill: 'solid',
    }
  }
  if (!self.requests.some(({ operation }) => operation.job === job)) return EMPTY
  const assignment = memory.assignments.find(other => other.job === job)
  return assignment === undefined
    ? { label: t.hasRequest }
    : { label: t.sentTo({ worker: assignment.worker }), note: t.noResult }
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
  const text = t.earlyReply
  const outcome = {
    node,
    sources: [node],
    heading: t.client({ number: reply.client + 1 }),
    value: t.done,
    isWrong: true,
  }
  return {
    symptom: text.symptom,
    invariant: text.invariant,
    otherNode: otherNodeOf(culpritAt(cause), finish?.node),
    columns: [t.job({ job })],
    rowsOf: ({ nodes }) => nodes.map(state => ({ node: state.self.id, cells: [jobCellOf(state, job, t)] })),
    fault: { title: text.fault, fact: request },
    decision: {
      fact: decision,
      outcome,
      evidence: { nodes: [node] },
    },
    effect:
      finish === undefined
        ? { title: text.effect, fact: reply }
        : {
            title: t.finishes({ worker: finish.node }),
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
