// The class's debrief of a violation in `cap`: each node's share, the balance that it knows, or two posts of a thread.

import type { PlayText } from '#text/missions/cap'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseCell, CauseRow, TracedCause } from '../../../sim/model/view/cause.ts'
import { culpritAt, factAfter, otherNodeOf, replyToDecision } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { requestOf } from '../../kit/protocol.ts'
import { balanceOf, changedPeers, isOrphan, ledgerOf, localShare, shareOf, unconfirmedPeers } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import type { CapTypes, Ledgers } from '../state.ts'

type Cause = TracedCause<CapTypes, Mistake>
type Pictures = CausePictures<CapTypes>
type Reply = FactOf<'replied', CapTypes>
type Text = PlayText['cause']

/** Formats an amount with a typographic minus sign. */
export const formatAmount = (amount: number): string => String(amount).replace('-', '−')

const shareRow = (node: NodeId, share: number): CauseRow => ({
  node,
  cells: [{ label: formatAmount(share), fill: share < 0 ? 'solid' : 'outlined' }],
})

/** If no fault began before the decision, pictures the arrival of the request instead. */
function arrivalOf(
  { fault, facts, decision }: Cause,
  { node, client, request }: Reply,
  t: Text,
): Pick<Pictures, 'fault'> {
  const fact = facts.find(other => other.kind === 'requested' && other.request === request)
  if ((fault !== null && fault.n < decision.n) || fact === undefined) return {}
  return {
    fault: {
      title: t.arrival.title,
      fact,
      notes: { [node]: [t.client({ number: client + 1 })] },
    },
  }
}

/** Returns each node's own ledger as it was on its disk at the violation. Together they are the true account. */
function persistedLedgers({ facts, violation, stateAt }: Cause): Ledgers {
  const writes = facts.slice(0, violation.n).filter(fact => fact.kind === 'stored')
  const ownLedger = (id: NodeId) => ledgerOf(writes.findLast(({ node }) => node === id)?.disk.ledgers ?? {}, id)
  return Object.fromEntries(stateAt(violation).nodes.map(({ self: { id } }) => [id, ownLedger(id)]))
}

/**
 * Returns what all explanations of an overdraft have in common. Null if every node has overspent, because the ballot
 * needs one that has not.
 */
function overdraftOf(cause: Cause, t: Text) {
  const { violation } = cause
  const ledgers = persistedLedgers(cause)
  const nodes = Object.keys(ledgers)
  const payer = nodes.find(node => node === violation.values['node'])
  const otherNode = [payer ?? cause.node, ...nodes].find(node => node !== cause.node && shareOf(ledgers, node) >= 0)
  if (payer === undefined || otherNode === undefined) return null
  const { effect, ...text } = t.overdraft
  const value = formatAmount(balanceOf(ledgers))
  return {
    ...text,
    otherNode,
    columns: [t.share],
    rowsOf: state => state.nodes.map(({ self }) => shareRow(self.id, localShare(self))),
    effect: {
      title: effect.title({ payer }),
      fact: violation,
      rows: nodes.map(node => shareRow(node, shareOf(ledgers, node))),
      outcome: { node: payer, sources: nodes, heading: t.account, value, isWrong: true },
    },
  } satisfies Partial<Pictures>
}

function explainOverspending(cause: Cause, reply: Reply, t: Text): Pictures | null {
  const { node, decision } = cause
  const overdraft = overdraftOf(cause, t)
  if (overdraft === null || reply.reply.kind !== 'paid') return null
  const { amount } = reply.reply
  return {
    ...overdraft,
    ...arrivalOf(cause, reply, t),
    decision: {
      fact: decision,
      outcome: { node, sources: [node], heading: t.pays, value: String(amount) },
      evidence: { nodes: [node] },
    },
  }
}

function explainUndebitedLoan(cause: Cause, borrower: NodeId, amount: number, t: Text): Pictures | null {
  const { node, decision } = cause
  const overdraft = overdraftOf(cause, t)
  if (overdraft === null || amount === 0) return null
  return {
    ...overdraft,
    decision: {
      fact: decision,
      outcome: { node, sources: [node], heading: t.lendsTo({ peer: borrower }), value: String(amount) },
    },
    fault: {
      title: t.afterLoan.title,
      fact: factAfter(cause, decision),
      evidence: { nodes: [node], text: t.afterLoan.evidence({ amount }), isCorrect: false },
    },
  }
}

