import type { DebriefWords } from './words/hindsight-en.ts'
import type { Heartbeat } from './types.ts'
import type { DebriefSpec, GlobalState } from '../../sim/model/view/screen.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { nodesWhere } from '../from-above.ts'
import { formatSecondsWithUnit } from '../../i18n/format.ts'
import { silentMs, suspects } from './state.ts'

/** What keeps a peer's heartbeats from a node; `open` for nothing. */
export function causeOf(
  truth: GlobalState<Heartbeat>,
  peer: NodeId,
  to: NodeId,
): 'crashed' | 'paused' | 'cut' | 'held' | 'open' {
  const state = truth.nodes.find(({ self }) => self.id === peer)?.state ?? 'crashed'
  return state === 'ok' ? truth.link(peer, to) : state
}

/** The nodes that suspect a node. */
export const suspecting = (truth: GlobalState<Heartbeat>, node: NodeId): NodeId[] =>
  nodesWhere(truth, ({ self, state }) => state !== 'crashed' && suspects(self, node))

/** What a node believed and did, beside what was the case. */
export const debriefIn = ({ did, was, believed }: DebriefWords): DebriefSpec<Heartbeat> => ({
  review(self, action, truth) {
    if (action.kind === 'suspect' && !suspects(self, action.peer)) {
      const { peer } = action
      const cause = causeOf(truth, peer, self.id)
      return {
        knowledge: did.suspect(peer, formatSecondsWithUnit(silentMs(self, peer), 'whole')),
        actual: was[cause === 'open' ? 'late' : cause](peer),
        suitedActual: cause !== 'open',
        weight: cause === 'crashed' ? 5 : 7,
      }
    }
    const message = action.kind === 'trust' ? self.inbox.find(({ n }) => n === action.letter) : undefined
    if (message === undefined) return null
    const cause = causeOf(truth, message.from, self.id)
    return {
      knowledge: did.trust(message.from, formatSecondsWithUnit(self.clockMs - message.atMs, 'whole')),
      actual: was[cause](message.from),
      suitedActual: cause === 'open',
      weight: 2,
    }
  },
  surprise(self, truth) {
    const against = suspecting(truth, self.id)
    const [wronged] = nodesWhere(truth, ({ self: { id }, state }) => state === 'ok' && suspects(self, id))
    // A node that has just started again is not surprised that it was missed.
    if (against.length > 1 && against.every(peer => truth.link(self.id, peer) !== 'open'))
      return { headline: [believed.fine, was.suspectedBy(against)], weight: 70 + against.length }
    if (wronged === undefined) return null
    return {
      headline: [believed.suspected(wronged), was.alive(wronged)],
      weight: truth.link(wronged, self.id) === 'open' ? 45 : 65,
    }
  },
  peer: ({ id }, peer) => ({
    actual: suspects(peer, id) ? was.suspectedYou : was.trustedYou,
    differs: suspects(peer, id),
  }),
})
