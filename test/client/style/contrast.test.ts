// Checks the WCAG 2.2 contrast of every pair of colour tokens that appear together. Tokens are read from `tokens.css`,
// so a new one cannot be overlooked.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

const css = readFileSync(join(REPO_ROOT, 'client/style/tokens.css'), 'utf8')
type Theme = { readonly [token: string]: string }

/** Returns a theme's tokens. Dark is the default, and light overrides it. */
function themeOf(name: 'dark' | 'light'): Theme {
  const block = (selector: string): Theme =>
    Object.fromEntries(
      [...(css.split(selector)[1]?.split('}')[0] ?? '').matchAll(/--([\w-]+):\s*([^;]+);/g)].map(([, token, value]) => [
        token,
        (value ?? '').trim(),
      ]),
    )
  const dark = block(":root,\n[data-theme='dark'] {")
  return name === 'dark' ? dark : { ...dark, ...block("\n[data-theme='light'] {") }
}

function luminance(hex: string): number {
  const [r = 0, g = 0, b = 0] = [1, 3, 5]
    .map(index => Number.parseInt(hex.slice(index, index + 2), 16) / 255)
    .map(share => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4))
  return 0.2126 * r + 0.7152 * g + 0.0722 * b
}

function contrast(a: string, b: string): number {
  const [bright, dim] = [luminance(a), luminance(b)].sort((first, other) => other - first) as [number, number]
  return (bright + 0.05) / (dim + 0.05)
}

const SURFACES = ['ground', 'stage', 'panel', 'raised', 'accent-wash', 'key'] as const
/** Text colours and their backgrounds, which need 4.5:1. */
const TEXT_PAIRS: readonly (readonly [string, readonly string[]])[] = [
  ['ink', [...SURFACES, 'state-active', 'state-rival']],
  ['ink-2', SURFACES],
  ['ink-3', SURFACES],
  ['fault', ['ground', 'stage', 'panel', 'fault-wash']],
  ['accent-ink', SURFACES],
  ['on-accent', ['accent']],
  ['on-fault', ['fault']],
  ['on-packet', ['beat', 'answer', 'order']],
  ['on-ask', ['ask']],
  ['stage', ['client', 'ink']],
  ['ground', ['ink', 'ink-2']],
]
/** Colours of control borders, lines and packets, which need 3:1. */
const GRAPHIC_PAIRS: readonly (readonly [string, readonly string[]])[] = [
  ['edge', SURFACES],
  ['ask-line', ['ground', 'stage', 'panel']],
  ['fault', SURFACES],
  ['client', ['ground', 'stage', 'panel']],
  ['beat', ['ground', 'stage', 'panel']],
  ['answer', ['ground', 'stage', 'panel']],
  ['order', ['ground', 'stage', 'panel']],
]
/**
 * Tokens that convey nothing alone: separators, dots, the gap in a partition line, the light theme's packet outline,
 * a yellow button's side, and fills that have that outline.
 */
const DECORATIVE_TOKENS = [
  'line',
  'fog',
  'fog-dot',
  'void',
  'packet-edge',
  'accent',
  'accent-side',
  'ask',
  'fault-wash',
  'accent-wash',
]

function lowContrastPairs(theme: Theme, pairs: typeof TEXT_PAIRS, min: number): string[] {
  return pairs.flatMap(([foreground, backgrounds]) =>
    backgrounds.flatMap(background => {
      const ratio = contrast(theme[foreground] ?? '', theme[background] ?? '')
      return ratio >= min ? [] : [`${foreground} on ${background}: ${ratio.toFixed(2)}`]
    }),
  )
}

/**
 * Linear RGB matrices for protanopia, deuteranopia and tritanopia (Machado, Oliveira and Fernandes, 2009, severity 1).
 */
const COLOUR_VISION_MATRICES = {
  protan: [0.152286, 1.052583, -0.204868, 0.114503, 0.786281, 0.099216, -0.003882, -0.048116, 1.051998],
  deutan: [0.367322, 0.860646, -0.227968, 0.280085, 0.672501, 0.047413, -0.01182, 0.04294, 0.968881],
  tritan: [1.255528, -0.076749, -0.178779, -0.078411, 0.930809, 0.147602, 0.004733, 0.691367, 0.3039],
} as const

function toCieLab(hex: string, matrix: readonly number[]): [number, number, number] {
  const linear = [1, 3, 5]
    .map(index => Number.parseInt(hex.slice(index, index + 2), 16) / 255)
    .map(share => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4))
  const [r = 0, g = 0, b = 0] = [0, 1, 2].map(row =>
    Math.max(
      0,
      Math.min(
        1,
        [0, 1, 2].reduce((sum, column) => sum + (matrix[row * 3 + column] ?? 0) * (linear[column] ?? 0), 0),
      ),
    ),
  )
  const root = (t: number): number => (t > 0.008856 ? Math.cbrt(t) : 7.787 * t + 16 / 116)
  const [x, y, z] = [
    (0.4124 * r + 0.3576 * g + 0.1805 * b) / 0.95047,
    0.2126 * r + 0.7152 * g + 0.0722 * b,
    (0.0193 * r + 0.1192 * g + 0.9505 * b) / 1.08883,
  ].map(root) as [number, number, number]
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)]
}

describe.each(['dark', 'light'] as const)('the %s theme', name => {
  const theme = themeOf(name)

  test('text has at least 4.5:1 contrast on its backgrounds', () =>
    expect(lowContrastPairs(theme, TEXT_PAIRS, 4.5)).toEqual([]))
  test('graphics have at least 3:1 contrast on their backgrounds', () =>
    expect(lowContrastPairs(theme, GRAPHIC_PAIRS, 3)).toEqual([]))
  test('every colour token is checked or listed as decorative', () => {
    const checked = new Set(
      [...TEXT_PAIRS, ...GRAPHIC_PAIRS].flatMap(([foreground, backgrounds]) => [foreground, ...backgrounds]),
    )
    expect(
      Object.entries(theme)
        .filter(([token, value]) => value.startsWith('#') && !checked.has(token) && !DECORATIVE_TOKENS.includes(token))
        .map(([token]) => token),
    ).toEqual([])
  })
  test.each(Object.entries(COLOUR_VISION_MATRICES))(
    'message families and faults have distinct colours for %s vision',
    (_, matrix) => {
      const kinds = ['beat', 'ask', 'answer', 'order', 'fault']
      const similar: string[] = []
      for (const [index, first] of kinds.entries()) {
        for (const other of kinds.slice(index + 1)) {
          const a = toCieLab(theme[first] ?? '', matrix)
          const b = toCieLab(theme[other] ?? '', matrix)
          const distance = Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2])
          if (distance < 10) similar.push(`${first} and ${other}: ${distance.toFixed(1)}`)
        }
      }
      expect(similar).toEqual([])
    },
  )
})

test('detects insufficient contrast', () => {
  expect(lowContrastPairs({ ...themeOf('dark'), 'ink-3': '#55666f' }, TEXT_PAIRS, 4.5).length).toBeGreaterThan(0)
  expect(contrast('#000000', '#ffffff')).toBe(21)
})
