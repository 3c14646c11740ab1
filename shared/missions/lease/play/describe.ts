import type { FactOf } from '../../../sim/model/facts.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { LeaseText } from '../en.ts'
import { parseRole } from '../state.ts'
import type { LeaseFactTypes, LeaseTypes, ReceivedMessage, Self } from '../state.ts'

type ViewText = LeaseText['view']

function studentView(self: Self, t: ViewText): StudentView {
  return {
    statePanel: [],
    peers: Object.fromEntries(
      self.peers.map(peer => [peer, lastHeardView(self.memory.lastHeard, peer, t.role[parseRole(self.roles?.[peer])])]),
    ),
  }
}

function describeMessage({ from, body }: ReceivedMessage, t: ViewText['card']): string {
  switch (body.kind) {
    case 'acquire':
      return t.acquire(from)
    case 'queued':
      return t.wait(from, body.position)
    case 'granted':
      return t.granted(from, body.token)
    case 'release':
      return t.release(from, body.token)
    case 'read':
      return t.read(from, body.token)
    case 'write':
      return t.write(from, body.count, body.token)
    case 'read-reply':
      return t.readReply(from, body.count)
    case 'write-ack':
      return t.stored(from, body.count)
    case 'stale-token':
      return t.staleToken(from, body.token, body.fence)
  }
}

export const createView = ({ view: t, facts, describeWrongMove }: LeaseText): ViewDefinition<LeaseTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (_self, message) => describeMessage(message, t.card),
  describeRequest: () => t.command,
  describeReply: ({ count }) => t.reply(count),
  describeOperation: () => t.command,
  describeFact: fact => describeMissionFact(facts, fact),
  describeWrongMove: ({ node, action }: FactOf<'acted', LeaseFactTypes>) => describeWrongMove(node, action),
  badge({ disk, memory }, self): NodeBadge {
    const role = parseRole(self.role)
    // The memory of a crashed node is empty, so `lease` may be undefined.
    const token = { worker: memory.lease?.token, lock: disk.grant?.token, file: disk.fence }[role] ?? 0
    return {
      fill: role !== 'worker' ? 'third' : token === 0 ? 'empty' : 'full',
      isLeader: false,
      label: token === 0 ? '' : String(token),
      summary: token === 0 ? t.role[role] : t.roleWithToken[role](token),
    }
  },
})
