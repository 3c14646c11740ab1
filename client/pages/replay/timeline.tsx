import { useMemo } from 'preact/hooks'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { texts } from '#text/replay'
import { Icon } from '../../components/icon.tsx'
import { Timeline, ViolationGlyph } from '../../components/timeline/timeline.tsx'
import type { TimelineProps } from '../../components/timeline/timeline.tsx'
import { BAND_ROWS_MAX } from '../../model/replay/replay.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'

type RoundTimelineProps = { round: ReplayRound } & Pick<TimelineProps, 'cursorMs' | 'onSeek' | 'bookmarks'>

/** The whole round, with its faults, mistakes and violations. */
export function RoundTimeline({ round, ...props }: RoundTimelineProps) {
  const marks = useMemo(
    () => ({
      mistakes: round.mistakes.map(({ title, atMs }) => ({ atMs, label: texts.timeline.mistake({ title, atMs }) })),
      violations: round.replayed.violations.map(({ atMs, invariant }) => ({
        atMs,
        label: texts.timeline.violation({ invariant: invariantName(round.mission, invariant), atMs }),
      })),
    }),
    [round],
  )
  return (
    <>
      {marks.mistakes.length + marks.violations.length > 0 && (
        <p class="timeline-legend" aria-hidden="true">
          <Icon name="cross" sizePx={14} /> {texts.timeline.mistakes}
          <ViolationGlyph /> {texts.timeline.violations}
        </p>
      )}
      <Timeline
        label={texts.timeline.label}
        durationMs={round.endMs}
        bands={round.bands}
        ticks={round.ticks}
        rowsMax={BAND_ROWS_MAX}
        {...marks}
        {...props}
      />
    </>
  )
}
