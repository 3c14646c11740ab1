// The class's debrief of a violation in `logical-clocks`: two operations or events, side by side.

import type { PlayText } from '#text/missions/logical-clocks'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseCell, CauseRow, TracedCause } from '../../../sim/model/view/cause.ts'
import { culpritAt, factAfter, otherNodeOf, replyToDecision } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { findEvent } from '../incident.ts'
import { findEntry, hasApplied } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import { lamportClock, vectorClock } from '../state.ts'
import type { LogicalClocksTypes, Self } from '../state.ts'
import { eventOf } from '../tracking.ts'

type Cause = TracedCause<LogicalClocksTypes, Mistake>
type Explanation = CausePictures<LogicalClocksTypes>
type Move = FactOf<'acted', LogicalClocksTypes>
type WrongVector = Extract<Mistake, { code: 'wrongVector' }>
type Text = PlayText['cause']

const EMPTY: CauseCell = { label: '' }

const isMove = (fact: Fact<LogicalClocksTypes>): fact is Move => fact.kind === 'acted'

const nodesOf = ({ stateAt, decision }: Cause): NodeId[] => stateAt(decision).nodes.map(({ self }) => self.id)

/** Returns a row for each entry of two vectors. The greater value is highlighted. */
const vectorRows = (cause: Cause, vectors: readonly (readonly number[])[]): CauseRow[] =>
  nodesOf(cause).map((node, seat) => {
    const values = vectors.map(vector => vector[seat] ?? 0)
    const fillOf = (value: number) => (value > Math.min(...values) ? 'solid' : 'outlined')
    return { node, cells: values.map(value => ({ label: String(value), fill: fillOf(value) })) }
  })

function explainWrongAnswer(cause: Cause, t: Text): Explanation | null {
  const { node, decision, violation } = cause
  const reply = replyToDecision(cause)
  if (reply?.reply.kind !== 'relation') return null
  const { first, second, relation: answer } = reply.reply
  const [older, newer] = [first, second].flatMap(id => findEvent(cause.facts, id) ?? []).toSorted((a, b) => a.n - b.n)
  if (older === undefined || newer === undefined || !violation.because.includes(reply.n)) return null
  const idOf = (move: Move): string => eventOf(move)?.name ?? ''
  const self = culpritAt(cause)
  const vectors = [first, second].map(id => vectorClock(findEntry(self, id)?.timestamp ?? []))
  const rows = vectorRows(cause, vectors)
  // The operation that the node put first, or that it should have put first if it called the two concurrent.
  const index = (answer === 'concurrent' ? violation.values['truth'] : answer) === 'before' ? 0 : 1
  const earlier = index === 0 ? first : second
  const greater = rows.filter(({ cells }) => cells[index]?.fill === 'solid').map(row => row.node)
  const evidence = answer === 'concurrent' ? { nodes: nodesOf(cause) } : { nodes: greater, column: index }
  const outcome = { node, sources: [], value: answer === 'concurrent' ? t.concurrent : t.first({ id: earlier }) }
  const { fault, decisionTitle, effect, ...text } = t.wrongAnswer
  return {
    ...text,
    otherNode: otherNodeOf(self, newer.node, older.node),
    columns: [first, second].map(id => t.vectorOf({ id })),
    rowsOf: () => rows,
    fault: {
      title: fault.title({ origin: newer.node, id: idOf(newer) }),
      fact: newer,
      notes: Object.fromEntries([older, newer].map(move => [move.node, [t.created({ id: idOf(move) })]])),
    },
    decision: { fact: decision, title: decisionTitle({ node }), outcome: { ...outcome, heading: t.answers }, evidence },
    effect: {
      title: effect.title,
      fact: reply,
      outcome: { ...outcome, heading: t.client({ number: reply.client + 1 }), isWrong: true },
    },
  }
}

