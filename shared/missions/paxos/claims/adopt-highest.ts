import type { Table } from '../../../invariants/common/table.ts'
import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import { highestOf, isAllowedBy, ownerOf } from '../proposals.ts'
import type { Message, Report } from '../types.ts'
import { english } from '../words/claims-en.ts'
import { changedSlots } from './written.ts'
import type { Seen } from './written.ts'

type Promised = { from: NodeId; report: Report; fact: FactNo }

/** `arrived`: by flight and number, the first promise of each node that has reached the proposer. */
type State = { arrived: Table<Promised[]>; seen: Seen }

function note({ arrived }: State, flight: number, number: number, promise: Promised): void {
  const all = (arrived[`${flight} ${number}`] ??= [])
  if (!all.some(({ from }) => from === promise.from)) all.push(promise)
}

/**
 * P2c of the paper (section 2.2), judged when a proposal leaves. The proposer's own promise is the write with which it
 * took its number. The witness is every promise that it had: only all together show that no majority allows the gate.
 */
export const adoptHighest: Invariant<State> = {
  ...english['adopt-highest'],
  severity: 'severe',
  concept: 'consensus',
  init: () => ({ arrived: {}, seen: {} }),
  folds: {
    stored(state, fact) {
      for (const { flight, promised, accepted } of changedSlots(state.seen, fact, slot => slot.promised))
        if (ownerOf(promised) === fact.node)
          note(state, flight, promised, { from: fact.node, report: accepted, fact: fact.n })
    },
    delivered(state, { body, from, n }) {
      const message = body as Message
      if (message.kind === 'promise')
        note(state, message.flight, message.number, { from, report: message.accepted, fact: n })
    },
    sent({ arrived }, { body, node, n }, judge, { majority }) {
      const message = body as Message
      if (message.kind !== 'accept') return
      const { flight, number, gate } = message
      const promises = arrived[`${flight} ${number}`] ?? []
      const reports = promises.map(({ report }) => report)
      if (isAllowedBy(reports, gate, majority)) return
      const highest = reports.length < majority ? null : highestOf(reports)
      judge.reportViolation(`${flight} ${number}`, sortWitness(...promises.map(({ fact }) => fact), n), {
        node,
        flight,
        number,
        gate,
        promises: reports.length,
        majority,
        reported: highest?.gate ?? null,
        reportedNumber: highest?.number ?? null,
      })
    },
  },
  coverage: exercisedByEach({ acted: ({ action }) => (action.kind === 'propose' ? action : null) }),
}
