// Formatting for terminal output. It uses no colour, so piped output is identical.

import { formatPercent, formatSecondsWithUnit } from '#shared/i18n/format.ts'

/** Formats rows as aligned columns, without trailing spaces. `right` lists the indices of right-aligned columns. */
export function formatTable(rows: readonly (readonly string[])[], right: readonly number[] = []): string[] {
  const widths: number[] = []
  for (const row of rows)
    row.forEach((cell, column) => {
      widths[column] = Math.max(widths[column] ?? 0, cell.length)
    })
  return rows.map(row =>
    row
      .map((cell, column) => {
        const width = widths[column] ?? 0
        return right.includes(column) ? cell.padStart(width) : cell.padEnd(width)
      })
      .join('  ')
      .trimEnd(),
  )
}

/** Formats a count with its noun, e.g. `1 seed` or `1,299 facts`. */
export function formatCount(value: number, singular: string, plural = `${singular}s`): string {
  return `${formatInteger(value)} ${value === 1 ? singular : plural}`
}

/** Formats 1299 as `1,299`, regardless of the locale. */
export function formatInteger(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+(?!\d))/g, ',')
}

/** Formats a fraction as a percentage with one decimal. Rounds down, so that 100% always means all. */
export function formatShareAsPercent(part: number, total: number): string {
  return total === 0 ? '-' : `${formatPercent(part / total, 1, 'down')}%`
}

/** Formats a metric's value with its unit. */
export function formatMetric(value: number | null, unit: 'ms' | 'count' | 'percent'): string {
  if (value === null) return '-'
  return unit === 'ms'
    ? formatSecondsWithUnit(value, 'tenths')
    : unit === 'percent'
      ? `${value}%`
      : formatInteger(value)
}

/** Indents lines by two spaces. */
export const indented = (lines: readonly string[]): string[] => lines.map(line => `  ${line}`)

/**
 * Replaces control and bidirectional characters, so that text from an untrusted file cannot manipulate the terminal.
 */
export const sanitize = (text: string): string =>
  text.replace(/[^\P{Cc}\n]|[\u200e\u200f\u061c\u202a-\u202e\u2066-\u2069]/gu, '?')
