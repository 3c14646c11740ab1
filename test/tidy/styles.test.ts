// Finds styles that no page uses, or that ignore the browser's font size setting. The search is textual, so it errs on
// the side of keeping a style.
import { describe, expect, test } from 'vitest'
import { readFiles } from './sources.ts'

const readAll = (...patterns: string[]): string =>
  readFiles(...patterns)
    .map(({ text }) => text.replaceAll(/\/\*.*?\*\//gs, ''))
    .join('\n')

const captures = (text: string, pattern: RegExp): Set<string> =>
  new Set([...text.matchAll(pattern)].map(match => match[1] ?? ''))

/** Finds the classes of `css` that `code` neither names nor computes from a prefix, as in `is-${state}`. */
function findUnusedClasses(css: string, code: string): string[] {
  const names = captures(code, /([\w-]+)/g)
  const prefixes = [...captures(code, /(?<![\w-])([\w-]+-)\$\{/g)]
  const isComputed = (name: string): boolean =>
    prefixes.some(prefix => name.startsWith(prefix) && names.has(name.slice(prefix.length)))
  const selectors = [...captures(css, /(?<=^|[{};])([^{};]*)\{/g)].join(' ')
  return [...captures(selectors, /\.([a-z][\w-]*)/gi)].filter(name => !names.has(name) && !isComputed(name))
}

/** Finds the custom properties that `css` reads without a fallback, but that neither it nor `code` sets. */
function findUndefinedProperties(css: string, code: string): string[] {
  const defined = captures(`${css}\n${code}`, /(--[\w-]+)['":]/g)
  return [...captures(css, /var\((--[\w-]+)\)/g)].filter(name => !defined.has(name))
}

/** Finds the font sizes and breakpoints in px, except those in the units of a drawing's view box. */
const findPixelSizes = (css: string): string[] =>
  css.replace(/svg\[viewBox\] \{[^}]*\}/, '').match(/(?:\bfont(?:-size)?:|--t-[\w-]+:|@media)[^;{}]*\dpx/g) ?? []

describe('style sheets', () => {
  const css = readAll('client/**/*.css')
  const code = readAll('{client,scripts,server,shared}/**/*.{ts,tsx,html}')

  test('have no unused class', () => expect(findUnusedClasses(css, code)).toEqual([]))

  test('read no undefined custom property', () => expect(findUndefinedProperties(css, code)).toEqual([]))

  test('have no font size or breakpoint in px', () => expect(findPixelSizes(css)).toEqual([]))

  test.each([
    'a { font: 700 13px/1 serif }',
    'a { font-size: max(9px, 2vw) }',
    'a { --t-9: 9px }',
    '@media (width < 9px) {}',
  ])('reports the px in %s', text => expect(findPixelSizes(text)).toHaveLength(1))

  test('reports an unused class, but not a computed one', () =>
    expect(findUnusedClasses('.card.is-open, .old { top: 0 }', "`card is-${'open'}`")).toEqual(['old']))

  test('reports an undefined custom property', () =>
    expect(findUndefinedProperties('a { --a: 0; top: var(--a); left: var(--b) }', '')).toEqual(['--b']))
})