function explainUnconfirmedBalance(cause: Cause, fact: Reply, t: Text): Pictures | null {
  const { node, decision, violation } = cause
  const { reply, client, local } = fact
  const balances = violation.values['balances']
  if (reply.kind !== 'balance' || !Array.isArray(balances)) return null
  const self = culpritAt(cause)
  const request = requestOf(self, local)
  const unconfirmed = unconfirmedPeers(self, request)
  const confirmed = self.peers.filter(peer => !unconfirmed.includes(peer))
  const answerOf = (peer: NodeId): string => {
    if (confirmed.includes(peer)) return t.confirms
    return changedPeers(self, request).includes(peer) ? t.disagrees : t.noAnswer
  }
  const amount = formatAmount(reply.amount)
  const { effect, ...text } = t.unconfirmedBalance
  const outcome = { node, sources: [node, ...confirmed], value: amount }
  return {
    ...text,
    ...arrivalOf(cause, fact, t),
    otherNode: otherNodeOf(culpritAt(cause), ...unconfirmed),
    columns: [t.knownBalance],
    rowsOf: ({ nodes }) =>
      nodes.map(({ self: { id, disk } }) => ({ node: id, cells: [{ label: formatAmount(balanceOf(disk.ledgers)) }] })),
    decision: {
      fact: decision,
      notes: Object.fromEntries(self.peers.map(peer => [peer, [answerOf(peer)]])),
      outcome: { ...outcome, heading: t.confirmed },
      evidence: { nodes: outcome.sources },
    },
    effect: {
      title: effect.title({ actual: formatAmount(Number(balances.at(-1))) }),
      fact,
      outcome: { ...outcome, heading: t.client({ number: client + 1 }), isWrong: true },
    },
  }
}

function explainOrphan(cause: Cause, fact: Reply, t: Text): Pictures | null {
  const { node, decision } = cause
  const posts = fact.reply.kind === 'thread' ? fact.reply.posts : []
  const orphan = posts.find(post => isOrphan(posts, post))
  if (orphan === undefined) return null
  const { effect, ...text } = t.orphan
  const labels = [
    { id: orphan.parent, label: t.post },
    { id: orphan.id, label: t.reply },
  ]
  const rowsOf: Pictures['rowsOf'] = ({ nodes }) =>
    nodes.map(({ self }) => ({
      node: self.id,
      cells: labels.map(({ id, label }): CauseCell =>
        self.disk.posts.some(post => post.id === id) ? { label, fill: 'solid' } : { label: '' },
      ),
    }))
  const holders = rowsOf(cause.stateAt(decision)).filter(({ cells }) => cells[0]?.label !== '')
  return {
    ...text,
    ...arrivalOf(cause, fact, t),
    otherNode: otherNodeOf(culpritAt(cause), ...holders.map(row => row.node)),
    rowsOf,
    decision: {
      fact: decision,
      outcome: { node, sources: [node], heading: t.shows, value: t.reply },
      evidence: { nodes: [node] },
    },
    effect: {
      title: effect.title,
      fact,
      outcome: {
        node,
        sources: [node],
        heading: t.client({ number: fact.client + 1 }),
        value: t.noPost,
        isWrong: true,
      },
    },
  }
}

export function explainCause(cause: Cause, { cause: t }: PlayText): Pictures | null {
  const { decision, mistake, violation } = cause
  if (decision.kind !== 'acted') return null
  const { action } = decision
  const isOverdraft = violation.invariant === 'no-overdraft'
  if (isOverdraft && mistake.code === 'undebitedLoan')
    return explainUndebitedLoan(cause, mistake.values.borrower, mistake.values.amount, t)
  const reply = replyToDecision(cause)
  if (reply === undefined) return null
  if (isOverdraft) return action.kind === 'pay' ? explainOverspending(cause, reply, t) : null
  if (!violation.because.includes(reply.n)) return null
  return action.kind === 'show-all' ? explainOrphan(cause, reply, t) : explainUnconfirmedBalance(cause, reply, t)
}
