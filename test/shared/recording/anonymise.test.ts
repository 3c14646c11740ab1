import { describe, expect, test } from 'vitest'
import type { RecordingEntry } from '#shared/recording/format.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { createAnonymiser } from '#shared/recording/anonymise.ts'

const entry = (input: Input): RecordingEntry => ({ t: 'input', input })
const answer = (n: number, question: string, answerText: string, seat = 0): RecordingEntry =>
  entry({ kind: 'prediction', atMs: 500, seat, n, question, answer: answerText, confidence: 70 })

describe('anonymising a recording', () => {
  test('replaces questions and answers with numbers, keeping equal answers equal', () => {
    const strip = createAnonymiser()
    const stripped = [
      answer(3, 'Will Ada lead?', 'Ada'),
      answer(3, 'Will Ada lead?', 'Ben', 1),
      answer(3, 'Will Ada lead?', 'Ada', 2),
      answer(4, 'And now?', 'Ben'),
    ].map(strip)
    expect(stripped).toEqual([
      answer(3, 'Question 3', 'Answer 1'),
      answer(3, 'Question 3', 'Answer 2', 1),
      answer(3, 'Question 3', 'Answer 1', 2),
      answer(4, 'Question 4', 'Answer 1'),
    ])
  })

  test("empties a bookmark's note and keeps its time", () => {
    expect(createAnonymiser()(entry({ kind: 'bookmark', atMs: 900, text: 'Ada hesitates' }))).toEqual(
      entry({ kind: 'bookmark', atMs: 900, text: '' }),
    )
  })

  test('returns entries without free text unchanged', () => {
    const entries = [
      entry({ kind: 'bookmark', atMs: 1, text: '' }),
      entry({ kind: 'act', atMs: 5, seat: 0, action: { kind: 'start-election' } }),
      { t: 'watermark', toMs: 9 },
      { t: 'digest', fact: 999, digest: 'a' },
    ] as const
    expect(entries.every((item, index) => createAnonymiser()(item) === entries[index])).toBe(true)
  })
})
