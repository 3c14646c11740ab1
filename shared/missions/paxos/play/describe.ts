import type { FactOf } from '../../../sim/model/facts.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { majority } from '../../kit/protocol.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { PaxosText } from '../en.ts'
import { acceptorState, knownChosen } from '../protocol.ts'
import type { Disk, PaxosFactTypes, PaxosTypes, Self } from '../state.ts'

type ViewText = PaxosText['view']

const studentView = (self: Self): StudentView => ({
  statePanel: [],
  peers: Object.fromEntries(self.peers.map(peer => [peer, lastHeardView(self.memory.lastHeard, peer)])),
})

function badge({ acceptorStates }: Disk, self: Self, t: ViewText): NodeBadge {
  const latest = acceptorStates.at(-1)
  // The memory of a crashed node is an empty object.
  const hasMemory = 'instances' in self.memory
  return {
    fill: latest === undefined ? 'empty' : latest.accepted === null ? 'third' : 'full',
    isLeader: false,
    label: latest === undefined ? '' : String(latest.promisedBallot),
    summary: t.badge(latest ?? null),
    quorumSize: majority(self),
    recentItems: acceptorStates
      .slice(-2)
      .toSorted((a, b) => a.flight - b.flight)
      .map(({ flight, accepted }) => [
        flight,
        accepted === null ? '–' : t.flights.proposal(accepted),
        accepted !== null && hasMemory && knownChosen(self, flight)?.value === accepted.value,
      ]),
  }
}

export const createView = (t: PaxosText): ViewDefinition<PaxosTypes> => ({
  student: self => studentView(self),
  describeMessage: (_self, { from, body }) => t.view.message(from, body),
  describeRequest: (_self, { operation }) => t.view.flight(operation.flight),
  describeReply: ({ flight, value }) => t.view.reply(flight, value),
  describeOperation: ({ flight, requestedValue }) => t.view.operation(flight, requestedValue),
  // A `stored` fact contains the state of all flights. As evidence for a violation, only that violation's flight is of
  // interest.
  describeFact: (fact, violation) =>
    fact.kind === 'stored' && violation !== undefined
      ? t.facts.stored(fact.node, acceptorState(fact.disk, Number(violation.values['flight'])))
      : describeMissionFact(t.facts, fact),
  describeWrongMove: ({ node, action }: FactOf<'acted', PaxosFactTypes>) =>
    action.decision ? t.wrongMove(node, action.decision, !('durable' in action) || action.durable) : null,
  badge: ({ disk }, self) => badge(disk, self, t.view),
})
