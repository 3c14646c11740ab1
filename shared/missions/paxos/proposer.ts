// A proposer announces the chosen value only to competing proposers, not to every node. If all nodes were told, a late
// proposer would learn the result before any promise arrived, and students would never have to adopt a previously
// accepted value, which is the point of the mission.

import { drawBetween } from '../../sim/engine/random.ts'
import { fail } from '../../sim/model/assert.ts'
import { integerField, messageField, requestField } from '../../sim/model/fields.ts'
import type { Effects, Mission } from '../../sim/model/mission.ts'
import {
  JITTER_MS,
  REST_MS,
  isNewsForRivals,
  knownChosen,
  messageAt,
  nextNumber,
  notesOf,
  notesToWrite,
  openBallots,
  phaseOf,
  requestAt,
  slotToWrite,
} from './state.ts'
import type { Phase } from './state.ts'
import { GATES } from './types.ts'
import type { Ballot, Gate, Paxos, ProposerAction, Self } from './types.ts'
import type { PaxosWords } from './words/en.ts'
import type { On } from '../usual/in-hand.ts'

/** No flight has the number 0: nothing is known of it. */
const flightOn = (on: On<Paxos>): number => (on === null ? 0 : 'operation' in on ? on.operation.flight : on.body.flight)
const flightAt = (self: Self, action: { request: number }): number => flightOn(requestAt(self, action.request) ?? null)
const isIn =
  (...phases: Phase[]) =>
  (self: Self, on: On<Paxos>): boolean =>
    on !== null && 'operation' in on && phases.includes(phaseOf(self, on.operation.flight))

/** The gate that a customer would be told now: the chosen one, or else the one proposed. */
export function gateToSay(self: Self, flight: number): Gate | null {
  const { chosen, ballot } = notesOf(self, flight)
  return chosen?.gate ?? ballot?.gate ?? null
}

/** Whether the node knows that this gate is chosen. */
export const isSafeToSay = (self: Self, flight: number): boolean =>
  knownChosen(self, flight)?.gate === gateToSay(self, flight)

/** A rest that begins now. Its jitter is drawn afresh for each number, so that rivals fall out of step. */
function restFrom({ clockMs, disk, memory }: Self, flight: number, number: number): Pick<Ballot, 'sentAtMs' | 'dueMs'> {
  const jitterMs = drawBetween(memory.luck, 'rest', flight, number, 0, disk.jitterMs)
  return { sentAtMs: clockMs, dueMs: clockMs + disk.restMs + jitterMs }
}

/** Phase 1a. The node's promise to itself is on its disk first: so no crash lets it use a number twice. */
function prepare(self: Self, flight: number, out: Effects<Paxos>): void {
  const number = nextNumber(self, flight)
  const slot = slotToWrite(self.disk, flight)
  slot.promised = number
  notesToWrite(self, flight).ballot = {
    number,
    reports: { [self.id]: slot.accepted && { ...slot.accepted } },
    gate: null,
    acceptedBy: [],
    refusals: {},
    ...restFrom(self, flight, number),
  }
  out.sync()
  for (const peer of self.peers) out.send(peer, { kind: 'prepare', flight, number })
}

/** Phase 2a. The node accepts its own proposal unless it has promised a rival more meanwhile. */
function propose(self: Self, flight: number, gate: Gate, out: Effects<Paxos>): void {
  const ballot = notesToWrite(self, flight).ballot ?? fail('refused before')
  const { number } = ballot
  const slot = slotToWrite(self.disk, flight)
  Object.assign(ballot, { gate }, restFrom(self, flight, number))
  if (number < slot.promised) ballot.refusals[self.id] = slot.promised
  else {
    slot.accepted = { number, gate }
    ballot.acceptedBy.push(self.id)
    out.sync()
  }
  for (const peer of self.peers) out.send(peer, { kind: 'accept', flight, number, gate })
}

