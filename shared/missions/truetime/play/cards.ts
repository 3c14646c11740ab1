// The decision cards of `truetime`: a write's timestamp, its commit, and the answer to a read. A card names the
// request, and leaves it to the board to show what decides it. The buttons of all actions follow the cards.

import type { PlayText, TruetimeText } from '#text/missions/truetime'
import type { DecisionOption, IdleStatus, Situation } from '../../../sim/model/view/play.ts'
import { actionOption, awaitAll, waitOption } from '../../kit/play.ts'
import type { ActionButtons } from '../../kit/view.ts'
import {
  answerWith,
  earlierAnswerTo,
  eventOf,
  findNewWrite,
  findTask,
  findUncommittedWrite,
  forwardedReads,
  isDue,
  tasksOf,
  uncommittedWrites,
  versionAt,
  versionsOf,
} from '../queries.ts'
import type { KnownVersion, OpenRead, Task } from '../queries.ts'
import { isMaster, keyOf, mastersAmong, nodesOf, ownerOf, TIMESTAMP_SOURCES } from '../state.ts'
import type { Self, TrueTimeTypes } from '../state.ts'

type Card = Pick<Situation<TrueTimeTypes>, 'facts' | 'rule' | 'options'>

/**
 * Returns the version that is visible at a read's timestamp and an adjacent one, the older first, so that the correct
 * option is not always in the same position.
 */
function candidatesFor(self: Self, { timestamp }: OpenRead): KnownVersion[] {
  const versions = versionsOf(self)
  const visible = versionAt(versions, timestamp)
  const first = Math.min(
    versions.findIndex(version => version === visible),
    versions.length - 2,
  )
  return versions.slice(first, first + 2)
}

function cardFor(self: Self, task: Task, t: PlayText['cards']): Card {
  const key = keyOf(self.id)
  switch (task.step) {
    case 'assign':
      return {
        facts: t.writing({ key, value: task.value }),
        rule: t.assignRule,
        options: TIMESTAMP_SOURCES.map(source => ({
          id: source,
          label: t.sources[source],
          choice: { kind: 'assign', request: task.request.n, source },
        })),
      }
    case 'commit':
      return {
        facts: t.committing({ key, value: task.value, timestamp: task.timestamp }),
        rule: t.commitRule,
        options: [actionOption(t.commit, { kind: 'commit', request: task.request.n }), waitOption(t.wait)],
      }
    case 'answer': {
      const { event, timestamp } = task
      const answers = candidatesFor(self, task).map((version, index): DecisionOption<TrueTimeTypes> => ({
        id: index === 0 ? 'older' : 'newer',
        label: t.returnValue({ key, value: version.value }),
        choice: answerWith(task, version),
      }))
      return {
        facts:
          event.on === 'request'
            ? t.reading({ key, timestamp })
            : t.readingThrough({ node: event.message.from, key, timestamp }),
        rule: t.readRule,
        options: [...answers, waitOption(t.wait)],
      }
    }
  }
}

export const listSituations = (self: Self, t: PlayText['cards']): Situation<TrueTimeTypes>[] =>
  tasksOf(self).map(task => {
    const event = eventOf(task)
    const subject = event.on === 'request' ? event.request : event.message
    const card = cardFor(self, task, t)
    return {
      key: `${task.step} ${event.on} ${subject.n}`,
      revision: String(isDue(self, task)),
      event,
      sinceMs: subject.atMs,
      deadlineMs: event.on === 'request' ? event.request.deadlineAtMs : null,
      // Reads wait for a write, and its commit wait cannot end before it has a timestamp.
      unblocks: task.step !== 'answer',
      ...card,
      subject: card.facts,
    }
  })

/** Says what the node waits for: a time master, the end of commit wait, another key's owner, or a client. */
export function describeIdle(self: Self, t: PlayText['idle']): IdleStatus {
  const { bounds, polls } = self.memory
  if (bounds === null)
    return { ...t.noInterval, awaits: { nodes: polls.length > 0 ? mastersAmong(nodesOf(self)) : [], count: 1 } }
  const key = keyOf(self.id)
  const [write] = uncommittedWrites(self)
  if (write !== undefined)
    return {
      facts: t.commitWait.facts({ key, value: write.value, timestamp: write.timestamp }),
      note: t.commitWait.note,
    }
  if (tasksOf(self).length > 0) return { facts: t.openRequest({ key }), note: t.note }
  const remoteKey = forwardedReads(self)[0]?.request.operation.key
  if (remoteKey === undefined) return { facts: t.noClient({ key }), note: t.note }
  const node = ownerOf(remoteKey)
  return { facts: t.forwarded({ node, key: remoteKey }), note: t.note, awaits: awaitAll([node]) }
}

export const createButtons = ({ buttons: t, play }: TruetimeText): ActionButtons<TrueTimeTypes> => ({
  poll: { label: t.poll, isOffered: self => !isMaster(self) },
  'send-time': { label: t.sendTime },
  synchronize: { label: t.synchronize },
  'read-clock': {
    label: t.readClock,
    isOffered: ({ memory }, { n }) => memory.bounds !== null && !(n in memory.started),
  },
  assign: {
    label: t.assign,
    fields: { source: { label: t.sourceField, names: play.cards.sources } },
    isOffered: (self, { n }) => findNewWrite(self, n) !== undefined,
  },
  commit: {
    label: t.commit,
    isOffered: (self, { n }) => findUncommittedWrite(self, n) !== undefined,
  },
  'answer-client': {
    label: t.answerClient,
    fields: { value: { label: t.valueField } },
    isOffered: (self, { n }) => findTask(self, { request: n })?.step === 'answer',
  },
  'answer-peer': {
    label: t.answerPeer,
    fields: { value: { label: t.valueField } },
    isOffered: (self, message) => !message.handled && earlierAnswerTo(self, message) === undefined,
  },
  'repeat-answer': {
    label: t.repeatAnswer,
    isOffered: (self, message) => !message.handled && earlierAnswerTo(self, message) !== undefined,
  },
  'relay-answer': { label: t.relayAnswer },
  retransmit: { label: t.retransmit, isOffered: self => forwardedReads(self).length > 0 },
})
