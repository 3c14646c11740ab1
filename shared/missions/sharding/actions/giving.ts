import { fail } from '../../../sim/model/assert.ts'
import { choiceField, peerField } from '../../../sim/model/fields.ts'
import type { Effects } from '../../../sim/model/mission.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { hasOffered, hasOneRange, isSilent, needy, sentOnTo, takers, waitingFor } from '../load.ts'
import { RANGES, heldOf, noteOwner, ownedBy } from '../state.ts'
import type { Node, Range, Sharding } from '../types.ts'
import type { ShardingWords } from '../words/en.ts'
import { isHandFree } from './in-hand.ts'
import type { Specs } from './in-hand.ts'

/** Of six keys one takes the sentence back. */
const PEER_KEYS_MAX = 5

/** Each peer in its own place. Where there are too many, the least fitting one has no key. */
const peerRow = ({ peers, memory: { hand } }: Node): (NodeId | null)[] =>
  peers.map(one => ((hand?.ranked.indexOf(one) ?? 0) < PEER_KEYS_MAX ? one : null))

/** Of six keys one offers help. Each of the others is for two ranges, first for that of its own number. */
const RANGES_OF_KEYS: readonly (readonly Range[])[] = [
  [1, 6],
  [2, 7],
  [3, 8],
  [4, 9],
  [5, 0],
]

/**
 * The own ranges on the keys 1 to 5, whatever their customers do. Of two that share a key the second gets a free one;
 * where a node has more than five, it gets one when another range has gone.
 */
function rangeRow(self: Node): (string | null)[] {
  const own = RANGES_OF_KEYS.map(ranges => ranges.filter(range => heldOf(self, range) !== undefined))
  const seconds = own.flatMap(ranges => ranges.slice(1))
  return own.map(([first]) => (first ?? seconds.shift())?.toString() ?? null)
}

/** The range that waits in the hand for its peer. */
export function rangeInHand({ memory: { hand } }: Node): number | null {
  return hand === null || hand.holds === 'help' ? null : hand.holds
}

/** Sends the range that leaves, once the disk knows that it has left. */
function sendLeaving({ disk: { leaving }, memory, clockMs }: Node, out: Effects<Sharding>): void {
  const { to, shard } = leaving ?? fail('no range leaves')
  memory.sentAtMs = clockMs
  memory.sends++
  out.sync()
  out.send(to, { kind: 'move', shard: { ...shard, epoch: shard.epoch + 1, values: { ...shard.values } } })
}

/** Two sentences of two presses each, "Give 9" "to B" and "Offer help" "to B", and the copy that is sent again. */
export function givingActions(
  say: ShardingWords['keys'],
): Specs<'pick' | 'give' | 'volunteer' | 'offer' | 'put-back' | 'repeat'> {
  return {
    pick: {
      shortcut: 1,
      fields: { range: choiceField(say.range, RANGES.map(String)) },
      label: () => say.pick,
      shortcutOptions: rangeRow,
      optionLabel: (self, range) => ({
        label: say.give(Number(range)),
        consequence: hasOneRange(self) ? say.onlyOne : say.waiting(waitingFor(self, Number(range))),
      }),
      isOffered: self => isHandFree(self) && self.disk.leaving === null && self.disk.held.length > 0,
      refusal(self, { range }) {
        if (self.disk.leaving !== null) return { code: 'one-at-a-time' }
        return heldOf(self, Number(range)) === undefined ? { code: 'not-here' } : null
      },
      perform(self, { range }) {
        self.memory.hand = { holds: Number(range), sinceMs: self.clockMs, ranked: takers(self) }
      },
    },
    give: {
      shortcut: 4,
      fields: { to: peerField() },
      label: () => say.handOver,
      shortcutOptions: peerRow,
      optionLabel: (self, to) => ({
        label: say.to(to),
        consequence: isSilent(self, to) ? say.silent : say.owns(ownedBy(self, to).length, hasOffered(self, to)),
      }),
      isOffered: self => rangeInHand(self) !== null,
      refusal: self => (rangeInHand(self) === null ? { code: 'nothing-in-hand' } : null),
      perform(self, { to }, out) {
        const { disk, memory } = self
        const shard = heldOf(self, rangeInHand(self) ?? -1) ?? fail('the range in hand is not held')
        disk.held = disk.held.filter(one => one !== shard)
        disk.leaving = { shard, to, isServed: false }
        noteOwner(self, shard.range, shard.epoch + 1, to)
        memory.hand = memory.crowdedAtMs = null
        memory.sends = 0
        delete memory.offeredAtMs[to]
        sendLeaving(self, out)
      },
    },
    volunteer: {
      shortcut: 6,
      fields: {},
      label: () => say.volunteer,
      consequence: () => say.toOnePeer,
      isOffered: isHandFree,
      perform(self) {
        self.memory.hand = { holds: 'help', sinceMs: self.clockMs, ranked: needy(self) }
      },
    },
    offer: {
      shortcut: 4,
      fields: { to: peerField() },
      label: () => say.offer,
      shortcutOptions: peerRow,
      optionLabel: (self, to) => ({
        label: say.to(to),
        consequence: isSilent(self, to) ? say.silent : say.sentThere(sentOnTo(self, to)),
      }),
      isOffered: ({ memory }) => memory.hand?.holds === 'help',
      refusal: ({ memory }) => (memory.hand?.holds === 'help' ? null : { code: 'nothing-in-hand' }),
      perform({ memory, clockMs }, { to }, out) {
        memory.hand = null
        memory.busyAtMs = clockMs
        memory.ownOffer = { to, atMs: clockMs }
        out.send(to, { kind: 'help' })
      },
    },
    'put-back': {
      shortcut: 3,
      fields: {},
      label: () => say.putBack,
      isOffered: self => !isHandFree(self),
      perform({ memory }) {
        memory.hand = null
      },
    },
    repeat: {
      shortcut: 1,
      fields: {},
      label: () => say.repeat,
      consequence: ({ disk }) => say.to(disk.leaving?.to ?? ''),
      isOffered: self => isHandFree(self) && self.disk.leaving !== null,
      refusal: ({ disk }) => (disk.leaving === null ? { code: 'nothing-leaves' } : null),
      perform: (self, _action, out) => sendLeaving(self, out),
    },
  }
}