function explainEarlyDelivery(cause: Cause, id: string, t: Text): Explanation | null {
  const { node, decision, violation } = cause
  const missing = violation.values['lacks']
  const creation = findEvent(cause.facts, id)
  if (violation.values['node'] !== node) return null
  if (typeof missing !== 'string' || creation === undefined || violation.values['operation'] !== id) return null
  const origin = creation.node
  const { fault, evidence, effect, ...text } = t.earlyDelivery
  function cellOf(self: Self, isCrashed: boolean, operation: string): CauseCell {
    if (hasApplied(self, operation)) return { label: t.delivered, fill: 'solid' }
    const isHeld = !isCrashed && self.inbox.some(({ body }) => body.kind === 'operation' && body.entry.id === operation)
    return isHeld ? { label: t.inInbox } : EMPTY
  }
  return {
    ...text,
    otherNode: otherNodeOf(culpritAt(cause), origin),
    columns: [missing, id],
    rowsOf: ({ nodes }) =>
      nodes.map(({ self, state }) => ({
        node: self.id,
        cells: [missing, id].map(operation => cellOf(self, state === 'crashed', operation)),
      })),
    fault: {
      title: fault.title({ origin, id }),
      fact: creation,
      outcome: { node: origin, sources: [origin], heading: t.creates({ id }), value: t.after({ id: missing }) },
    },
    decision: {
      fact: decision,
      outcome: { node, sources: [node], heading: t.deliversHeading, value: id },
      evidence: { nodes: [node], text: evidence({ missing }) },
    },
    effect: { title: effect.title, fact: factAfter(cause, decision) },
  }
}

/** Pictures two events of which the first happened before the second, although its clock is not lower. */
function explainWrongClock(cause: Cause, t: Text): Explanation | null {
  const { node, decision, witness } = cause
  const [first, second] = witness.filter(isMove).flatMap(fact => {
    const event = eventOf(fact)
    if (event === null) return []
    const note = event.applies === null ? t.creates({ id: event.name }) : t.delivers({ id: event.applies })
    return [{ fact, note, clock: lamportClock(event.timestamp) }]
  })
  if (first === undefined || second?.fact !== decision) return null
  const rowsWith = (...events: (typeof first | null)[]): CauseRow[] =>
    nodesOf(cause).map(id => ({
      node: id,
      cells: events.map(event => (event?.fact.node === id ? { label: String(event.clock), note: event.note } : EMPTY)),
    }))
  const origin = first.fact.node
  const { fault, evidence, effect, ...text } = t.wrongClock
  return {
    ...text,
    otherNode: otherNodeOf(culpritAt(cause), origin),
    columns: t.eventColumns,
    rowsOf: () => rowsWith(first, second),
    fault: {
      title: fault.title({ origin }),
      fact: first.fact,
      rows: rowsWith(first, null),
    },
    decision: {
      fact: decision,
      evidence: { nodes: [node], text: evidence({ clock: second.clock, firstClock: first.clock }) },
    },
    effect: {
      ...effect,
      fact: cause.violation,
      outcome: { node, sources: [origin, node], heading: t.clockOrder, value: t.wrong, isWrong: true },
    },
  }
}

/** Pictures the vectors that a node had and received, beside the one that it computed from them. */
function explainWrongVector(cause: Cause, mistake: WrongVector, t: Text): Explanation | null {
  const { node, decision } = cause
  const { id, vector, correct } = mistake.values
  const creation = findEvent(cause.facts, id)
  if (creation === undefined) return null
  const own = vectorClock(culpritAt(cause).disk.timestamp)
  const received = creation === decision ? null : eventOf(creation)
  const rowsWith = (result: readonly number[]): CauseRow[] =>
    nodesOf(cause).map((other, seat) => ({
      node: other,
      cells: [own, vectorClock(received?.timestamp ?? []), result].map(values => ({
        label: String(values[seat] ?? ''),
      })),
    }))
  const { fault, effect, ...text } = t.wrongVector
  const wrongEntries = nodesOf(cause).filter((_, seat) => vector[seat] !== correct[seat])
  return {
    ...text,
    otherNode: otherNodeOf(culpritAt(cause), creation.node),
    columns: [t.vectorColumns.own({ node }), t.vectorColumns.received, t.vectorColumns.result],
    rowsOf: () => rowsWith(vector),
    fault: { title: fault.title({ id }), fact: decision, rows: rowsWith([]) },
    decision: {
      fact: decision,
      evidence: { nodes: wrongEntries },
    },
    effect: { ...effect, fact: cause.violation },
  }
}

export function explainCause(cause: Cause, { cause: t }: PlayText): Explanation | null {
  const { decision, mistake } = cause
  if (!isMove(decision)) return null
  switch (mistake.code) {
    case 'earlyDelivery':
      return explainEarlyDelivery(cause, mistake.values.id, t)
    case 'wrongVector':
      return explainWrongVector(cause, mistake, t)
    default:
      return decision.action.kind === 'answer' ? explainWrongAnswer(cause, t) : explainWrongClock(cause, t)
  }
}
