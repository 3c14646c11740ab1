import { describe, expect, test } from 'vitest'
import { runScript } from './scripted-run.ts'
import type { ScriptedRun, Step } from './scripted-run.ts'

/** Lists the facts from `fromMs` on as `kind node`. */
const kinds = ({ facts }: ScriptedRun, fromMs = 0): string[] =>
  facts
    .filter(fact => fact.atMs >= fromMs && fact.kind !== 'ended')
    .map(fact => `${fact.kind} ${fact.node ?? ''}`.trim())

describe('scripted runs', () => {
  test('a note produces one fact, and a message is sent and delivered', () => {
    expect(
      kinds(
        runScript({}, [
          { atMs: 1_000, node: 'A', note: { x: [1, null] } },
          { atMs: 2_000, node: 'A', sendTo: 'B', payload: 'hello' },
        ]),
      ),
    ).toEqual(['acted A', 'acted A', 'sent A', 'delivered B'])
  })
  test('delivers a payload unchanged', () => {
    const payload = { deep: [1, { er: null }], text: '"quoted"' }
    const { facts } = runScript({}, [{ atMs: 2_000, node: 'A', sendTo: 'B', payload }])
    expect(facts.flatMap(fact => (fact.kind === 'delivered' ? [fact.body] : []))).toEqual([{ kind: 'told', payload }])
  })
  test('only a synced write survives a power failure', () => {
    const steps = (sync: boolean): Step[] => [
      { atMs: 1_000, node: 'A', write: 'old', sync: true },
      { atMs: 2_000, node: 'A', write: 'new', sync },
      { atMs: 3_000, fault: 'p', type: 'power-cut', params: { nodes: ['A'] }, durationMs: 1_000 },
      { atMs: 5_000, node: 'A', write: 'later', sync: true },
    ]
    const stored = (played: ScriptedRun): unknown[] =>
      played.facts.flatMap(fact => (fact.kind === 'stored' ? [fact.disk] : []))
    expect(stored(runScript({}, steps(true)))).toEqual([{ page: 'old' }, { page: 'new' }, { page: 'later' }])
    expect(stored(runScript({}, steps(false)))).toEqual([{ page: 'old' }, { page: 'later' }])
  })
  test('clients send requests in turn, which can be redirected and answered', () => {
    const { facts } = runScript(
      {},
      [
        { atMs: 3_000, pass: 'c0/1', to: 'C' },
        { atMs: 4_000, answer: 'c0/1', payload: 7 },
        { atMs: 6_000, answer: 'c0/2', payload: 8 },
      ],
      { requests: [['first', 'second']] },
    )
    expect(facts.flatMap(fact => (fact.kind === 'requested' ? [fact.operation] : [])).slice(0, 2)).toMatchObject([
      { payload: 'first' },
      { payload: 'first' },
    ])
    expect(facts.flatMap(fact => (fact.kind === 'replied' ? [[fact.node, fact.request, fact.reply]] : []))).toEqual([
      ['C', 'c0/1', { kind: 'answered', payload: 7 }],
      ['B', 'c0/2', { kind: 'answered', payload: 8 }],
    ])
  })
  test('a paused node performs its step when it resumes', () => {
    const { facts } = runScript({}, [
      { atMs: 1_000, fault: 'p', type: 'pause', params: { nodes: ['A'] }, durationMs: 5_000 },
      { atMs: 2_000, node: 'A', note: 'late' },
    ])
    expect(facts.find(fact => fact.kind === 'acted')?.atMs).toBe(6_000)
  })
  test('throws with the number of a step that is refused', () => {
    expect(() => runScript({}, [{ atMs: 1_000, node: 'A', sendTo: 'A', payload: 1 }])).toThrow(
      'step 0 of the script cannot be done',
    )
    expect(() =>
      runScript({}, [
        { atMs: 1_000, fault: 'c', type: 'crash', params: { nodes: ['A'] }, durationMs: 5_000 },
        { atMs: 2_000, node: 'A', note: 1 },
      ]),
    ).toThrow('"code":"crashed"')
    expect(() => runScript({}, [{ atMs: 1_000, fault: 'c', type: 'no such', params: {}, durationMs: 5_000 }])).toThrow(
      'step 0',
    )
  })
})
