import { cap } from '#shared/missions/cap/index.ts'
import type { Action, Cap, Message, Operation, Reply, Request, Self } from '#shared/missions/cap/types.ts'
import { initialTimings } from '#shared/sim/create.ts'
import type { ActionSpec } from '#shared/sim/model/mission.ts'
import type { NodeId, Settings } from '#shared/sim/model/types.ts'

/** One node of three, without a world: a test carries its letters by hand. */
export interface Branch {
  self: Self
  /** What left it, oldest first, and whether a write was synced before that. */
  sent: { to: NodeId; message: Message; isAfterSync: boolean }[]
  replies: Reply[]
  does(action: Action): void
  isAsked(operation: Operation): Request
  /** Takes the last letter that a peer sent it, and returns its number. */
  hears(peer: Branch): number
}

export function branch(id: NodeId, chosen: Settings['chosen'] = {}): Branch {
  const peers = ['A', 'B', 'C'].filter(one => one !== id)
  const timings = initialTimings(cap, 'L2', 3, chosen)
  const state = cap.initialState(id, peers, 0, timings, false, { between: () => 0 })
  const self: Self = { id, peers, clockMs: 0, inbox: [], requests: [], timings, ...state }
  const sent: Branch['sent'] = []
  const replies: Reply[] = []
  let requests = 0
  return {
    self,
    sent,
    replies,
    does(action) {
      let isAfterSync = false
      const spec = cap.actions[action.kind] as ActionSpec<Cap, Action>
      spec.perform(self, action, {
        sync: () => void (isAfterSync = true),
        send: (to, message) => void sent.push({ to, message, isAfterSync }),
        reply(request, reply) {
          self.requests = self.requests.filter(one => one !== request)
          replies.push(reply)
        },
        redirect: () => undefined,
        choose: () => undefined,
      })
    },
    isAsked(operation) {
      const request = { n: ++requests, operation, atMs: self.clockMs, deadlineAtMs: self.clockMs + 30_000 }
      self.requests.push(request)
      return request
    },
    hears(peer) {
      const { message } = peer.sent.findLast(({ to }) => to === id)!
      cap.onDelivery(self, peer.self.id, message)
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

/** One node's news reaches another, which reconciles. */
export function tellsNews(from: Branch, to: Branch): void {
  from.does({ kind: 'news' })
  to.does({ kind: 'merge', letter: to.hears(from) })
}
