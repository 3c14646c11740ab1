import type { FactNo, SimMs } from '#shared/sim/model/types.ts'
import { Icon, Timeline } from '../../../components/index.ts'
import type { IconName } from '../../../components/index.ts'
import { PLAYBACK_SPEEDS } from '../../../model/replay/playback-clock.ts'
import type { PlaybackClock } from '../../../model/replay/playback-clock.ts'
import { LONG_ROUND_MS, timelinePartAt } from '../../../model/replay/activity.ts'
import { BAND_ROWS_MAX } from '../../../model/replay/replay.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as all } from '#text/replay'
import { ActivityBars, TimelineOverview } from './overview.tsx'
import type { MomentsState } from '../round/use-moments.ts'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.scrub

export interface ScrubberProps {
  round: ReplayRound
  player: PlaybackClock
  nowMs: SimMs
  index: FactNo
  onSeek: (ms: SimMs) => void
  onToggle: () => void
  onStep: (direction: 1 | -1) => void
  onViolation: (violation: number) => void
  moments: MomentsState
  /** When the open comparison diverges from the round, or null. */
  divergenceMs: SimMs | null
  onMoments: () => void
}

const minuteTicks = ({ fromMs, toMs }: { fromMs: SimMs; toMs: SimMs }): { atMs: SimMs; label: string }[] =>
  Array.from({ length: Math.floor(toMs / 60_000) - Math.ceil(fromMs / 60_000) + 1 }, (_, n) => ({
    atMs: (Math.ceil(fromMs / 60_000) + n) * 60_000,
    label: `${Math.ceil(fromMs / 60_000) + n}:00`,
  }))

/** The clock, the playback controls and the round's timeline. */
export function Scrubber({
  round,
  player,
  nowMs,
  index,
  onSeek,
  onToggle,
  onStep,
  onViolation,
  moments,
  divergenceMs,
  onMoments,
}: ScrubberProps) {
  const playing = player.playing.value
  const speed = player.speed.value
  const cycleSpeed = (): void =>
    player.setSpeed(
      PLAYBACK_SPEEDS[(PLAYBACK_SPEEDS.indexOf(speed) + 1) % PLAYBACK_SPEEDS.length] ?? 1,
      performance.now(),
    )
  const isLong = round.endMs > LONG_ROUND_MS
  const part = isLong ? timelinePartAt(nowMs, round.endMs) : { fromMs: 0, toMs: round.endMs }
  const markers = [
    ...moments.bookmarks.map(bookmark => ({
      key: `mark ${bookmark.isLocal} ${bookmark.atMs}`,
      atMs: bookmark.atMs,
      label: (bookmark.text === '' ? texts.mark : texts.markWithText)({
        clock: formatClock(bookmark.atMs),
        text: bookmark.text,
      }),
      icon: 'flag' as const,
    })),
    ...moments.questions.map(question => ({
      key: `asked ${question.n}`,
      atMs: question.atMs,
      label: texts.questionAsked({ clock: formatClock(question.atMs), question: question.question }),
      icon: 'help' as const,
    })),
  ]
  return (
    <section class={isLong ? 'scrub is-long' : 'scrub'} aria-label={texts.label}>
      <div class="scrub-clock">
        <time class="mono">{formatClock(nowMs)}</time>
        <b class="scrub-rate">{speed}x</b>
        <div class="scrub-keys">
          <IconButton icon="stepBack" label={texts.back} onPress={() => onStep(-1)} />
          <button
            type="button"
            class="scrub-play"
            aria-label={playing ? texts.pause : texts.play}
            title={playing ? texts.pause : texts.play}
            onClick={onToggle}
          >
            <Icon name={playing ? 'pause' : 'play'} sizePx={20} />
          </button>
          <IconButton icon="step" label={texts.on} onPress={() => onStep(1)} />
          <button type="button" class="scrub-speed" title={texts.speed} onClick={cycleSpeed}>
            <span class="sr-only">{texts.nextSpeed} </span>
            {speed}x
          </button>
          <IconButton icon="flag" label={texts.moments} opensDialog onPress={onMoments} />
          <span class="scrub-fact">{index < 0 ? texts.start : texts.fact({ n: index })}</span>
        </div>
      </div>
      <Timeline
        label={texts.line}
        durationMs={part.toMs - part.fromMs}
        fromMs={part.fromMs}
        endMs={round.endMs}
        bands={round.bands}
        cursorMs={nowMs}
        ticks={isLong ? minuteTicks(part) : round.ticks}
        bookmarks={markers}
        rowsMax={BAND_ROWS_MAX}
        onSeek={onSeek}
        violations={round.violations.map((violation, violationIndex) => ({
          key: String(violationIndex),
          atMs: violation.atMs,
          label: texts.broke({ invariant: violation.invariantName, clock: formatClock(violation.atMs) }),
        }))}
        onViolation={key => onViolation(Number(key))}
      >
        <ActivityBars round={round} fromMs={part.fromMs} toMs={part.toMs} />
        {divergenceMs !== null && divergenceMs >= part.fromMs && divergenceMs <= part.toMs && (
          <span
            class="timeline-parts"
            role="img"
            aria-label={all.fork.first({ clock: formatClock(divergenceMs) })}
            style={{ left: `${((divergenceMs - part.fromMs) / Math.max(1, part.toMs - part.fromMs)) * 100}%` }}
          >
            <Icon name="fork" sizePx={16} />
          </span>
        )}
      </Timeline>
      {isLong && (
        <TimelineOverview
          round={round}
          part={part}
          nowMs={nowMs}
          markerTimes={[...markers.map(({ atMs }) => atMs), ...(divergenceMs === null ? [] : [divergenceMs])]}
          onSeek={onSeek}
        />
      )}
    </section>
  )
}

interface IconButtonProps {
  icon: IconName
  label: string
  opensDialog?: true
  onPress: () => void
}

function IconButton({ icon, label, opensDialog, onPress }: IconButtonProps) {
  return (
    <button
      type="button"
      class="scrub-key"
      aria-label={label}
      title={label}
      aria-haspopup={opensDialog && 'dialog'}
      onClick={onPress}
    >
      <Icon name={icon} />
    </button>
  )
}
