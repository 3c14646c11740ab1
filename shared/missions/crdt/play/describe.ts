import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { CrdtText } from '../en.ts'
import { tagName } from '../or-set.ts'
import { itemsOf, stateOf } from '../state.ts'
import type { CrdtFactTypes, CrdtTypes, Disk, Self } from '../state.ts'

type ViewText = CrdtText['view']

function studentView(self: Self, t: ViewText): StudentView {
  const { disk, memory, peers } = self
  return {
    statePanel: [
      ...itemsOf(disk).map(item => ({
        label: t.tagsOf(item),
        value: stateOf(disk, item).tags.map(tagName).join(', ') || t.noTags,
        where: 'disk' as const,
      })),
      { label: t.queued, value: String(memory.queue.length), where: 'memory' },
    ],
    peers: Object.fromEntries(peers.map(peer => [peer, lastHeardView(memory.lastHeard, peer)])),
  }
}

/** Shows the node's list, so that a class can compare the replicas. A crashed node's memory is an empty object. */
function badge({ disk, memory }: { disk: Disk; memory: Partial<Self['memory']> }, t: ViewText): NodeBadge {
  const queued = memory.queue?.length ?? 0
  return {
    fill: queued === 0 ? 'empty' : 'third',
    isLeader: false,
    label: queued === 0 ? '' : String(queued),
    summary: t.list(itemsOf(disk).filter(item => stateOf(disk, item).tags.length > 0)),
  }
}

/** In a witness, a disk write names the item of the violation. */
function describeFact(fact: Fact<CrdtTypes>, violation: FactOf<'violated'> | undefined, t: CrdtText): string | null {
  if (fact.kind !== 'stored') return describeMissionFact(t.facts, fact)
  const item = itemsOf(fact.disk).find(candidate => candidate === violation?.values['item'])
  return item === undefined ? null : t.stored(fact.node, item, stateOf(fact.disk, item))
}

function describeWrongMove({ node, action }: FactOf<'acted', CrdtFactTypes>, t: CrdtText['wrongMoves']): string | null {
  switch (action.kind) {
    case 'decide':
      return t[action.verdict](node, action)
    case 'answer':
      return t.answer(node, action)
    case 'sell':
      return t.sell(node)
    default:
      return null
  }
}

export const createView = (t: CrdtText): ViewDefinition<CrdtTypes> => ({
  student: self => studentView(self, t.view),
  describeMessage: (_self, { from, body }) => t.view.message(from, body.item, body.state),
  describeRequest: (_self, { operation }) => t.view.operation(operation),
  describeReply: t.view.reply,
  describeOperation: t.view.operation,
  describeFact: (fact, violation) => describeFact(fact, violation, t),
  describeWrongMove: (move: FactOf<'acted', CrdtFactTypes>) => describeWrongMove(move, t.wrongMoves),
  badge: state => badge(state, t.view),
})
