import { describe, expect, test } from 'vitest'
import { describeDiagram } from '#client/model/sequence/text-form.ts'
import { STALE_READ } from './examples.ts'

const sentencesAt = (untilMs: number, covered: string[] = []): string[] =>
  describeDiagram({ diagram: STALE_READ, untilMs, focus: [], covered }).map(({ text }) => text)

describe('describeDiagram', () => {
  test('tells the events so far in order, and not the fate of a message in flight', () =>
    expect(sentencesAt(3_000).slice(-6)).toEqual([
      'Client 1 asks C: write 507.',
      'State of C: x = 507.',
      'Node C sends “store 507” to A. It is lost (partition).',
      'Node C sends “store 507” to B. It is lost (partition).',
      'Node C sends “store 507” to D. It is still in flight.',
      'Node C sends “store 507” to E. It is still in flight.',
    ]))

  test('says that a message was delayed', () =>
    expect(sentencesAt(52_000)).toContain('Node C sends “507” to A. It is delayed until 0:51.'))

  test('leaves out covered replies and marks', () => {
    const visible = sentencesAt(52_000, ['read', 'violation'])
    expect(sentencesAt(52_000).filter(text => !visible.includes(text))).toEqual([
      'Wrong result of “read x” for client 2: 205.',
      'Harm at A: stale read.',
    ])
  })
})
