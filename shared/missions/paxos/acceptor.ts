import { fail } from '../../sim/model/assert.ts'
import { durableField, messageField } from '../../sim/model/fields.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { isAsk, messageAt, notesToWrite, openAsk, slotOf, slotToWrite } from './state.ts'
import type { AcceptorAction, Ask, Paxos, Refusal, Self } from './types.ts'
import type { PaxosWords } from './words/en.ts'
import type { On } from '../usual/in-hand.ts'

const askOn = (on: On<Paxos>): Ask | undefined => (on !== null && 'body' in on ? openAsk(on) : undefined)

function askedIn(self: Self, n: number): { from: NodeId; ask: Ask } {
  const { from, body } = messageAt(self, n) ?? fail(`letter ${n} is gone`)
  return isAsk(body) ? { from, ask: body } : fail(`letter ${n} asks nothing`)
}

const refusal = (self: Self, action: AcceptorAction): Refusal | null =>
  messageAt(self, action.letter)?.handled === true ? { code: 'answered-already' } : null

/**
 * The verbs of an acceptor: phases 1b and 2b. None of them warns: to compare the number with the promise is the
 * decision.
 */
export function acceptorActionsIn(say: PaxosWords['keys']): Pick<Mission<Paxos>['actions'], AcceptorAction['kind']> {
  return {
    promise: {
      shortcut: 1,
      fields: { letter: messageField('prepare'), durable: durableField() },
      label: () => say.promise,
      consequence: (_self, on) => say.number(askOn(on)?.number ?? 0),
      isOffered: (_self, on) => askOn(on)?.kind === 'prepare',
      refusal,
      perform(self, action, out) {
        const { from, ask } = askedIn(self, action.letter)
        const { flight, number } = ask
        const slot = slotToWrite(self.disk, flight)
        slot.promised = Math.max(slot.promised, number)
        if (action.durable) out.sync()
        out.send(from, { kind: 'promise', flight, number, accepted: slot.accepted && { ...slot.accepted } })
      },
    },
    accept: {
      shortcut: 1,
      fields: { letter: messageField('accept'), durable: durableField() },
      label: () => say.accept,
      consequence: (_self, on) => say.number(askOn(on)?.number ?? 0),
      isOffered: (_self, on) => askOn(on)?.kind === 'accept',
      refusal,
      perform(self, action, out) {
        const { from, ask } = askedIn(self, action.letter)
        const { flight, number, gate } = ask.kind === 'accept' ? ask : fail('a prepare has no gate')
        const slot = slotToWrite(self.disk, flight)
        if (number < slot.promised) notesToWrite(self, flight).broken = { number, promised: slot.promised }
        // To accept is to promise too: a lower proposal that comes late must not take the place of this one.
        slot.promised = Math.max(slot.promised, number)
        slot.accepted = { number, gate }
        if (action.durable) out.sync()
        out.send(from, { kind: 'accepted', flight, number, gate })
      },
    },
    no: {
      shortcut: 2,
      fields: { letter: messageField('prepare', 'accept') },
      label: () => say.no,
      consequence: (self, on) => say.promised(slotOf(self.disk, askOn(on)?.flight ?? 0).promised),
      isOffered: (_self, on) => askOn(on) !== undefined,
      refusal,
      perform(self, action, out) {
        const { from, ask } = askedIn(self, action.letter)
        const { kind, flight, number } = ask
        out.send(from, { kind: 'no', to: kind, flight, number, promised: slotOf(self.disk, flight).promised })
      },
    },
  }
}
