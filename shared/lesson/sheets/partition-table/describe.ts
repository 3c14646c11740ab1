import { texts } from '#text/lesson/sheets/partition-table'
import { capitalize } from '../../../i18n/format.ts'
import { formatText } from '../../../i18n/message.ts'
import type { TextMessage } from '../../../i18n/message.ts'
import { holdersOf } from './schema.ts'
import type { ReplicaState, StateKind } from './schema.ts'

/** Describes a row's state in two sentences, with emphasis between asterisks. `own` is the reader's node. */
export function describeState(state: ReplicaState, own: string | null): string {
  const name = (node = ''): string => (node === own ? texts.ownNode : node)
  const { subject, other, isRefused } = state
  const { have, lack } = holdersOf(state)
  const values = {
    node: name(subject.coordinator),
    value: subject.value ?? texts.noValue,
    otherNode: name(other?.coordinator),
    otherValue: other?.value ?? texts.noValue,
    have: have.map(name),
    lack: lack.map(name),
  }
  const t = texts.sentences
  const unserved = isRefused ? t.failed : t.unanswered
  const sentences: { [Kind in StateKind]: TextMessage<typeof values>[] } = {
    behind: [t.behind, t.stored],
    'too-few': [t.only, t.stored],
    'old-read': [t.confirmed, t.staleRead],
    'half-done': [t.only, unserved],
    rivals: [t.twoWrites, t.concurrent],
    'done-untold': [t.had, unserved],
    'under-way': [t.onlySoFar, t.waiting],
    nowhere: [t.nowhere, unserved],
    healed: [t.healed, t.stillBehind],
  }
  return sentences[state.kind].map(sentence => capitalize(formatText(sentence, values))).join(' ')
}
