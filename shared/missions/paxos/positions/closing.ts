// The question that the class discusses after playing a start position (a scripted initial state). In both Paxos start
// positions, it is about one flight and one decision of node A.

import { formatClock } from '../../../i18n/format.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { ClosingQuestion } from '../../../sim/model/start-position.ts'
import type { PaxosText } from '../en.ts'
import { acceptorState } from '../protocol.ts'
import type { AcceptorState, Gate, Message, PaxosTypes } from '../state.ts'

export const START_POSITION_FLIGHT = 1

export type PositionText = PaxosText['positions']
export type AcceptorStates = { readonly [node: NodeId]: Omit<AcceptorState, 'flight'> }

/** The index of the accepted proposal in a row of the closing question's picture. The promised ballot comes first. */
const ACCEPTED_COLUMN = 1

/**
 * Builds a closing question whose picture shows the states in `acceptors`. `isDecision` selects the message that shows
 * what A decided.
 */
export function createClosingQuestion(
  acceptors: AcceptorStates,
  isDecision: (message: Message) => boolean,
  t: PositionText['outcome'],
  { legend, question, answer }: PositionText['twoGates']['closing'],
): ClosingQuestion {
  function watch(): ReturnType<ClosingQuestion['watch']> {
    const violated = new Set<string>()
    const latestValues = new Map<NodeId, Gate | undefined>()
    let decision: string | null = null

    function verdict(): string {
      if (violated.has('agreement')) return t.verdicts.twoValues
      if (violated.size > 0) return t.verdicts.harmlessViolation
      return decision === null ? t.verdicts.undecided : t.verdicts.safe
    }
    return {
      onFact(fact: Fact<PaxosTypes>) {
        if (fact.kind === 'violated' && fact.values['flight'] === START_POSITION_FLIGHT) violated.add(fact.invariant)
        if (fact.kind === 'stored')
          latestValues.set(fact.node, acceptorState(fact.disk, START_POSITION_FLIGHT).accepted?.value)
        if (
          fact.kind === 'sent' &&
          fact.node === 'A' &&
          fact.body.flight === START_POSITION_FLIGHT &&
          isDecision(fact.body)
        )
          decision ??= t.decision(fact.body, formatClock(fact.atMs, 'm:ss'))
      },
      outcome() {
        const overwritten = Object.entries(acceptors).filter(
          ([node, { accepted }]) => accepted !== null && (latestValues.get(node) ?? accepted.value) !== accepted.value,
        )
        const lostFrom = Object.fromEntries(overwritten.map(([node]) => [node, ACCEPTED_COLUMN]))
        return { verdict: verdict(), story: decision ?? '', lostFrom }
      },
    }
  }
  const rows = Object.entries(acceptors).map(([node, { promisedBallot, accepted }]) => [
    node,
    [promisedBallot, t.cell(accepted)],
  ])
  return { question, answer, picture: { legend, lost: t.lost, rows: Object.fromEntries(rows) }, watch }
}
