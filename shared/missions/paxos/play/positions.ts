// Adds the text to each start position, with the question that the class discusses after playing it.

import type { PaxosText, PositionsText } from '#text/missions/paxos'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { ClosingQuestion, StartPosition } from '../../../sim/model/start-position.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { lateMessage, START_POSITION_FLIGHT, twoGates } from '../positions.ts'
import type { PositionScript } from '../positions.ts'
import { acceptorState } from '../protocol.ts'
import type { Gate, PaxosTypes } from '../state.ts'

type PositionText = PositionsText['twoGates' | 'lateMessage']

/** The index of the accepted proposal in a row of the closing question's picture. The promised ballot comes first. */
const ACCEPTED_COLUMN = 1

function createClosingQuestion(
  { acceptors, isDecision }: PositionScript['closing'],
  { legend, question, answer }: PositionText['closing'],
  { positions: { outcome: t }, play: { gates } }: PaxosText,
): ClosingQuestion {
  function describeDecision({ body, atMs }: FactOf<'sent', PaxosTypes>): string {
    if (!('value' in body)) return t.decision.rejected({ atMs })
    const describe = body.kind === 'accept' ? t.decision.proposed : t.decision.accepted
    return describe({ value: gates[body.value], atMs })
  }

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
          decision ??= describeDecision(fact)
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
    [promisedBallot, accepted === null ? '–' : t.cell({ value: gates[accepted.value], ballot: accepted.ballot })],
  ])
  return { question, answer, picture: { legend, lost: t.lost, rows: Object.fromEntries(rows) }, watch }
}

const createPosition = (
  script: PositionScript,
  { title, brief, cues, closing }: PositionText,
  t: PaxosText,
): StartPosition<PaxosTypes> => ({
  ...script,
  title,
  brief,
  cues,
  closing: createClosingQuestion(script.closing, closing, t),
})

export const createPositions = (t: PaxosText) => ({
  'two-gates': createPosition(twoGates, t.positions.twoGates, t),
  'late-letter': createPosition(lateMessage, t.positions.lateMessage, t),
})
