import { texts } from '#text/lesson/sheets/partition-table'
import { capitalize } from '../../../i18n/format.ts'
import { formatText } from '../../../i18n/message.ts'
import type { TextMessage } from '../../../i18n/message.ts'
import { holdersOf } from './schema.ts'
import type { ReplicaState, StateKind } from './schema.ts'

/**
 * Returns a replica's version, such as `v9b`, or null if the worksheet has none. Stored work is recognised as an
 * example by its exact content, so the versions of examples are derived here: their larger values are the newer ones.
 */
export function formatVersion(state: ReplicaState, { value, version }: ReplicaState['far'][number]): string | null {
  if (!state.isExample) return version === undefined ? null : `v${version}`
  const values = new Set([...state.far, ...state.near].map(replica => Number(replica.value)))
  const olderCount = [...values].filter(other => other < Number(value)).length
  return state.kind === 'rivals' && olderCount > 0 ? `v2${value === state.newest ? 'b' : 'a'}` : `v${olderCount + 1}`
}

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
