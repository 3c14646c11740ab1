import { describe, expect, test } from 'vitest'
import { explain } from '#shared/lesson/sheets/explain/sheet.ts'
import { wordCount } from '#shared/lesson/sheets/prose.ts'
import { reflection } from '#shared/lesson/sheets/reflection/sheet.ts'
import type { Count } from '#shared/lesson/sheets/worksheet.ts'
import { botsRound } from './bots-round.ts'

const lacking = (counts: Count[]): string[] => counts.flatMap(({ code, isMet }) => (isMet ? [] : [code]))
const wordsLong = (count: number): string => 'word '.repeat(count)

describe('the sheets that are a text', () => {
  test('words are what stands between blanks and has a letter or a figure', () => {
    expect(wordCount(' ¿Qué  pasó?\nNo-one - knows ... 42 ')).toBe(5)
  })

  test('an explanation has 200 words at most, and both terms, in either language', () => {
    const count = (text: string) => lacking(explain.count(explain.exampleGiven, { product: 'A shop', text }))
    expect(count(`Réplicas, shards ${wordsLong(198)}`)).toEqual([])
    expect(count(`Replication, fragmentos ${wordsLong(199)}`)).toEqual(['words'])
    expect(count('Replication and more replication')).toEqual(['terms'])
  })

  test('a reflection has 50 to 150 words, and begins with the question that was set', () => {
    const count = (words: number) =>
      lacking(reflection.count(reflection.exampleGiven, { question: 'order', text: wordsLong(words) }))
    expect([49, 50, 150, 151].map(count)).toEqual([['words'], [], [], ['words']])
    expect([undefined, 0, 3, 6].map(n => reflection.blank(reflection.exampleGiven, n).question)).toEqual([
      null,
      null,
      'old-value',
      null,
    ])
  })

  test('the copies out of reach are those beyond the cut, from either side of it', () => {
    const round = botsRound('quorum-store')
    const outOfReach = round.header.nodes.map(node => {
      const given = explain.given({ ...round, node })
      return given?.kind === 'copies' ? given.cut?.outOfReach : null
    })
    expect(outOfReach.map(String).toSorted()).toEqual(['2', '2', '2', '3', '3'])
  })

  test('the most expensive moment is a broken promise of the own node, with what had reached it before', () => {
    const played = botsRound('quorum-store', { rules: 'no-overlap' })
    const breach = played.facts.find(fact => fact.kind === 'breached' && fact.severity === 'severe')
    const node = breach?.because.flatMap(n => played.facts[n]?.node ?? [])[0] ?? ''
    const given = reflection.given({ ...played, node })
    expect(given).toMatchObject({ atMs: breach?.atMs, what: { kind: 'breach' }, node })
    expect(given?.heard).toHaveLength(4)
    for (const { peer, agoMs } of given?.heard ?? []) {
      const last = played.facts.findLast(
        fact => fact.n < (breach?.n ?? 0) && fact.kind === 'delivered' && fact.node === node && fact.from === peer,
      )
      expect(agoMs).toBe(last === undefined ? null : (breach?.atMs ?? 0) - last.atMs)
    }
    expect(reflection.given(botsRound('quorum-store', { chaos: 'none' }))).toBeNull()
  })
})
