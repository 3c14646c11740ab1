import { describe, expect, test } from 'vitest'
import { splitByTerms } from '#client/screens/round/glossary-text.tsx'

describe('glossary terms', () => {
  const glossary = { term: 'T', vote: 'V', 'split vote': 'S' }
  const matches = (text: string): string[] =>
    splitByTerms(text, glossary).flatMap(part => (part.meaning === null ? [] : [`${part.text}=${part.meaning}`]))

  test('matches whole words and plurals in any case, longest first', () => {
    expect(matches('One vote a term. Terms end; a split vote decides nothing. Determined voters.')).toEqual([
      'vote=V',
      'term=T',
      'Terms=T',
      'split vote=S',
    ])
  })

  test('matches terms that begin or end with non-ASCII letters', () => {
    const spanish = { réplica: 'R', quórum: 'Q', vector: 'V' }
    expect(
      splitByTerms('Réplicas y vectores: un quórum, y ninguna subréplica.', spanish).flatMap(({ term }) => term ?? []),
    ).toEqual(['réplica', 'vector', 'quórum'])
  })

  test('preserves the whole text and does not interpret markup', () => {
    for (const text of ['', 'vote', 'a <b>vote</b> & "term"', 'no such words (+?)'])
      expect(
        splitByTerms(text, glossary)
          .map(part => part.text)
          .join(''),
      ).toBe(text)
    expect(splitByTerms('a vote', {})).toEqual([{ text: 'a vote', term: null, meaning: null }])
  })
})
