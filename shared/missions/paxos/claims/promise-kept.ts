import type { Table } from '../../../invariants/common/table.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Invariant, FactHandlers, Checker } from '../../../sim/model/invariant.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { FactNo } from '../../../sim/model/types.ts'
import { ownerOf, rankOf } from '../proposals.ts'
import type { Message } from '../types.ts'
import { english } from '../words/claims-en.ts'
import { changedSlots } from './written.ts'
import type { Seen } from './written.ts'

type Given = { number: number; fact: FactNo }

/** `given`: by node and flight, the highest promise that has left it. */
type Promises = { given: Table<Given>; seen: Seen }
const newPromises = (): Promises => ({ given: {}, seen: {} })

/** A node's answer to a proposal below its promise. */
type Below = { fact: FactOf<'sent' | 'stored'>; flight: number; number: number; given: Given; isAccepted: boolean }

/**
 * Folds that find such answers. A prepare is its sender's promise to itself, and to accept is to promise. What a node
 * accepts of its own it tells nobody, so that is read from its disk.
 */
function answersBelow<T extends Promises>(take: (state: T, below: Below, judge: Checker) => void): FactHandlers<T> {
  const look = (state: T, answer: Omit<Below, 'given'>, judge: Checker): void => {
    const given = state.given[`${answer.fact.node} ${answer.flight}`]
    if (given !== undefined && answer.number < given.number) take(state, { ...answer, given }, judge)
  }
  return {
    sent(state, fact, judge) {
      const message = fact.body as Message
      const { kind, flight, number } = message
      if (kind === 'prepare' || kind === 'promise' || kind === 'accepted') {
        const name = `${fact.node} ${flight}`
        if (number > (state.given[name]?.number ?? 0)) state.given[name] = { number, fact: fact.n }
      }
      if (kind === 'accepted' || (kind === 'no' && message.to === 'accept'))
        look(state, { fact, flight, number, isAccepted: kind === 'accepted' }, judge)
    },
    stored(state, fact, judge) {
      for (const { flight, accepted } of changedSlots(state.seen, fact, slot => rankOf(slot.accepted)))
        if (accepted !== null && ownerOf(accepted.number) === fact.node)
          look(state, { fact, flight, number: accepted.number, isAccepted: true }, judge)
    },
  }
}

/**
 * P1a of the paper (section 2.2), across crashes. To promise a lower number breaks nothing: only to accept one does.
 */
export const promiseKept: Invariant<Promises> = {
  ...english['promise-kept'],
  severity: 'severe',
  concept: 'consensus',
  init: newPromises,
  folds: answersBelow((_state, { fact: { node, n }, flight, number, given, isAccepted }, judge) => {
    if (isAccepted)
      judge.reportViolation(`${node} ${flight} ${number}`, [given.fact, n], {
        node,
        flight,
        number,
        promised: given.number,
      })
  }),
  coverage: defineCoverage<Promises>({ init: newPromises, folds: answersBelow(state => void state.exercisedCount++) }),
}
