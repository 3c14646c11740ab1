// The decision cards of `truetime`: a write's timestamp, its commit, and the answer to a read. A card names the
// request, and leaves it to the board to show what decides it.

import type { DecisionOption, Situation } from '../../../sim/model/view/play.ts'
import { waitOption } from '../../kit/play.ts'
import { answerWith, eventOf, isDue, tasksOf, versionAt, versionsOf } from '../queries.ts'
import type { KnownVersion, OpenRead, Task } from '../queries.ts'
import { keyOf, TIMESTAMP_SOURCES } from '../state.ts'
import type { Self, TrueTimeTypes } from '../state.ts'
import type { PlayText } from './en.ts'

type Card = Pick<Situation<TrueTimeTypes>, 'facts' | 'rule' | 'options'>

/** Returns the version that a read falls on and a neighbour, the older first. So either place can be the right one. */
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
        facts: t.writing(key, task.value),
        rule: t.assignRule,
        options: TIMESTAMP_SOURCES.map(source => ({
          id: source,
          label: t.sources[source],
          choice: { kind: 'assign', request: task.request.n, source },
        })),
      }
    case 'commit':
      return {
        facts: t.committing(key, task.value, task.timestamp),
        rule: t.commitRule,
        options: [
          { id: 'commit', label: t.commit, choice: { kind: 'commit', request: task.request.n } },
          waitOption(t.wait),
        ],
      }
    case 'answer': {
      const { event, timestamp } = task
      const answers = candidatesFor(self, task).map((version, index): DecisionOption<TrueTimeTypes> => ({
        id: index === 0 ? 'older' : 'newer',
        label: t.returnValue(key, version.value),
        choice: answerWith(task, version),
      }))
      return {
        facts:
          event.on === 'request' ? t.reading(key, timestamp) : t.readingThrough(event.message.from, key, timestamp),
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
    return {
      key: `${task.step} ${event.on} ${subject.n}`,
      revision: String(isDue(self, task)),
      event,
      sinceMs: subject.atMs,
      deadlineMs: event.on === 'request' ? event.request.deadlineAtMs : null,
      ...cardFor(self, task, t),
    }
  })
