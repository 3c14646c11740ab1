// The class's debrief of a violation in `byzantine`. The traitor is labelled in every picture and is not on the ballot:
// the class looks for the loyal general whose mistake let it win.

import type { PlayText } from '#text/missions/byzantine'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseCell, CauseRow, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { culpritAt, otherNodeOf } from '../../kit/cause-facts.ts'
import { nodesWhere } from '../../kit/debrief.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { judgeDecision, judgeRelay } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import { isCommander, isTraitor, movesOf } from '../state.ts'
import type { ByzantineTypes, Order, Self } from '../state.ts'
import { heldOrderOf, tallyOf } from '../votes.ts'

type Cause = TracedCause<ByzantineTypes, Mistake>
type Scene = CauseScene<ByzantineTypes>
type Text = PlayText['cause']

const EMPTY: CauseCell = { label: '' }

const orderCell = (order: Order | null, t: Text): CauseCell =>
  order === null ? EMPTY : { label: t.orders[order], fill: order === 'attack' ? 'solid' : 'outlined' }

/** Returns a general's order, then its relay or its votes, and then its army's decision. */
function cellsOf(self: Self, showsRelays: boolean, t: Text): CauseCell[] {
  if (isTraitor(self)) return [{ label: t.traitor, fill: 'muted' }, EMPTY, EMPTY]
  const { sent, decision } = movesOf(self)
  if (isCommander(self)) return [orderCell(sent, t), EMPTY, orderCell(decision, t)]
  const held = heldOrderOf(self)
  const order = held === 'due' || held === 'missing' ? { label: t.noOrder[held] } : orderCell(held, t)
  const { attacks, total, due } = tallyOf(self)
  const votes = { label: t.outOf({ count: attacks, total }), ...(due > 0 && { note: t.due({ count: due }) }) }
  return [order, showsRelays ? orderCell(sent, t) : votes, orderCell(decision, t)]
}

const rowsOf = ({ nodes }: GlobalState<ByzantineTypes>, showsRelays: boolean, t: Text): CauseRow[] =>
  nodes.map(({ self }) => ({ node: self.id, isLeader: isCommander(self), cells: cellsOf(self, showsRelays, t) }))

/** Returns the facts from the start of the violation's battle up to the violation. */
function factsOfBattle({ facts, violation }: Cause): Fact<ByzantineTypes>[] {
  const earlier = facts.slice(0, violation.n)
  return earlier.slice(earlier.findLastIndex(({ kind }) => kind === 'secret-roles'))
}

/** Returns whether a node relayed or decided against the rules in the violation's battle. */
const hasErred = (cause: Cause, node: NodeId): boolean =>
  factsOfBattle(cause).some(fact => {
    if (fact.kind !== 'acted' || fact.node !== node || !('order' in fact.action)) return false
    const self = culpritAt({ ...cause, node }, fact)
    if (fact.action.kind === 'relay') return judgeRelay(self, fact.action.order) !== null
    return fact.action.kind === 'decide' && judgeDecision(self, fact.action.order) !== null
  })

/** Returns the moment at which the traitor sent its lies, or else the start of the battle. */
function traitorScene(cause: Cause, traitor: NodeId, t: Text): Scene {
  const facts = factsOfBattle(cause)
  const lies = facts.find(fact => fact.kind === 'acted' && fact.node === traitor && fact.action.kind === 'betray')
  if (lies === undefined) return { fact: facts[0] ?? cause.decision, title: t.battleBegins }
  // The picture is more telling once the messages have arrived.
  const arrival = facts.findLast(
    fact => fact.kind === 'delivered' && fact.from === traitor && fact.n < cause.decision.n,
  )
  return { fact: arrival ?? lies, title: t.traitorLies }
}

export function explainCause(cause: Cause, t: Text): CausePictures<ByzantineTypes> | null {
  const { node, decision, violation, witness } = cause
  if (decision.kind !== 'acted' || (decision.action.kind !== 'relay' && decision.action.kind !== 'decide')) return null
  const { kind, order } = decision.action
  const self = culpritAt(cause)
  const traitors = nodesWhere(cause.stateAt(decision), other => isTraitor(other.self))
  const reply = witness.findLast(fact => fact.kind === 'replied')
  if (reply?.reply.kind !== 'decision') return null
  const candidates = [...witness.flatMap(fact => fact.node ?? []), ...self.peers]
  const otherNode = candidates.find(id => id !== node && !traitors.includes(id) && !hasErred(cause, id))
  const [traitor] = traitors
  if (otherNode === undefined || traitor === undefined) return null

  const showsRelays = kind === 'relay'
  const isAgreement = violation.invariant === 'agreement'
  const outcome = { node: reply.node, sources: [reply.node], heading: t.army, value: t.orders[reply.reply.order] }
  return {
    ...(isAgreement ? t.symptoms.agreement : t.symptoms.validity),
    otherNode: otherNodeOf(self, otherNode),
    columns: [t.order, showsRelays ? t.relayed : t.forAttack, t.army],
    rowsOf: state => rowsOf(state, showsRelays, t),
    fault: traitorScene(cause, traitor, t),
    decision: {
      fact: decision,
      title: showsRelays ? t.relays({ node }) : t.decides({ node }),
      outcome: { node, sources: [node], heading: showsRelays ? t.relayed : t.army, value: t.orders[order] },
      evidence: { nodes: [node], column: showsRelays || isCommander(self) ? 0 : 1 },
    },
    effect: {
      fact: reply,
      title: t.armiesMove,
      ...(!isAgreement && { outcome: { ...outcome, isWrong: true } }),
    },
  }
}
