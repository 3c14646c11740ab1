// Puts a node's badge, its messages, the facts and the violations into words, for the instructor and the replay.

import type { BadgesText, TruetimeText } from '#text/missions/truetime'
import { formatByKind } from '../../../i18n/message.ts'
import { fail } from '../../../sim/model/assert.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { uncertaintyOf } from '../clock.ts'
import { intervalNow, uncommittedWrites } from '../queries.ts'
import { isMaster, keyOf } from '../state.ts'
import type { Message, Self, TrueTimeFactTypes, TrueTimeTypes } from '../state.ts'

/** Returns a message's fields as its text names them. */
function argumentsOf(message: Message) {
  if (message.kind === 'time-reply') return { ...message, timestamp: Math.floor(message.timeMs / 1_000) }
  return message.kind === 'read-reply' ? { ...message, value: message.version.value } : message
}

/** Shows the node's uncertainty, and its oldest write in commit wait or else its newest version. */
function badge(self: Self): Badge<BadgesText> {
  const memory: Partial<Self['memory']> = self.memory
  if (isMaster(self)) return { fill: 'full', label: '', summary: { code: 'master' } }
  // A crashed node's memory is an empty object.
  const interval = memory.bounds === undefined ? null : intervalNow(self)
  if (interval === null) return { fill: 'empty', label: '±?', summary: { code: 'unknown' } }
  const [waiting] = uncommittedWrites(self)
  const { value, timestamp } = waiting ?? self.disk.versions.at(-1) ?? fail('an owner has no version')
  return {
    fill: waiting === undefined ? 'empty' : 'third',
    label: `±${uncertaintyOf(interval)} s`,
    summary: { code: waiting === undefined ? 'committed' : 'commitWait', key: keyOf(self.id), value, timestamp },
  }
}

/** Labels each write with its timestamp. The length of its commit wait shows the node's uncertainty. */
function lane(self: Self): Lane<BadgesText> {
  if (isMaster(self)) return { fill: 'empty', label: '', summary: { code: 'master' } }
  if (self.memory.bounds === null) return { fill: 'full', label: '', summary: { code: 'unknown' } }
  const [waiting] = uncommittedWrites(self)
  if (waiting !== undefined) return { fill: 'third', label: `@${waiting.timestamp}`, summary: { code: 'waiting' } }
  const { value, timestamp } = self.disk.versions.at(-1) ?? fail('an owner has no version')
  return { fill: 'empty', label: `@${timestamp}`, summary: { code: 'holds', key: keyOf(self.id), value } }
}

/** A violation of real-time order has `badClock` only if there was one. */
const clockArguments = (values: object) => ({ hasBadClock: 'badClock' in values })

const snapshotArguments = ({ value, other }: { value: number; other: number }) => ({ isTooNew: value === other })

export const createView = (t: TruetimeText): ViewDefinition<TrueTimeTypes> => ({
  describeMessage: (_self, { from, body }) => formatByKind(t.view.message, { ...argumentsOf(body), peer: from }),
  // A read's own timestamp replaces that of its version.
  describeReply: reply => formatByKind(t.view.reply, { ...reply.version, ...reply }),
  describeOperation: operation => formatByKind(t.view.operation, operation),
  describeFact: (fact: Fact<TrueTimeFactTypes>) => describeFactByKind(t.facts, fact, { message: argumentsOf }),
  badge,
  lane,
  invariants: {
    'external-consistency': withArguments(t.invariants['external-consistency'], clockArguments),
    'no-stale-read': withArguments(t.invariants['no-stale-read'], clockArguments),
    'snapshot-read': withArguments(t.invariants['snapshot-read'], snapshotArguments),
  },
})
