// In the challenge of `election`, bars take the place of the timeline: the leaders' silences, against the timeout.

import type { PlayText } from '#text/missions/election'
import type { Board } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import { line, mark, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import { MANUAL_TIMEOUT_MS_MAX } from '../protocol.ts'
import { silentForMs } from '../silences.ts'
import type { Self } from '../state.ts'

const WIDE = { left: 760, width: 496, headlineY: 120, top: 190, pitch: 84, height: 30, headlinePx: 24 }
const COMPACT = { left: 8, width: 372, headlineY: 177, top: 205, pitch: 32, height: 9, headlinePx: 14 }

/** Draws the current silence and the latest ones. A line marks the timeout, and a band its random part. */
export function drawSilences(self: Self, { size }: Pick<BoardContext, 'size'>, t: PlayText['board']): Board {
  const { left, width, headlineY, top, pitch, height, headlinePx } = size.isCompact ? COMPACT : WIDE
  const { clusterTimeoutMs: minMs, timeoutMinMs, timeoutMaxMs } = self.timings
  const randomMs = timeoutMaxMs - timeoutMinMs
  const xOf = (ms: number): number => Math.round(width * Math.min(1, ms / (MANUAL_TIMEOUT_MS_MAX + randomMs)))
  const headline = t.clusterTimeout({ ms: minMs })
  const rows = [
    { ms: silentForMs(self), label: t.silence.current({ ms: silentForMs(self) }) },
    ...(self.memory.silences ?? []).toReversed().map(one => ({ ms: one.ms, label: t.silence[one.outcome](one) })),
  ]
  const headlineFont = { ...strong(headlinePx, 'accent-ink'), anchor: 'end' } as const
  return {
    summary: [headline, ...rows.map(({ label }) => label)].map(sentence => `${sentence}.`).join(' '),
    marks: [
      mark('headline', [left + width, headlineY], [text([0, 0], headline, headlineFont)]),
      ...rows.map(({ ms, label }, row) =>
        mark(
          `silence ${row}`,
          [left, top + row * pitch],
          [
            text([0, -0.8 * size.fontPxMin], label, { sizePx: size.fontPxMin, color: 'ink', anchor: 'start' }),
            rect([0, 0], width, height, { fill: 'ground' }),
            rect([xOf(minMs), 0], xOf(randomMs), height, { fill: 'accent', opacity: 0.3 }, 0),
            rect([0, height / 5], Math.max(1, xOf(ms)), 0.6 * height, { fill: 'ink-2' }),
            line([xOf(minMs), -2], [xOf(minMs), height + 2], { stroke: 'accent-ink', strokeWidth: 3 }),
          ],
        ),
      ),
    ],
  }
}
