// Puts a node's badge, its messages, the facts and the violations into words, for the instructor and the replay.

import type { BadgesText, FactsText, InvariantsText, TruetimeText } from '#text/missions/truetime'
import { formatByKind } from '../../../i18n/message.ts'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeBadge } from '../../../sim/model/view/screen.ts'
import type { InvariantEntry, ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, describeTimer } from '../../kit/view.ts'
import { uncertaintyOf } from '../clock.ts'
import { intervalNow, uncommittedWrites } from '../queries.ts'
import { isMaster } from '../state.ts'
import type { Message, Self, TrueTimeFactTypes, TrueTimeTypes } from '../state.ts'

/** Returns a message's fields as its text names them. */
function argumentsOf(message: Message) {
  if (message.kind === 'time-reply') return { ...message, timestamp: Math.floor(message.timeMs / 1_000) }
  return message.kind === 'read-reply' ? { ...message, value: message.version.value } : message
}

/** Shows the node's uncertainty, so that a class can watch it grow. */
function badge({ memory }: { memory: Partial<Self['memory']> }, self: Self): NodeBadge<Coded<BadgesText>> {
  if (isMaster(self)) return { fill: 'full', isLeader: false, label: '', summary: { code: 'master' } }
  // A crashed node's memory is an empty object.
  const interval = memory.bounds === undefined ? null : intervalNow(self)
  return {
    fill: interval === null || uncommittedWrites(self).length === 0 ? 'empty' : 'third',
    isLeader: false,
    label: '',
    summary: interval === null ? { code: 'unknown' } : { code: 'uncertainty', seconds: uncertaintyOf(interval) },
  }
}

function describeFact(fact: Fact<TrueTimeFactTypes>, t: FactsText): string | null {
  if (fact.kind !== 'timer') return describeFactByKind(t, fact, { message: argumentsOf })
  return describeTimer(t.timerFired, fact)
}

/** Returns the text of an invariant about real-time order. Its violations have `badClock` only if there was one. */
const realTimeText = <Values extends object>(
  entry: Omit<InvariantEntry, 'sentence'> & { sentence(values: Values): string },
): InvariantEntry => ({
  ...entry,
  sentence: (values: Values) => entry.sentence({ ...values, hasBadClock: 'badClock' in values }),
})

const snapshotText = (entry: InvariantsText['snapshot-read']): InvariantEntry => ({
  ...entry,
  sentence: (values: Parameters<typeof entry.sentence>[0]) =>
    entry.sentence({ ...values, isTooNew: values.value === values.other }),
})

export const createView = (t: TruetimeText): ViewDefinition<TrueTimeTypes> => ({
  describeMessage: (_self, { from, body }) => formatByKind(t.view.message, { ...argumentsOf(body), peer: from }),
  describeRequest: (_self, { operation }) => formatByKind(t.view.operation, operation),
  // A read's own timestamp replaces that of its version.
  describeReply: reply => formatByKind(t.view.reply, { ...reply.version, ...reply }),
  describeOperation: operation => formatByKind(t.view.operation, operation),
  describeFact: (fact: Fact<TrueTimeFactTypes>) => describeFact(fact, t.facts),
  badge,
  invariants: {
    'external-consistency': realTimeText(t.invariants['external-consistency']),
    'no-stale-read': realTimeText(t.invariants['no-stale-read']),
    'snapshot-read': snapshotText(t.invariants['snapshot-read']),
  },
})
