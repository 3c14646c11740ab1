// Puts a node's state, its messages, the facts and the violations into words, for the instructor and the replay.

import type { BadgesText, FactsText, InvariantsText, TruetimeText, ViewText } from '#text/missions/truetime'
import { formatByKind } from '../../../i18n/message.ts'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { InvariantEntry, ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, describeTimer, lastHeardView, peerViews } from '../../kit/view.ts'
import { masterTimestamp, uncertaintyOf } from '../clock.ts'
import type { Interval } from '../clock.ts'
import { intervalNow, uncommittedWrites } from '../queries.ts'
import { isMaster, keyOf, mastersAmong, nodesOf } from '../state.ts'
import type { Message, Self, TrueTimeFactTypes, TrueTimeTypes } from '../state.ts'

const formatInterval = (interval: Interval | null, t: ViewText): string =>
  interval === null ? t.unknown : `[${interval.earliest}, ${interval.latest}]`

function statePanelOf(self: Self, t: ViewText): StudentView['statePanel'] {
  if (isMaster(self)) return [{ label: t.trueTime, value: String(masterTimestamp(self.clockMs)), where: null }]
  return [
    { label: t.interval, value: formatInterval(intervalNow(self), t), where: 'memory' },
    { label: t.lastUsed, value: String(self.disk.lastUsed), where: 'disk' },
    { label: t.ownKey({ key: keyOf(self.id) }), value: String(self.disk.versions.at(-1)?.value), where: 'disk' },
  ]
}

function studentView(self: Self, t: ViewText): StudentView {
  const { lastHeard } = self.memory
  const masters = mastersAmong(nodesOf(self))
  return {
    statePanel: statePanelOf(self, t),
    peers: peerViews(self, peer => lastHeardView(lastHeard, peer, masters.includes(peer) ? t.master : null)),
  }
}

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
  student: self => studentView(self, t.view),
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
