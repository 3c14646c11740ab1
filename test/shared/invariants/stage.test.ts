import { describe, expect, test } from 'vitest'
import { script } from './stage.ts'
import type { Played, Step } from './stage.ts'

/** Lists the facts from `fromMs` on as `kind node`. */
const kinds = ({ facts }: Played, fromMs = 0): string[] =>
  facts
    .filter(fact => fact.atMs >= fromMs && fact.kind !== 'ended')
    .map(fact => `${fact.kind} ${fact.node ?? ''}`.trim())

describe('scripted runs', () => {
  test('a note produces one fact, and a message is sent and delivered', () => {
    expect(
      kinds(
        script({}, [
          { atMs: 1_000, at: 'A', note: { x: [1, null] } },
          { atMs: 2_000, at: 'A', sendTo: 'B', says: 'hello' },
        ]),
      ),
    ).toEqual(['acted A', 'acted A', 'sent A', 'delivered B'])
  })
  test('delivers a payload unchanged', () => {
    const says = { deep: [1, { er: null }], text: '"quoted"' }
    const { facts } = script({}, [{ atMs: 2_000, at: 'A', sendTo: 'B', says }])
    expect(facts.flatMap(fact => (fact.kind === 'delivered' ? [fact.body] : []))).toEqual([{ kind: 'told', says }])
  })
  test('only a synced write survives a power failure', () => {
    const steps = (sync: boolean): Step[] => [
      { atMs: 1_000, at: 'A', write: 'old', sync: true },
      { atMs: 2_000, at: 'A', write: 'new', sync },
      { atMs: 3_000, fault: 'p', type: 'power-cut', params: { nodes: ['A'] }, durationMs: 1_000 },
      { atMs: 5_000, at: 'A', write: 'later', sync: true },
    ]
    const stored = (played: Played): unknown[] =>
      played.facts.flatMap(fact => (fact.kind === 'stored' ? [fact.disk] : []))
    expect(stored(script({}, steps(true)))).toEqual([{ page: 'old' }, { page: 'new' }, { page: 'later' }])
    expect(stored(script({}, steps(false)))).toEqual([{ page: 'old' }, { page: 'later' }])
  })
  test('clients send requests in turn, which can be redirected and answered', () => {
    const { facts } = script(
      {},
      [
        { atMs: 3_000, pass: 'c0/1', to: 'C' },
        { atMs: 4_000, answer: 'c0/1', says: 7 },
        { atMs: 6_000, answer: 'c0/2', says: 8 },
      ],
      { asks: [['first', 'second']] },
    )
    expect(facts.flatMap(fact => (fact.kind === 'requested' ? [fact.operation] : [])).slice(0, 2)).toMatchObject([
      { says: 'first' },
      { says: 'first' },
    ])
    expect(facts.flatMap(fact => (fact.kind === 'replied' ? [[fact.node, fact.request, fact.reply]] : []))).toEqual([
      ['C', 'c0/1', { kind: 'answered', says: 7 }],
      ['B', 'c0/2', { kind: 'answered', says: 8 }],
    ])
  })
  test('a paused node performs its step when it resumes', () => {
    const { facts } = script({}, [
      { atMs: 1_000, fault: 'p', type: 'pause', params: { nodes: ['A'] }, durationMs: 5_000 },
      { atMs: 2_000, at: 'A', note: 'late' },
    ])
    expect(facts.find(fact => fact.kind === 'acted')?.atMs).toBe(6_000)
  })
  test('throws with the number of a step that is refused', () => {
    expect(() => script({}, [{ atMs: 1_000, at: 'A', sendTo: 'A', says: 1 }])).toThrow(
      'step 0 of the script cannot be done',
    )
    expect(() =>
      script({}, [
        { atMs: 1_000, fault: 'c', type: 'crash', params: { nodes: ['A'] }, durationMs: 5_000 },
        { atMs: 2_000, at: 'A', note: 1 },
      ]),
    ).toThrow('"code":"crashed"')
    expect(() => script({}, [{ atMs: 1_000, fault: 'c', type: 'no such', params: {}, durationMs: 5_000 }])).toThrow(
      'step 0',
    )
  })
})
