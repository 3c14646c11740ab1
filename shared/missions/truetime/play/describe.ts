import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage } from '../../../sim/model/types.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import { masterTimestamp, uncertaintyOf } from '../clock.ts'
import type { Interval } from '../clock.ts'
import type { TrueTimeText } from '../en.ts'
import { intervalNow, uncommittedWrites } from '../queries.ts'
import { isMaster, keyOf, mastersAmong, nodesOf } from '../state.ts'
import type { Message, Self, TrueTimeFactTypes, TrueTimeTypes } from '../state.ts'

type ViewText = TrueTimeText['view']

const formatInterval = (interval: Interval | null, t: ViewText): string =>
  interval === null ? t.unknown : `[${interval.earliest}, ${interval.latest}]`

function statePanelOf(self: Self, t: ViewText): StudentView['statePanel'] {
  if (isMaster(self)) return [{ label: t.trueTime, value: String(masterTimestamp(self.clockMs)), where: null }]
  return [
    { label: t.interval, value: formatInterval(intervalNow(self), t), where: 'memory' },
    { label: t.lastUsed, value: String(self.disk.lastUsed), where: 'disk' },
    { label: t.ownKey(keyOf(self.id)), value: String(self.disk.versions.at(-1)?.value), where: 'disk' },
  ]
}

function studentView(self: Self, t: ViewText): StudentView {
  const { lastHeard } = self.memory
  const masters = mastersAmong(nodesOf(self))
  return {
    statePanel: statePanelOf(self, t),
    peers: Object.fromEntries(
      self.peers.map(peer => [peer, lastHeardView(lastHeard, peer, masters.includes(peer) ? t.master : null)]),
    ),
  }
}

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'time-request':
      return t.timeRequest(from)
    case 'time-reply':
      return t.timeReply(from, Math.floor(body.timeMs / 1_000))
    case 'read':
      return t.read(from, body.key, body.timestamp)
    case 'read-reply':
      return t.readReply(from, body.key, body.version.value)
  }
}

/** Shows the node's uncertainty, so that a class can watch it grow. */
function badge({ memory }: { memory: Partial<Self['memory']> }, self: Self, t: ViewText): NodeBadge {
  if (isMaster(self)) return { fill: 'full', isLeader: false, label: '', summary: t.master }
  // A crashed node's memory is an empty object.
  const interval = memory.bounds === undefined ? null : intervalNow(self)
  return {
    fill: interval === null || uncommittedWrites(self).length === 0 ? 'empty' : 'third',
    isLeader: false,
    label: '',
    summary: interval === null ? t.unknown : `± ${uncertaintyOf(interval)} s`,
  }
}

function describeWrongMove(
  { node, action }: FactOf<'acted', TrueTimeFactTypes>,
  t: TrueTimeText['wrongMoves'],
): string | null {
  switch (action.kind) {
    case 'assign':
      return action.timestamp <= action.lastUsed ? t.reusedTimestamp(node, action) : t.lowTimestamp(node, action)
    case 'commit':
      return t.earlyCommit(node, action)
    case 'answer-client':
    case 'answer-peer':
      return action.value === action.visible ? t.uncommittedRead(node, action) : t.wrongVersion(node, action)
    default:
      return null
  }
}

export const createView = (t: TrueTimeText): ViewDefinition<TrueTimeTypes> => ({
  student: self => studentView(self, t.view),
  describeMessage: (_self, message) => describeMessage(message, t.view),
  describeRequest: (_self, { operation }) => t.view.operation(operation),
  describeReply: t.view.reply,
  describeOperation: t.view.operation,
  describeFact: (fact: Fact<TrueTimeFactTypes>) => describeMissionFact(t.facts, fact),
  describeWrongMove: (move: FactOf<'acted', TrueTimeFactTypes>) => describeWrongMove(move, t.wrongMoves),
  badge: (state, self) => badge(state, self, t.view),
})
