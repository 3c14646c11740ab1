import type { Table } from '../../../invariants/common/table.ts'
import { exercisedByEach, defineCoverage } from '../../../invariants/common/coverage.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import type { Invariant, ClusterInfo } from '../../../sim/model/invariant.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import { ownerOf, rankOf } from '../proposals.ts'
import type { Disk, Gate, Message, Operation, Proposal, Reply } from '../types.ts'
import { english } from '../words/claims-en.ts'
import { changedSlots } from './written.ts'
import type { Seen } from './written.ts'

/**
 * The three safety requirements of consensus (Lamport, “Paxos Made Simple”, 2001, section 2.1). A gate is chosen once a
 * majority of disks have had it under one number: at any times, and whether or not anybody knows.
 */

/** A proposal, with the nodes that accepted it and the writes by which they did. */
type Votes = Proposal & { flight: number; nodes: NodeId[]; facts: FactNo[] }

/** `votes`: by flight, number and gate. `chosen`: by flight, the first choice of each gate. */
type Tally = { seen: Seen; votes: Table<Votes>; chosen: { [flight: number]: Votes[] } }
const newTally = (): Tally => ({ seen: {}, votes: {}, chosen: {} })

/** Counts a write, and returns the choices of gates that were not chosen before it. */
function count({ seen, votes, chosen }: Tally, fact: FactOf<'stored'>, { majority }: ClusterInfo): Votes[] {
  return changedSlots(seen, fact, slot => rankOf(slot.accepted)).flatMap(({ flight, accepted }) => {
    if (accepted === null) return []
    const one = (votes[`${flight} ${accepted.number} ${accepted.gate}`] ??= {
      ...accepted,
      flight,
      nodes: [],
      facts: [],
    })
    if (one.nodes.length >= majority || one.nodes.includes(fact.node)) return []
    one.nodes.push(fact.node)
    one.facts.push(fact.n)
    if (one.nodes.length < majority || chosen[flight]?.some(({ gate }) => gate === one.gate) === true) return []
    ;(chosen[flight] ??= []).push(one)
    return [one]
  })
}

/** A breach names no node: a broken promise or a wrong gate led to it, and has been charged to whoever did that. */
export const agreement: Invariant<Tally> = {
  ...english.agreement,
  severity: 'severe',
  concept: 'consensus',
  init: newTally,
  folds: {
    stored(tally, fact, judge, cluster) {
      for (const second of count(tally, fact, cluster)) {
        const { flight } = second
        const [first = second] = tally.chosen[flight] ?? []
        if (first === second) continue
        judge.reportViolation(`${flight} ${second.gate}`, sortWitness(...first.facts, ...second.facts), {
          flight,
          first: first.gate,
          firstNumber: first.number,
          second: second.gate,
          secondNumber: second.number,
          firstNodes: first.nodes.toSorted(),
          secondNodes: second.nodes.toSorted(),
        })
      }
    },
  },
  // A second number of a flight gets a gate.
  coverage: defineCoverage<{ numbers: { [flight: number]: number[] } }>({
    init: () => ({ numbers: {} }),
    folds: {
      sent(state, fact) {
        const { kind, flight, number } = fact.body as Message
        if (kind !== 'accept') return
        const numbers = (state.numbers[flight] ??= [])
        if (!numbers.includes(number) && numbers.push(number) > 1) state.exercisedCount++
      },
    },
  }),
}

export const chosenBeforeSaid: Invariant<Tally> = {
  ...english['chosen-before-said'],
  severity: 'severe',
  concept: 'quorum',
  init: newTally,
  folds: {
    stored: (tally, fact, _judge, cluster) => void count(tally, fact, cluster),
    replied({ chosen }, fact, judge) {
      const { flight, gate } = fact.reply as Reply
      if (chosen[flight]?.some(one => one.gate === gate) !== true)
        judge.reportViolation(fact.request, [fact.n], { node: fact.node, flight, gate, atMs: fact.atMs })
    },
  },
  coverage: exercisedByEach({ replied: ({ reply }) => reply }),
}

/**
 * The values to choose from are the wishes that have reached any node, and the gates of a start position. A breach
 * names the gate's first proposer: later ones had to adopt it. The witness is the first write of that proposal, and the
 * majority that chose the gate.
 */
export const validity: Invariant<Tally & { wishes: { [flight: number]: Gate[] } }> = {
  ...english.validity,
  severity: 'severe',
  concept: 'consensus',
  init: () => ({ ...newTally(), wishes: {} }),
  folds: {
    requested({ wishes }, fact) {
      const { flight, wish } = fact.operation as Operation
      if (!(wishes[flight] ??= []).includes(wish)) wishes[flight].push(wish)
    },
    stored(state, fact, judge, cluster) {
      if (fact.atMs === 0)
        for (const { flight, accepted } of (fact.disk as Disk).slots)
          if (accepted !== null) (state.wishes[flight] ??= []).push(accepted.gate)
      for (const chosen of count(state, fact, cluster)) {
        const { flight, gate } = chosen
        if (state.wishes[flight]?.includes(gate) === true) continue
        const { number, facts } =
          Object.values(state.votes).find(one => one?.flight === flight && one.gate === gate) ?? chosen
        judge.reportViolation(`${flight} ${gate}`, sortWitness(...facts.slice(0, 1), ...chosen.facts), {
          node: ownerOf(number),
          flight,
          number,
          gate,
        })
      }
    },
  },
  coverage: exercisedByEach({ acted: ({ action }) => (action.kind === 'propose' ? action : null) }),
}