/** The verbs of a proposer, which is the learner of its own proposals too. */
export function proposerActionsIn({
  keys: say,
  gates,
}: PaxosWords): Pick<Mission<Paxos>['actions'], ProposerAction['kind']> {
  return {
    prepare: {
      shortcut: 3,
      fields: { request: requestField() },
      label: () => say.prepare,
      consequence: (self, on) => say.withNumber(nextNumber(self, flightOn(on))),
      isOffered: isIn('new'),
      refusal: (self, action) =>
        notesOf(self, flightAt(self, action)).ballot === null ? null : { code: 'asked-already' },
      perform: (self, action, out) => prepare(self, flightAt(self, action), out),
    },
    propose: {
      shortcut: 3,
      fields: { request: requestField(), gate: { type: 'choice', label: say.gate, options: GATES } },
      label: () => say.propose,
      // Keys of full size: three small ones side by side have no room for the verb.
      shortcutOptions: () => GATES,
      optionLabel: (_self, gate) => ({ label: say.gates[gate as Gate], consequence: '' }),
      isOffered: isIn('asking', 'promised'),
      refusal(self, action) {
        const { ballot } = notesOf(self, flightAt(self, action))
        return ballot === null ? { code: 'ask-first' } : ballot.gate === null ? null : { code: 'proposed-already' }
      },
      warning: (self, action) => (phaseOf(self, flightAt(self, action)) === 'asking' ? say.fewPromises : null),
      perform: (self, action, out) => propose(self, flightAt(self, action), action.gate, out),
    },
    answer: {
      shortcut: 3,
      fields: { request: requestField() },
      label: () => say.answer,
      consequence(self, on) {
        const gate = gateToSay(self, flightOn(on))
        return gate === null ? '' : say.forEver(gates[gate])
      },
      isOffered: isIn('proposed', 'chosen'),
      refusal: (self, action) => (gateToSay(self, flightAt(self, action)) === null ? { code: 'propose-first' } : null),
      warning: (self, action) => (isSafeToSay(self, flightAt(self, action)) ? null : say.fewAccepted),
      perform(self, action, out) {
        const waits = requestAt(self, action.request) ?? fail('refused before')
        const { flight } = waits.operation
        const gate = gateToSay(self, flight) ?? fail('refused before')
        const notes = notesToWrite(self, flight)
        if (notes.chosen === null) notes.guessed = gate
        out.reply(waits, { kind: 'gate', flight, gate })
      },
    },
    again: {
      shortcut: 6,
      fields: {},
      label: () => say.again,
      consequence(self) {
        const flight = openBallots(self)[0]?.flight
        return flight === undefined ? '' : say.againWith(flight, nextNumber(self, flight))
      },
      isOffered: self => openBallots(self).length > 0,
      refusal: self => (openBallots(self).length > 0 ? null : { code: 'nothing-open' }),
      perform: (self, _action, out) => prepare(self, openBallots(self)[0]?.flight ?? fail('refused before'), out),
    },
    tell: {
      shortcut: 1,
      fields: { letter: messageField('accepted') },
      label: () => say.tell,
      consequence: (self, on) => say.toRivals(notesOf(self, flightOn(on)).rivals),
      isOffered: (self, on) => on !== null && 'body' in on && !on.handled && isNewsForRivals(self, on),
      refusal: (self, action) =>
        notesOf(self, flightOn(messageAt(self, action.letter) ?? null)).chosen === null
          ? { code: 'nothing-to-tell' }
          : null,
      perform(self, action, out) {
        const flight = flightOn(messageAt(self, action.letter) ?? null)
        const notes = notesToWrite(self, flight)
        const chosen = notes.chosen ?? fail('refused before')
        for (const rival of notes.rivals.splice(0)) out.send(rival, { kind: 'chosen', flight, ...chosen })
      },
    },
    'set-rest': {
      fields: {
        restMs: integerField(say.rest, 'ms', 2_000, 60_000, REST_MS, 1_000),
        jitterMs: integerField(say.jitter, 'ms', 0, 40_000, JITTER_MS, 1_000),
      },
      label: () => say.setRest,
      tradeoff: say.restPrice,
      currentValues: ({ disk: { restMs, jitterMs } }) => ({ restMs, jitterMs }),
      // Sliders at L3. Below it each rest is the student's own decision.
      isOffered: () => false,
      perform(self, { restMs, jitterMs }, out) {
        Object.assign(self.disk, { restMs, jitterMs })
        out.sync()
      },
    },
  }
}
