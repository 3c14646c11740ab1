import type { DebriefWords } from './words/hindsight-en.ts'
import type { DebriefSpec, DecisionReview, GlobalState } from '../../sim/model/view/screen.ts'
import type { QuorumStore, Self, Version } from './types.ts'
import { answered, copyOf, isNewer, knownHolders, newest, underOf } from './state.ts'
import { inReach, nodesWhere } from '../from-above.ts'
import { keysOf } from './types.ts'
import { formatSecondsWithUnit } from '../../i18n/format.ts'

/** The number of a node's version of a key, as screens show it. */
export const counterOf = (self: Self, key: string): number => copyOf(self, key).version[0]

/** The node with the newest copy of a key; `own` where none is newer. */
const newestAt = ({ nodes }: GlobalState<QuorumStore>, own: Self, key: string): Self =>
  nodes.reduce((best, { self }) => (isNewer(copyOf(self, key).version, copyOf(best, key).version) ? self : best), own)

/** What a node believed and did, beside what was the case. */
export const debriefIn = ({ did, was, believed }: DebriefWords): DebriefSpec<QuorumStore> => ({
  review(self, action, truth) {
    if (action.kind === 'set-quorum') {
      const suitedActual = action.read + action.write > truth.nodes.length
      return {
        knowledge: did.quorum(action.read, action.write, truth.nodes.length),
        actual: suitedActual ? was.overlap : was.noOverlap,
        suitedActual,
        weight: 9,
      }
    }
    const request = 'request' in action ? self.requests.find(({ n }) => n === action.request) : undefined
    if (request === undefined) return null
    const { key, read, write } = request.operation
    const one = underOf(self, request.n)
    const nodes = truth.nodes.length
    const reached = inReach(truth, self.id).length
    if (action.kind === 'reply-fail')
      return {
        knowledge: did.failed(formatSecondsWithUnit(self.clockMs - request.atMs, 'whole')),
        actual: was.reach(reached, nodes),
        suitedActual: reached < Math.max(read, write),
        weight: 7,
      }
    if (one === undefined) return null
    const { version } = one.chosen ?? newest(one)
    const heard = did.copies(answered(one), read)
    const first = newestAt(truth, self, key)
    const disks = nodesWhere(truth, node => !isNewer(version, copyOf(node.self, key).version)).length
    const spread = { actual: was.disks(disks, nodes), suitedActual: disks >= write, weight: reached < nodes ? 6 : 3 }
    const freshness = (of: Version): Omit<DecisionReview, 'knowledge'> =>
      isNewer(copyOf(first, key).version, of)
        ? { actual: was.newer(first.id, counterOf(first, key)), suitedActual: false, weight: 1 }
        : { actual: was.newest, suitedActual: true, weight: 2 }
    // With a quorum, a newer copy elsewhere is a write still under way: it may be missed.
    const isQuorum = answered(one) >= read
    const chosen = { ...freshness(version), ...(isQuorum ? { suitedActual: true } : {}) }
    switch (action.kind) {
      case 'store':
        return { knowledge: did.store(key, heard), ...chosen }
      case 'write-back':
        // Needless, but no gamble.
        if (isQuorum && knownHolders(one) >= write) return null
        return {
          knowledge: did.writeBack(key, heard),
          ...(isQuorum ? { ...spread, suitedActual: true, weight: 8 } : chosen),
        }
      case 'store-by-clock':
        return { knowledge: did.byClock(key), ...freshness([self.clockMs, one.op]) }
      case 'reply-ok':
        return { knowledge: did.stored(key, did.copies(one.acks.length, write)), ...spread }
      case 'reply-value':
        if (!isQuorum) return { knowledge: did.read(key, heard), ...chosen }
        return {
          knowledge: knownHolders(one) < write ? did.readUnsafe(key, knownHolders(one), write) : did.read(key, heard),
          ...spread,
        }
      default:
        return null
    }
  },
  surprise(self, truth) {
    const [key] = keysOf(self)
    const first = newestAt(truth, self, key)
    const behind = counterOf(first, key) - counterOf(self, key)
    if (behind === 0) return null
    return {
      headline: [believed.copy(key, counterOf(self, key)), was.ahead(first.id, counterOf(first, key))],
      weight: (truth.link(first.id, self.id) === 'open' ? 10 : 65) + Math.min(behind, 10),
    }
  },
  peer(self, peer) {
    const [key] = keysOf(self)
    return { actual: was.holds(key, counterOf(peer, key)), differs: counterOf(peer, key) !== counterOf(self, key) }
  },
})
