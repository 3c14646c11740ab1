// Checks that colours, font sizes and durations are defined only in `client/style/tokens.css`.

import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

const client = join(REPO_ROOT, 'client')
const tokensFile = join('style', 'tokens.css')
const files = readdirSync(client, { recursive: true, encoding: 'utf8' }).filter(
  path => /\.(css|tsx)$/.test(path) && path !== tokensFile,
)

/** Literals that are allowed elsewhere. */
const allowed: readonly [file: string, text: string][] = [
  // A QR code must be dark on white in every theme.
  ['qr-code.tsx', '#fff'],
  ['qr-code.tsx', '#091318'],
  // A delay before the notice for old browsers, not an animation.
  ['base.css', 'not-running 1ms 8s'],
  // Likewise, a delay before the notice that a bot is playing.
  ['round.css', 'stand-in-comes 0s 1s'],
  // Likewise, a delay before the advice on the bots' slide.
  ['slides.css', 'slide-bots-advice 3s'],
  // The time for which presses are ignored, which must not shrink with reduced motion.
  ['student-debrief.css', 'ignore-pointer 0.6s'],
]

const colourNames =
  'black|white|red|green|blue|yellow|orange|purple|pink|grey|gray|silver|gold|cyan|magenta|navy|teal|maroon|olive|lime|aqua|fuchsia|brown'
/** Finds literal colours, font sizes and durations. Sizes that scale with the window (`clamp`) are exempt. */
function findLiterals(text: string, isStyle: boolean): string[] {
  const code = text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/url\([^)]*\)/g, '')
  const colours = [
    /(?<![\w&])#(?:[0-9a-f]{3,4}|[0-9a-f]{6}|[0-9a-f]{8})\b(?=["'; ),])/gi,
    /\b(?:rgb|hsl|hwb|lab|lch|oklab|oklch)a?\([^)]*\)/gi,
  ]
  const style = [
    new RegExp(`(?<=[:\\s,(])(?:${colourNames})(?=[;\\s,)])`, 'gi'),
    /\bfont(?:-size)?:[^;}]*?\b\d+(?:px|rem|pt)\b[^;}]*/g,
    /\b(?:animation|transition)[\w-]*:[^;}]*?\b[\d.]+m?s\b[^;}]*/g,
  ]
  return (isStyle ? [...colours, ...style] : colours)
    .flatMap(pattern => code.match(pattern) ?? [])
    .filter(literal => !literal.includes('clamp('))
}
const findings = (path: string, text: string): string[] =>
  findLiterals(text, path.endsWith('.css'))
    .filter(literal => !allowed.some(([file, part]) => path.endsWith(file) && literal.includes(part)))
    .map(literal => `${path}: ${literal}`)

describe('tokens', () => {
  test('finds the files to check', () => expect(files.length).toBeGreaterThan(60))
  test('no colour, font size or duration is defined outside tokens.css', () =>
    expect(files.flatMap(path => findings(path, readFileSync(join(client, path), 'utf8')))).toEqual([]))

  test.each([
    'a { color: #ff0000; }',
    'a { border: 1px solid #FFF }',
    'a { background: rgb(1 2 3 / 50%) }',
    'a { color: red; }',
    'a { background: linear-gradient(white, var(--ink)) }',
    'a { font-size: 14px; }',
    'a { font: 700 13px/1 var(--font) }',
    'a { transition: opacity 200ms; }',
    'a { animation: spin 1s infinite }',
  ])('flags %s', text => expect(findings('a.css', text)).toHaveLength(1))
  test.each([
    'a { color: var(--ink); width: 14px; }',
    'a { font: var(--w-text) var(--t-15)/1.3 var(--font); }',
    'a { font-size: clamp(64px, 8vw, 150px) }',
    'a { transition: width var(--m-move) var(--ease); }',
    '/* #fff */ #app { white-space: nowrap; }',
  ])('accepts %s', text => expect(findings('a.css', text)).toEqual([]))
  test('flags a colour in a component', () => expect(findings('a.tsx', '<path fill="#12ab34" />')).toHaveLength(1))

  test('sets every duration to zero for reduced motion', () => {
    const tokens = readFileSync(join(client, tokensFile), 'utf8')
    const [, reduced = ''] = /@media \(prefers-reduced-motion: reduce\) \{([\s\S]*?)\n\}/.exec(tokens) ?? []
    const durations = [...new Set(tokens.match(/--m-\w+(?=:)/g) ?? [])]
    expect(durations.length).toBeGreaterThan(4)
    expect(durations.filter(name => !reduced.includes(`${name}: 0ms`))).toEqual([])
  })
})
