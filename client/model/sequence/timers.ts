// Places the timers of a lane, each in a row below its bar. A run is a line from its start to its end, which its
// text interrupts.

import { formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { overlaps } from '#shared/sim/model/view/board.ts'
import type { Bounds } from '#shared/sim/model/view/board.ts'
import { hasExpired } from '#shared/sim/model/view/sequence.ts'
import type { Lane, TimerRun } from '#shared/sim/model/view/sequence.ts'
import { texts } from '#text/sequence'
import { PADDING, SMALL_FONT, TIMER_HEIGHT, crosses, textWidth } from './geometry.ts'
import type { TextBox } from './geometry.ts'
import type { LabelSpace } from './labels.ts'
import type { Rows } from './rows.ts'
import { xAt } from './time-axis.ts'
import type { TimeAxis } from './time-axis.ts'

export interface PlacedTimerRun {
  box: Bounds
  hasExpired: boolean
  label: TextBox | null
}

type Obstacles = Pick<LabelSpace, 'taken' | 'lines'>

/** Returns the longest description that fits, as near to the end of the run as it can be without hiding a line. */
function placeText(label: string, run: TimerRun, box: Bounds, space: Obstacles): TextBox | null {
  const [fromMs, elapsedMs] = run.elapsedMs
  const values = { label, fromMs, elapsedMs, lengthMs: elapsedMs - fromMs, limitMs: run.limitMs }
  // The line of a run that was renewed, or whose clock jumped, is shorter than the time that has been counted.
  const candidates =
    fromMs > 0
      ? [texts.timer[hasExpired(run) ? 'lastPart' : 'part'](values), label]
      : hasExpired(run)
        ? [texts.timer.expired(values), label, formatSecondsWithUnit(run.limitMs, 'whole')]
        : [texts.timer.stopped(values), label]
  for (const text of run.isStretched ? [label] : candidates) {
    const width = textWidth(text, SMALL_FONT)
    const places: Bounds[] = []
    for (let right = box.right - PADDING - 2; right - width >= box.left + 2; right -= PADDING)
      places.push({ ...box, left: right - width, right })
    const free = places.filter(other => !space.taken.some(taken => overlaps(taken, other)))
    const place = free.find(other => !space.lines.some(line => crosses(line, other))) ?? free[0]
    if (place !== undefined) return { text, box: place }
  }
  return null
}

/** A run that ends like the one before it has no text, so that a steady heartbeat does not fill the row. */
export const placeTimers = (
  { node, timers = [] }: Lane,
  rows: Rows,
  axis: TimeAxis,
  space: Obstacles,
): PlacedTimerRun[] =>
  timers.flatMap(({ label, runs }, row) =>
    runs.map((run, index) => {
      const top = rows.laneOf(node).bottom + row * TIMER_HEIGHT + 1
      const box = { left: xAt(axis, run.fromMs), right: xAt(axis, run.toMs), top, bottom: top + TIMER_HEIGHT - 1 }
      const isRepeat = !hasExpired(run) && run.elapsedMs.join() === runs[index - 1]?.elapsedMs.join()
      return { box, hasExpired: hasExpired(run), label: isRepeat ? null : placeText(label, run, box, space) }
    }),
  )
