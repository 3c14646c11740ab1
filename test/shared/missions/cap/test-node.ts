import { cap } from '#shared/missions/cap/index.ts'
import type { Action, CapTypes, Message, Operation, Reply, Request, Self } from '#shared/missions/cap/state.ts'
import { initialTimings } from '#shared/sim/create-world.ts'
import type { ActionSpec } from '#shared/sim/model/mission.ts'
import type { NodeId, Settings } from '#shared/sim/model/types.ts'

/** One node of three, without a simulation. The test delivers its messages. */
export interface TestNode {
  self: Self
  /** The messages that the node has sent, oldest first, and whether it called `sync` before each. */
  sent: { to: NodeId; message: Message; isAfterSync: boolean }[]
  replies: Reply[]
  perform(action: Action): void
  addRequest(operation: Operation): Request
  /** Delivers the last message that `peer` sent to this node, and returns its inbox number. */
  receiveFrom(peer: TestNode): number
}

export function createNode(id: NodeId, parameters: Settings['chosen'] = {}): TestNode {
  const peers = ['A', 'B', 'C'].filter(other => other !== id)
  const timings = { ...cap.setup.timings('L2'), ...initialTimings(cap, 'L2', 3, parameters) }
  const state = cap.protocol.initialState({
    id,
    peers,
    clockMs: 0,
    timings,
    restarted: false,
    rng: { between: () => 0 },
  })
  const self: Self = { id, peers, clockMs: 0, inbox: [], requests: [], timings, ...state }
  const sent: TestNode['sent'] = []
  const replies: Reply[] = []
  let requests = 0
  return {
    self,
    sent,
    replies,
    perform(action) {
      let isAfterSync = false
      const spec = cap.protocol.actions[action.kind] as ActionSpec<CapTypes, Action>
      spec.perform(self, action, {
        sync: () => void (isAfterSync = true),
        send: (to, message) => void sent.push({ to, message, isAfterSync }),
        reply(request, reply) {
          self.requests = self.requests.filter(other => other !== request)
          replies.push(reply)
        },
        redirect: () => undefined,
        choose: () => undefined,
      })
    },
    addRequest(operation) {
      const request = { n: ++requests, operation, atMs: self.clockMs, deadlineAtMs: self.clockMs + 30_000 }
      self.requests.push(request)
      return request
    },
    receiveFrom(peer) {
      const { message } = peer.sent.findLast(({ to }) => to === id)!
      cap.protocol.onDelivery(self, peer.self.id, message)
      return self.inbox.push({
        n: self.inbox.length + 1,
        from: peer.self.id,
        body: message,
        atMs: self.clockMs,
        handled: false,
      })
    },
  }
}

/** Delivers the gossip of `from` to `to`, which merges it. */
export function gossip(from: TestNode, to: TestNode): void {
  from.perform({ kind: 'gossip' })
  to.perform({ kind: 'merge', message: to.receiveFrom(from) })
}
