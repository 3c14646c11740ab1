import type { DebriefWords } from './words/hindsight-en.ts'
import type { DebriefSpec, Review, Truth } from '../../sim/model/shown/screen.ts'
import type { QuorumStore, Self, Version } from './types.ts'
import { answered, copyOf, isNewer, knownHolders, newest, underOf } from './state.ts'
import { inReach, nodesWhere } from '../from-above.ts'
import { keysOf } from './types.ts'
import { secondsText } from '../../i18n/format.ts'

/** The number of a node's version of a key, as screens show it. */
export const counterOf = (self: Self, key: string): number => copyOf(self, key).version[0]

/** The node with the newest copy of a key; `own` where none is newer. */
const newestAt = ({ nodes }: Truth<QuorumStore>, own: Self, key: string): Self =>
  nodes.reduce((best, { self }) => (isNewer(copyOf(self, key).version, copyOf(best, key).version) ? self : best), own)

/** What a node believed and did, beside what was the case. */
export const debriefIn = ({ did, was, believed }: DebriefWords): DebriefSpec<QuorumStore> => ({
  review(self, action, truth) {
    if (action.kind === 'set-quorum') {
      const fitted = action.read + action.write > truth.nodes.length
      return {
        did: did.quorum(action.read, action.write, truth.nodes.length),
        was: fitted ? was.overlap : was.noOverlap,
        fitted,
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
        did: did.failed(secondsText(self.clockMs - request.atMs, 'whole')),
        was: was.reach(reached, nodes),
        fitted: reached < Math.max(read, write),
        weight: 7,
      }
    if (one === undefined) return null
    const { version } = one.chosen ?? newest(one)
    const heard = did.copies(answered(one), read)
    const first = newestAt(truth, self, key)
    const disks = nodesWhere(truth, node => !isNewer(version, copyOf(node.self, key).version)).length
    const spread = { was: was.disks(disks, nodes), fitted: disks >= write, weight: reached < nodes ? 6 : 3 }
    const freshness = (of: Version): Omit<Review, 'did'> =>
      isNewer(copyOf(first, key).version, of)
        ? { was: was.newer(first.id, counterOf(first, key)), fitted: false, weight: 1 }
        : { was: was.newest, fitted: true, weight: 2 }
    // With a quorum, a newer copy elsewhere is a write still under way: it may be missed.
    const isQuorum = answered(one) >= read
    const chosen = { ...freshness(version), ...(isQuorum ? { fitted: true } : {}) }
    switch (action.kind) {
      case 'store':
        return { did: did.store(key, heard), ...chosen }
      case 'write-back':
        // Needless, but no gamble.
        if (isQuorum && knownHolders(one) >= write) return null
        return { did: did.writeBack(key, heard), ...(isQuorum ? { ...spread, fitted: true, weight: 8 } : chosen) }
      case 'store-by-clock':
        return { did: did.byClock(key), ...freshness([self.clockMs, one.op]) }
      case 'reply-ok':
        return { did: did.stored(key, did.copies(one.acks.length, write)), ...spread }
      case 'reply-value':
        if (!isQuorum) return { did: did.read(key, heard), ...chosen }
        return {
          did: knownHolders(one) < write ? did.readUnsafe(key, knownHolders(one), write) : did.read(key, heard),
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
    return { was: was.holds(key, counterOf(peer, key)), differs: counterOf(peer, key) !== counterOf(self, key) }
  },
})
