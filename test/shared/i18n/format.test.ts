import { expect, test } from 'vitest'
import {
  formatList,
  capitalize,
  formatClock,
  formatPercent,
  formatSeconds,
  formatDuration,
  formatSecondsWithUnit,
} from '#shared/i18n/format.ts'
import type { ClockStyle, SecondsStyle } from '#shared/i18n/format.ts'
import { formattersFor } from '#shared/i18n/formatters.ts'

test.each<[string[], string]>([
  [[], ''],
  [['A'], 'A'],
  [['A', 'B'], 'A or B'],
  [['A', 'B', 'C'], 'A, B or C'],
])('formats the list %j as %j', (names, text) => expect(formatList(names, 'or')).toBe(text))

test('separates names that contain a comma with semicolons', () =>
  expect(formattersFor('en').list(['Ruiz, Ana', 'Bo'], 'commas')).toBe('Ruiz, Ana; Bo'))

test('capitalises the first character of any text', () => {
  expect(['élan', 'A', '', '3 nodes'].map(capitalize)).toEqual(['Élan', 'A', '', '3 nodes'])
})

test.each<[number, ClockStyle, string]>([
  [70_999.9, 'm:ss', '1:10'],
  [70_999.9, 'mm:ss', '01:10'],
  [70_999.9, 'mm:ss.t', '01:10.9'],
  [70_009, 'mm:ss.ttt', '01:10.009'],
  [6_000_000, 'mm:ss.t', '100:00.0'],
  [-5, 'm:ss', '0:00'],
])('formats the time %d in style %s as %s, rounding down', (ms, style, text) =>
  expect(formatClock(ms, style)).toBe(text),
)

test.each([
  [26_000, '0:26'],
  [25_001, '0:26'],
  [59_001, '1:00'],
  [-5, '0:00'],
])('formats a countdown of %d ms as %s, rounding up', (ms, text) => expect(formatDuration(ms)).toBe(text))

test.each<[number, SecondsStyle, string]>([
  [12_000, 'short', '12'],
  [2_450, 'short', '2.5'],
  [12_000, 'tenths', '12.0'],
  // As a float, 1.15 is slightly smaller, so `toFixed` alone would give 1.1.
  [1_150, 'tenths', '1.2'],
  [2_500, 'whole', '3'],
  [2_001, 'left', '3'],
  [-1, 'left', '0'],
  [9_940, 'running', '9.9'],
  [12_400, 'running', '12'],
  [-80, 'running', '0.0'],
  [2_554, 'hundredths', '2.55'],
  [12_345, 'exact', '12.345'],
])('formats %d ms in style %s as %s', (ms, style, text) => expect(formatSeconds(ms, style)).toBe(text))

test('formats seconds with their unit', () => {
  expect(formatSecondsWithUnit(2_500, 'short')).toBe('2.5 s')
  expect(formatSecondsWithUnit(12_000)).toBe('12 s')
})

test('formats percentages, showing 100 only for exactly 1 when rounding down', () => {
  expect([formatPercent(0.9512), formatPercent(0.05, 0), formatPercent(0.9999)]).toEqual(['95.1', '5', '100.0'])
  expect([formatPercent(0.9999, 1, 'down'), formatPercent(1, 1, 'down')]).toEqual(['99.9', '100.0'])
})
