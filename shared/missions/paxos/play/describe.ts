// Puts a node's badge, its messages, the facts and the violations into words.

import type { BadgesText, PaxosText, PlayText } from '#text/missions/paxos'
import { formatByKind } from '../../../i18n/message.ts'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { majority } from '../../kit/protocol.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { acceptorState, ballotOf, knownChosen } from '../protocol.ts'
import type { AcceptorState, Action, Gate, Message, PaxosTypes, Self } from '../state.ts'

const summaryOf = ({ flight, promisedBallot, accepted }: AcceptorState): Coded<BadgesText> =>
  accepted === null ? { code: 'promised', flight, ballot: promisedBallot } : { code: 'accepted', flight, ...accepted }

const badgeOfFlight = (state: AcceptorState | undefined): Badge<BadgesText> => ({
  fill: state === undefined ? 'empty' : state.accepted === null ? 'third' : 'full',
  label: state === undefined ? '' : String(state.promisedBallot),
  summary: state === undefined ? { code: 'noPromise' } : summaryOf(state),
})

/** Shows the acceptor's highest ballot for the newest flight, with the value if it has accepted that ballot. */
function lane({ disk }: Self): Lane<BadgesText> {
  const state = disk.acceptorStates.at(-1)
  if (state === undefined) return { fill: 'empty', label: '', summary: { code: 'noPromise' } }
  const { flight, promisedBallot, accepted } = state
  const label = `#${promisedBallot}`
  return accepted?.ballot === promisedBallot
    ? { fill: 'third', label, summary: { code: 'ballotAccepted', flight, value: accepted.value } }
    : { fill: 'empty', label, summary: { code: 'ballotPromised', flight } }
}

function badge(self: Self): Badge<BadgesText> {
  const { acceptorStates } = self.disk
  // The memory of a crashed node is an empty object.
  const hasMemory = 'instances' in self.memory
  return {
    ...badgeOfFlight(acceptorStates.at(-1)),
    quorumSize: majority(self),
    recentItems: acceptorStates
      .slice(-2)
      .toSorted((a, b) => a.flight - b.flight)
      .map(({ flight, accepted }) => [
        flight,
        accepted === null ? '–' : { code: 'proposal', ...accepted },
        accepted !== null && hasMemory && knownChosen(self, flight)?.value === accepted.value,
      ]),
  }
}

/** Returns a message's fields as its text names them. */
export function argumentsOf(message: Message, gates: PlayText['gates']) {
  if (message.kind !== 'promise') return 'value' in message ? { ...message, value: gates[message.value] } : message
  const { accepted } = message
  return { ...message, reportedValue: accepted && gates[accepted.value], reportedBallot: ballotOf(accepted) }
}

function describeDiskWrite(node: NodeId, { flight, promisedBallot, accepted }: AcceptorState, t: PaxosText): string {
  const { stored } = t.facts
  if (accepted === null) return stored.emptyPromise({ node, flight, promisedBallot })
  const describe = accepted.ballot === promisedBallot ? stored.acceptance : stored.promise
  return describe({ node, flight, promisedBallot, ballot: accepted.ballot, value: t.play.gates[accepted.value] })
}

function describeFact(fact: Fact<PaxosTypes>, violation: FactOf<'violated'> | undefined, t: PaxosText): string | null {
  const { gates } = t.play
  // A `stored` fact contains the state of all flights. As evidence for a violation, only that violation's flight is of
  // interest.
  if (fact.kind === 'stored' && violation !== undefined)
    return describeDiskWrite(fact.node, acceptorState(fact.disk, Number(violation.values['flight'])), t)
  return describeFactByKind(t.facts, fact, {
    action: (action: Action) => (action.kind === 'propose' ? { ...action, value: gates[action.value] } : action),
    message: (message: Message) => argumentsOf(message, gates),
  })
}

/** The values of a violation: the arguments of its `Sentence`, with gates where that takes their names. */
type Reported<Sentence extends (values: never) => string, Gates> = Parameters<Sentence>[0] & Gates

function invariantText({ invariants, play: { gates } }: PaxosText): ViewDefinition<PaxosTypes>['invariants'] {
  const { agreement, validity, 'chosen-before-said': chosenBeforeReply, 'adopt-highest': adoptHighest } = invariants
  const nameGate = ({ value }: { value: Gate }) => ({ value: gates[value] })
  type TwoGates<Between> = { between: Between; firstValue: Gate; secondValue: Gate }
  type Disagreement =
    | Reported<typeof agreement.twoReplies, TwoGates<'replies'>>
    | Reported<typeof agreement.twoMajorities, TwoGates<'majorities'>>
  return {
    ...invariants,
    agreement: {
      ...agreement,
      sentence(values: Disagreement) {
        const named = { ...values, firstValue: gates[values.firstValue], secondValue: gates[values.secondValue] }
        return named.between === 'replies' ? agreement.twoReplies(named) : agreement.twoMajorities(named)
      },
    },
    'chosen-before-said': withArguments(chosenBeforeReply, nameGate),
    'adopt-highest': withArguments(adoptHighest, (values: { value: Gate; reportedValue: Gate | null }) => ({
      ...nameGate(values),
      reportedValue: values.reportedValue && gates[values.reportedValue],
    })),
    validity: withArguments(validity, nameGate),
  }
}

export const createView = (t: PaxosText): ViewDefinition<PaxosTypes> => ({
  describeMessage: (_self, { from, body }) =>
    formatByKind(t.view.message, { ...argumentsOf(body, t.play.gates), from }),
  describeRequest: (_self, { operation }) => t.view.flight(operation),
  describeReply: ({ flight, value }) => t.view.reply({ flight, value: t.play.gates[value] }),
  describeOperation: ({ flight, requestedValue }) =>
    t.view.operation({ flight, requested: t.play.gates[requestedValue] }),
  describeFact: (fact, violation) => describeFact(fact, violation, t),
  badge,
  lane,
  badgeOfSubject: ({ acceptorStates }, subject) =>
    badgeOfFlight(acceptorStates?.find(({ flight }) => flight === Number(subject))),
  invariants: invariantText(t),
})
