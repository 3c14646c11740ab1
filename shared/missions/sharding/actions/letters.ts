import { messageField } from '../../../sim/model/fields.ts'
import type { Effects } from '../../../sim/model/mission.ts'
import type { InboxMessage } from '../../../sim/model/types.ts'
import { isNew, newsIn, noteOwner, takenOf } from '../state.ts'
import type { Node, Shard, Sharding } from '../types.ts'
import type { ShardingWords } from '../words/en.ts'
import { isMessage, messageOf } from '../../usual/in-hand.ts'
import { isHandFree } from './in-hand.ts'
import type { On } from '../../usual/in-hand.ts'
import type { Specs } from './in-hand.ts'

/** Whether a "have" is about the very move that is under way. */
export const endsMove = ({ disk: { leaving } }: Node, { range, epoch }: { range: number; epoch: number }): boolean =>
  leaving?.shard.range === range && leaving.shard.epoch + 1 === epoch

/** The giver throws its copy away on this word, so the disk comes first. */
function sayHave({ from, body: { shard } }: InboxMessage<{ shard: Shard }>, out: Effects<Sharding>): void {
  out.sync()
  out.send(from, { kind: 'have', range: shard.range, epoch: shard.epoch })
}

/** The verbs for letters, and the map that is told to all. */
export function messageActions(
  say: ShardingWords['keys'],
): Specs<'take' | 'confirm' | 'forget' | 'forget-early' | 'learn' | 'tell'> {
  const isOpenMove = (self: Node, on: On<Sharding>): boolean => isHandFree(self) && isMessage(on, 'move') && !on.handled
  const forget = ({ disk }: Node, _action: object, out: Effects<Sharding>): void => {
    disk.leaving = null
    out.sync()
  }
  return {
    take: {
      shortcut: 8,
      fields: { letter: messageField('move') },
      label: () => say.take,
      consequence: () => say.servesIt,
      isOffered: isOpenMove,
      warning: (self, action) => (isNew(self, messageOf(self, action.letter, 'move').body.shard) ? null : say.oldCopy),
      perform(self, action, out) {
        const move = messageOf(self, action.letter, 'move')
        const { range, epoch, values } = move.body.shard
        const { disk, memory, clockMs } = self
        disk.held = [...disk.held.filter(one => one.range !== range), { range, epoch, values: { ...values } }].toSorted(
          (a, b) => a.range - b.range,
        )
        disk.taken[range] = Math.max(epoch, takenOf(self, range))
        // A range that comes back has arrived where it was sent, though the word of that was lost.
        if (disk.leaving?.shard.range === range && epoch > disk.leaving.shard.epoch) disk.leaving = null
        noteOwner(self, range, epoch, self.id)
        memory.busyAtMs = clockMs
        memory.deskFreeAtMs = Math.max(memory.deskFreeAtMs, clockMs)
        sayHave(move, out)
      },
    },
    confirm: {
      shortcut: 9,
      fields: { letter: messageField('move') },
      label: () => say.confirm,
      consequence: () => say.takesNothing,
      isOffered: isOpenMove,
      warning: (self, action) => (isNew(self, messageOf(self, action.letter, 'move').body.shard) ? say.lastCopy : null),
      perform: (self, action, out) => sayHave(messageOf(self, action.letter, 'move'), out),
    },
    forget: {
      shortcut: 8,
      fields: { letter: messageField('have') },
      label: () => say.forget,
      consequence: () => say.endsMove,
      isOffered: (self, on) => isHandFree(self) && isMessage(on, 'have') && endsMove(self, on.body),
      refusal: (self, action) =>
        endsMove(self, messageOf(self, action.letter, 'have').body) ? null : { code: 'nothing-leaves' },
      perform: forget,
    },
    'forget-early': { fields: {}, label: () => say.forget, isOffered: () => false, perform: forget },
    learn: {
      shortcut: 8,
      fields: { letter: messageField('map') },
      label: () => say.learn,
      consequence: () => say.higherWins,
      isOffered: (self, on) => isHandFree(self) && isMessage(on, 'map') && newsIn(self, on.body.map).length > 0,
      // No sync: what a power cut takes of it, the next map brings again.
      perform(self, action) {
        const { map } = messageOf(self, action.letter, 'map').body
        for (const range of newsIn(self, map)) noteOwner(self, range, map.epochs[range] ?? 0, map.owners[range] ?? '')
      },
    },
    tell: {
      shortcut: 9,
      fields: {},
      label: () => say.tell,
      consequence: () => say.toAll,
      isOffered: isHandFree,
      perform({ disk, memory, peers, clockMs }, _action, out) {
        const map = { owners: [...disk.map.owners], epochs: [...disk.map.epochs] }
        memory.toldAtMs = clockMs
        // A move that a power cut could still undo must not get into the maps of others.
        if (disk.leaving !== null) out.sync()
        for (const to of peers) out.send(to, { kind: 'map', map })
      },
    },
  }
}
