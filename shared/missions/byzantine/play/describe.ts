import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { ByzantineText } from '../en.ts'
import { battleOf, isCommander, movesOf } from '../state.ts'
import type { ByzantineFactTypes, ByzantineTypes, Self } from '../state.ts'
import { tallyOf } from '../votes.ts'

type ViewText = ByzantineText['view']

function studentView(self: Self, t: ViewText): StudentView {
  const { sent, decision } = movesOf(self)
  const { attacks, total } = tallyOf(self)
  const votes = { label: t.attackVotes, value: t.outOf(attacks, total), where: 'memory' } as const
  return {
    statePanel: [
      { label: t.battle, value: String(battleOf(self)), where: null },
      { label: t.sent, value: t.orders[sent ?? 'none'], where: 'disk' },
      ...(isCommander(self) ? [] : [votes]),
      { label: t.decision, value: t.orders[decision ?? 'none'], where: 'disk' },
    ],
    peers: Object.fromEntries(self.peers.map(peer => [peer, lastHeardView(self.memory.lastHeard, peer)])),
  }
}

/** Shows only who commands and what the army does, because students may see the instructor's screen. */
function badge(self: Self, t: ViewText): NodeBadge {
  const { battle, decision } = movesOf(self)
  return {
    fill: decision === null ? 'empty' : 'full',
    isLeader: isCommander(self),
    label: '',
    summary: t.summary(battle, decision),
  }
}

function describeWrongMove({ node, action }: FactOf<'acted', ByzantineFactTypes>, t: ByzantineText['wrongMoves']) {
  if (action.kind === 'relay') return t.relay(node, action.order, action.held)
  if (action.kind === 'decide') return t[action.basis](node, action.order, action)
  return action.kind === 'set-threshold' ? t.threshold(node, action.votes) : null
}

export const createView = (t: ByzantineText): ViewDefinition<ByzantineTypes> => ({
  student: self => studentView(self, t.view),
  describeMessage: (_self, { from, body }) => t.view.message(from, body),
  describeRequest: (_self, { operation }) => t.view.request(operation.battle),
  describeReply: ({ order }) => t.view.orders[order],
  describeOperation: ({ battle }) => t.view.request(battle),
  describeFact: (fact: Fact<ByzantineFactTypes>) =>
    fact.kind === 'secret-roles'
      ? t.traitors(fact.period, Object.keys(fact.roles))
      : describeMissionFact(t.facts, fact),
  describeWrongMove: (move: FactOf<'acted', ByzantineFactTypes>) => describeWrongMove(move, t.wrongMoves),
  badge: ({ disk }, self) => badge({ ...self, disk }, t.view),
})
