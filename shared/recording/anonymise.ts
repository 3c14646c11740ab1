// Removes free text from recordings. A recording has no student names, but the instructor's questions, their answers
// and bookmark notes could mention one. This text produces no facts, so removing it changes neither the history nor the
// digests.

import type { RecordingEntry } from './format.ts'

/**
 * Returns a function that anonymises one entry at a time. It empties bookmark notes and replaces questions and answers
 * with numbers, which are consistent across all recordings passed to the same function. Entries without free text are
 * returned unchanged.
 */
export function createAnonymiser(): (entry: RecordingEntry) => RecordingEntry {
  const answers = new Map<number, string[]>()
  return entry => {
    if (entry.t !== 'input') return entry
    const { input } = entry
    if (input.kind === 'bookmark') return input.text === '' ? entry : { t: 'input', input: { ...input, text: '' } }
    if (input.kind !== 'prediction') return entry
    const known = answers.get(input.n) ?? []
    if (!known.includes(input.answer)) known.push(input.answer)
    answers.set(input.n, known)
    return {
      t: 'input',
      input: { ...input, question: `Question ${input.n}`, answer: `Answer ${known.indexOf(input.answer) + 1}` },
    }
  }
}
