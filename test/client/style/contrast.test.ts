// Checks the WCAG 2.2 contrast of every pair of colour tokens that appear together. Tokens are read from `tokens.css`,
// so a new one cannot be overlooked.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { top } from '../../tools/top.ts'

const css = readFileSync(join(top, 'client/style/tokens.css'), 'utf8')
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
    .map(at => Number.parseInt(hex.slice(at, at + 2), 16) / 255)
    .map(share => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4))
  return 0.2126 * r + 0.7152 * g + 0.0722 * b
}

function contrast(a: string, b: string): number {
  const [bright, dim] = [luminance(a), luminance(b)].sort((one, other) => other - one) as [number, number]
  return (bright + 0.05) / (dim + 0.05)
}

const SURFACES = ['ground', 'stage', 'panel', 'raised', 'lamp-wash', 'key'] as const
/** Text colours and their backgrounds, which need 4.5:1. */
const TEXT: readonly (readonly [string, readonly string[]])[] = [
  ['ink', SURFACES],
  ['ink-2', SURFACES],
  ['ink-3', SURFACES],
  ['fault', ['ground', 'stage', 'panel', 'fault-wash']],
  ['lamp-ink', SURFACES],
  ['on-lamp', ['lamp']],
  ['on-fault', ['fault']],
  ['on-packet', ['beat', 'answer', 'order']],
  ['on-ask', ['ask']],
  ['stage', ['customer', 'ink']],
  ['ground', ['ink', 'ink-2']],
]
/** Colours of control borders, lines and packets, which need 3:1. */
const SEEN: readonly (readonly [string, readonly string[]])[] = [
  ['edge', SURFACES],
  ['ask-line', ['ground', 'stage', 'panel']],
  ['fault', SURFACES],
  ['customer', ['ground', 'stage', 'panel']],
  ['beat', ['ground', 'stage', 'panel']],
  ['answer', ['ground', 'stage', 'panel']],
  ['order', ['ground', 'stage', 'panel']],
]
/**
 * Tokens that convey nothing alone: separators, dots, the gap in a tear, the light theme's packet outline, a yellow
 * button's side, and fills that have that outline.
 */
const CARRY_NOTHING = [
  'line',
  'fog',
  'fog-dot',
  'void',
  'packet-edge',
  'lamp',
  'lamp-side',
  'ask',
  'fault-wash',
  'lamp-wash',
]

function tooLow(theme: Theme, pairs: typeof TEXT, min: number): string[] {
  return pairs.flatMap(([front, backs]) =>
    backs.flatMap(back => {
      const ratio = contrast(theme[front] ?? '', theme[back] ?? '')
      return ratio >= min ? [] : [`${front} on ${back}: ${ratio.toFixed(2)}`]
    }),
  )
}

/**
 * Linear RGB matrices for protanopia, deuteranopia and tritanopia (Machado, Oliveira and Fernandes, 2009, severity 1).
 */
const SIGHTS = {
  protan: [0.152286, 1.052583, -0.204868, 0.114503, 0.786281, 0.099216, -0.003882, -0.048116, 1.051998],
  deutan: [0.367322, 0.860646, -0.227968, 0.280085, 0.672501, 0.047413, -0.01182, 0.04294, 0.968881],
  tritan: [1.255528, -0.076749, -0.178779, -0.078411, 0.930809, 0.147602, 0.004733, 0.691367, 0.3039],
} as const

function lab(hex: string, sight: readonly number[]): [number, number, number] {
  const linear = [1, 3, 5]
    .map(at => Number.parseInt(hex.slice(at, at + 2), 16) / 255)
    .map(share => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4))
  const [r = 0, g = 0, b = 0] = [0, 1, 2].map(row =>
    Math.max(
      0,
      Math.min(
        1,
        [0, 1, 2].reduce((sum, column) => sum + (sight[row * 3 + column] ?? 0) * (linear[column] ?? 0), 0),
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

  test('text has at least 4.5:1 contrast on its backgrounds', () => expect(tooLow(theme, TEXT, 4.5)).toEqual([]))
  test('graphics have at least 3:1 contrast on their backgrounds', () => expect(tooLow(theme, SEEN, 3)).toEqual([]))
  test('every colour token is checked or listed as decorative', () => {
    const met = new Set([...TEXT, ...SEEN].flatMap(([front, backs]) => [front, ...backs]))
    expect(
      Object.entries(theme)
        .filter(([token, value]) => value.startsWith('#') && !met.has(token) && !CARRY_NOTHING.includes(token))
        .map(([token]) => token),
    ).toEqual([])
  })
  test.each(Object.entries(SIGHTS))('message families and faults have distinct colours for %s vision', (_, sight) => {
    const kinds = ['beat', 'ask', 'answer', 'order', 'fault']
    const near: string[] = []
    for (const [at, one] of kinds.entries()) {
      for (const other of kinds.slice(at + 1)) {
        const a = lab(theme[one] ?? '', sight)
        const b = lab(theme[other] ?? '', sight)
        const apart = Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2])
        if (apart < 10) near.push(`${one} and ${other}: ${apart.toFixed(1)}`)
      }
    }
    expect(near).toEqual([])
  })
})

test('detects insufficient contrast', () => {
  expect(tooLow({ ...themeOf('dark'), 'ink-3': '#55666f' }, TEXT, 4.5).length).toBeGreaterThan(0)
  expect(contrast('#000000', '#ffffff')).toBe(21)
})
