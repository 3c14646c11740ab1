import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { extractPartialCode } from '#shared/classroom/class-code.ts'

const css = readFileSync(join(REPO_ROOT, 'client/style/tokens.css'), 'utf8')
const theme = (name: string) =>
  Object.fromEntries(
    [
      ...(css.split(`[data-theme='${name}'] {`)[1]?.split('\n}')[0] ?? '').matchAll(/--([\w-]+):\s*(#[0-9a-f]{6})/g),
    ].map(match => [match[1] ?? '', match[2] ?? '']),
  )

/** Returns the WCAG 2 contrast ratio. */
function contrast(a: string, b: string): number {
  const luminance = (colour: string) =>
    [1, 3, 5]
      .map(offset => Number.parseInt(colour.slice(offset, offset + 2), 16) / 255)
      .map(part => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4))
      .reduce((sum, part, index) => sum + part * ([0.2126, 0.7152, 0.0722][index] ?? 0), 0)
  const [high = 0, low = 0] = [luminance(a), luminance(b)].toSorted((x, y) => y - x)
  return (high + 0.05) / (low + 0.05)
}

test('black on white has a contrast of 21', () => expect(contrast('#000000', '#ffffff')).toBeCloseTo(21))

test.each(['dark', 'light'])('%s: text and control borders have enough contrast on every surface', name => {
  const colours = theme(name)
  const colourOf = (token: string): string => {
    const colour = colours[token]
    if (colour === undefined) throw new Error(`no --${token}`)
    return colour
  }
  for (const surface of ['ground', 'stage', 'panel', 'raised', 'accent-wash'].map(colourOf)) {
    for (const ink of ['ink', 'ink-2', 'ink-3', 'fault', 'beat', 'answer', 'order'])
      expect(contrast(colourOf(ink), surface), `${ink} on ${surface}`).toBeGreaterThanOrEqual(4.5)
    expect(contrast(colourOf('edge'), surface), `edge on ${surface}`).toBeGreaterThanOrEqual(3)
  }
  for (const [ink, fill] of [
    ['on-accent', 'accent'],
    ['on-packet', 'beat'],
    ['on-packet', 'answer'],
    ['on-packet', 'order'],
    ['on-ask', 'ask'],
    ['on-fault', 'fault'],
  ] as const)
    expect(contrast(colourOf(ink), colourOf(fill)), `${ink} on ${fill}`).toBeGreaterThanOrEqual(4.5)
})

test('reduces a pasted code to six valid characters', () => {
  expect(extractPartialCode(' k7m-4qx\n')).toBe('K7M4QX')
  expect(extractPartialCode('O0I1L')).toBe('')
  expect(extractPartialCode('ABCDEFGH')).toBe('ABCDEF')
})
