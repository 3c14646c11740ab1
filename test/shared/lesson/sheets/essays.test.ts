import { describe, expect, test } from 'vitest'
import { explainWorksheet } from '#shared/lesson/sheets/explain/sheet.ts'
import { wordCount } from '#shared/lesson/sheets/prose.ts'
import { reflectionWorksheet } from '#shared/lesson/sheets/reflection/sheet.ts'
import type { Criterion } from '#shared/lesson/sheets/worksheet.ts'
import { botsRound } from './bots-round.ts'

const unmetCodes = (criteria: Criterion[]): string[] => criteria.flatMap(({ code, isMet }) => (isMet ? [] : [code]))
const textOfLength = (count: number): string => 'word '.repeat(count)

describe('essay worksheets', () => {
  test('count whitespace-separated words that contain a letter or digit', () => {
    expect(wordCount(' ¿Qué  pasó?\nNo-one - knows ... 42 ')).toBe(5)
  })

  test('an explanation needs both terms in either language, and at most 200 words', () => {
    const count = (text: string) =>
      unmetCodes(explainWorksheet.evaluate(explainWorksheet.examplePrefill, { product: 'A shop', text }))
    expect(count(`Réplicas, shards ${textOfLength(198)}`)).toEqual([])
    expect(count(`Replication, fragmentos ${textOfLength(199)}`)).toEqual(['words'])
    expect(count('Replication and more replication')).toEqual(['terms'])
  })

  test('a reflection needs 50 to 150 words, and starts with the assigned question', () => {
    const count = (length: number) =>
      unmetCodes(
        reflectionWorksheet.evaluate(reflectionWorksheet.examplePrefill, {
          question: 'order',
          text: textOfLength(length),
        }),
      )
    expect([49, 50, 150, 151].map(count)).toEqual([['words'], [], [], ['words']])
    expect(
      [undefined, 0, 3, 6].map(n => reflectionWorksheet.blank(reflectionWorksheet.examplePrefill, n).question),
    ).toEqual([null, null, 'old-value', null])
  })

  test('unreachable replicas are those on the other side of the partition', () => {
    const round = botsRound('quorum-store')
    const outOfReach = round.header.nodes.map(node => {
      const prefill = explainWorksheet.prefill({ ...round, node })
      return prefill?.kind === 'copies' ? prefill.partition?.outOfReach : null
    })
    expect(outOfReach.map(String).toSorted()).toEqual(['2', '2', '2', '3', '3'])
  })

  test("the worst moment is a violation involving the student's node, with what it had last heard", () => {
    const played = botsRound('quorum-store', { rules: 'no-overlap' })
    const violation = played.facts.find(fact => fact.kind === 'violated' && fact.severity === 'severe')
    const node = violation?.because.flatMap(n => played.facts[n]?.node ?? [])[0] ?? ''
    const prefill = reflectionWorksheet.prefill({ ...played, node })
    expect(prefill).toMatchObject({ atMs: violation?.atMs, incident: { kind: 'violation' }, node })
    expect(prefill?.lastHeard).toHaveLength(4)
    for (const { peer, agoMs } of prefill?.lastHeard ?? []) {
      const last = played.facts.findLast(
        fact => fact.n < (violation?.n ?? 0) && fact.kind === 'delivered' && fact.node === node && fact.from === peer,
      )
      expect(agoMs).toBe(last === undefined ? null : (violation?.atMs ?? 0) - last.atMs)
    }
    expect(reflectionWorksheet.prefill(botsRound('quorum-store', { chaos: 'none' }))).toBeNull()
  })
})
