import { durableField, messageField } from '../../../sim/model/fields.ts'
import type { Effects } from '../../../sim/model/mission.ts'
import { isMessage, messageOf } from '../../usual/in-hand.ts'
import type { On } from '../../usual/in-hand.ts'
import { backFrom, conflictIn, endOf, fits, keptBy } from '../log.ts'
import { commitUpTo, isLeader } from '../state.ts'
import type { Append, AppendMessage, ReplicatedLog, Self } from '../types.ts'
import type { LogWords } from '../words/en.ts'
import { write } from './specs.ts'
import type { Specs } from './specs.ts'

const isOpen = (on: On<ReplicatedLog>): on is AppendMessage => isMessage(on, 'append') && !on.handled

function cutOff(self: Self, append: Append): void {
  const { disk, memory } = self
  const kept = keptBy(disk.log, append)
  const dropped = disk.log.splice(kept)
  const cut = { index: kept + 1, atMs: self.clockMs }
  if (dropped.length === 0) return
  memory.lost = { ...cut, count: dropped.length }
  if (memory.commit > kept)
    memory.gone = { ...cut, commands: dropped.slice(0, memory.commit - kept).map(({ command }) => command) }
  for (const told of memory.told) told.isGone ||= (told.reply.index ?? 0) > kept
  memory.commit = Math.min(memory.commit, kept)
  for (const [peer, match] of Object.entries(memory.match)) memory.match[peer] = Math.min(match, kept)
}

function accept(self: Self, { from, body }: AppendMessage, isDurable: boolean, out: Effects<ReplicatedLog>): void {
  const { disk, memory } = self
  const known = Math.max(0, disk.log.length - body.prev.index)
  for (const command of body.commands.slice(known)) write(disk, body.of, command)
  if (body.commands.length > 0) memory.refused = null
  // What lies beyond the letter may be left over from another leader: the commit index says nothing of it.
  const same = Math.min(endOf(body), disk.log.length)
  commitUpTo(self, Math.min(body.commit, same))
  if (!isLeader(self)) memory.match[from] = Math.max(memory.match[from] ?? 0, same)
  if (isDurable) out.sync()
  out.send(from, { kind: 'ok', term: body.term, match: endOf(body) })
}

/** What a node does with a leader's letter. None of the three looks whether it is right to. */
export function followerActionsIn(say: LogWords['keys']): Specs<'take' | 'refuse' | 'cut'> {
  const misfit = ({ disk }: Self, append: Append): string | null =>
    append.term < disk.term ? say.termOver(append.term) : fits(disk.log, append) ? null : say.misfit(append.prev)
  return {
    take: {
      shortcut: 1,
      fields: { letter: messageField('append'), durable: durableField() },
      label: () => say.take,
      isOffered: (_self, on) => isOpen(on),
      warning(self, action) {
        const { body } = messageOf(self, action.letter, 'append')
        const conflict = conflictIn(self.disk.log, body)
        return misfit(self, body) ?? (conflict === null ? null : say.keepsOther(conflict))
      },
      perform: (self, action, out) => accept(self, messageOf(self, action.letter, 'append'), action.durable, out),
    },
    refuse: {
      shortcut: 2,
      fields: { letter: messageField('append') },
      label: () => say.refuse,
      isOffered: (_self, on) => isOpen(on),
      perform(self, action, out) {
        const { from, body } = messageOf(self, action.letter, 'append')
        const { term, log } = self.disk
        if (body.term === term && !fits(log, body))
          self.memory.refused = { term, letter: self.inbox.at(-1)?.n ?? action.letter }
        out.sync()
        out.send(from, { kind: 'no', term, prev: body.prev.index, back: backFrom(log, body) })
      },
    },
    cut: {
      shortcut: 3,
      fields: { letter: messageField('append'), durable: durableField() },
      label: () => say.cut,
      consequence: (self, on) =>
        isOpen(on) ? say.drops(keptBy(self.disk.log, on.body) + 1, self.disk.log.length) : '',
      isOffered: (self, on) =>
        isOpen(on) && on.body.commands.length > 0 && keptBy(self.disk.log, on.body) < self.disk.log.length,
      warning: (self, action) => misfit(self, messageOf(self, action.letter, 'append').body),
      perform(self, action, out) {
        const sent = messageOf(self, action.letter, 'append')
        cutOff(self, sent.body)
        accept(self, sent, action.durable, out)
      },
    },
  }
}
