import { formatCount, formatInteger } from '../print.ts'
import type { SwarmTotals } from './tally.ts'

/** The interval between redraws of the progress line on a terminal. */
export const TERMINAL_REDRAW_INTERVAL_MS = 200

/**
 * The destination of progress output. `everyMs` is the minimum interval between updates, and `write` writes to stderr.
 */
export interface ProgressTarget {
  isTerminal: boolean
  width: number
  everyMs: number
  write(text: string): void
}

/** Reports progress. On a terminal it redraws one line; otherwise it prints a new line periodically. */
export class ProgressReporter {
  readonly #target: ProgressTarget | null
  readonly #seeds: number
  readonly #startMs: number
  readonly #nowMs: () => number
  #lastMs: number
  #drawn = false

  /** A null `target` disables the output. `nowMs` must be a monotonic clock. */
  constructor(target: ProgressTarget | null, seeds: number, nowMs: () => number) {
    this.#target = target
    this.#seeds = seeds
    this.#nowMs = nowMs
    this.#startMs = nowMs()
    this.#lastMs = this.#startMs
  }

  show(totals: SwarmTotals): void {
    const nowMs = this.#nowMs()
    if (this.#target === null || nowMs - this.#lastMs < this.#target.everyMs) return
    this.#lastMs = nowMs
    const line = progressLine(totals, this.#seeds, nowMs - this.#startMs)
    this.#target.write(
      this.#target.isTerminal ? `\r\x1b[K${line.slice(0, Math.max(20, this.#target.width - 1))}` : `${line}\n`,
    )
    this.#drawn = this.#target.isTerminal
  }

  /** Erases the progress line from the terminal. */
  clear(): void {
    if (this.#drawn) this.#target?.write('\r\x1b[K')
    this.#drawn = false
  }
}

/** Formats a progress line, e.g. `eager: 3,200 of 10,000 seeds, 163 a second, quorum-to-lead 12, 42 s left`. */
export function progressLine(totals: SwarmTotals, seeds: number, elapsedMs: number): string {
  const perSecond = elapsedMs === 0 ? 0 : totals.seeds / (elapsedMs / 1_000)
  const violated = [...totals.invariants]
    .filter(([, total]) => total.violations > 0)
    .map(([id, total]) => `${id} ${formatInteger(total.violations)}`)
  return [
    `${totals.rules}: ${formatInteger(totals.seeds)} of ${formatCount(seeds, 'seed')}`,
    `${formatInteger(Math.round(perSecond))} a second`,
    ...(violated.length === 0 ? ['no violation'] : violated),
    ...(totals.errors.length === 0 ? [] : [`${formatInteger(totals.errors.length)} could not be played`]),
    ...(perSecond === 0 ? [] : [`${formatInteger(Math.ceil((seeds - totals.seeds) / perSecond))} s left`]),
  ].join(', ')
}
