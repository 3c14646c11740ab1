import type { FactNo, SimMs } from '#shared/sim/model/types.ts'
import { Icon, Timeline } from '../../../components/index.ts'
import type { IconName } from '../../../components/index.ts'
import { PLAYER_SPEEDS } from '../../../model/replay/player.ts'
import type { Player } from '../../../model/replay/player.ts'
import { LONG_MS, partAt } from '../../../model/replay/activity.ts'
import { BAND_ROWS_MAX } from '../../../model/replay/replay.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as all } from '../../../texts/replay.ts'
import { Activity, Overview } from './overview.tsx'
import type { MomentsHeld } from '../round/use-moments.ts'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.scrub

export interface ScrubProps {
  round: Round
  player: Player
  nowMs: SimMs
  index: FactNo
  onSeek: (ms: SimMs) => void
  onToggle: () => void
  onStep: (by: 1 | -1) => void
  onViolation: (violation: number) => void
  moments: MomentsHeld
  /** When the open comparison diverges from the round, or null. */
  partsMs: SimMs | null
  onMoments: () => void
}

const ticksOf = ({ fromMs, toMs }: { fromMs: SimMs; toMs: SimMs }): { atMs: SimMs; label: string }[] =>
  Array.from({ length: Math.floor(toMs / 60_000) - Math.ceil(fromMs / 60_000) + 1 }, (_, n) => ({
    atMs: (Math.ceil(fromMs / 60_000) + n) * 60_000,
    label: `${Math.ceil(fromMs / 60_000) + n}:00`,
  }))

/** The clock, the playback controls and the round's timeline. */
export function Scrub({
  round,
  player,
  nowMs,
  index,
  onSeek,
  onToggle,
  onStep,
  onViolation,
  moments,
  partsMs,
  onMoments,
}: ScrubProps) {
  const playing = player.playing.value
  const speed = player.speed.value
  const faster = (): void =>
    player.setSpeed(PLAYER_SPEEDS[(PLAYER_SPEEDS.indexOf(speed) + 1) % PLAYER_SPEEDS.length] ?? 1, performance.now())
  const isLong = round.endMs > LONG_MS
  const part = isLong ? partAt(nowMs, round.endMs) : { fromMs: 0, toMs: round.endMs }
  const marks = [
    ...moments.bookmarks.map(mark => ({
      key: `mark ${mark.own} ${mark.atMs}`,
      atMs: mark.atMs,
      label: texts.mark(formatClock(mark.atMs), mark.text),
      icon: 'flag' as const,
    })),
    ...moments.questions.map(one => ({
      key: `asked ${one.n}`,
      atMs: one.atMs,
      label: texts.questionAsked(formatClock(one.atMs), one.question),
      icon: 'help' as const,
    })),
  ]
  return (
    <section class={isLong ? 'scrub is-long' : 'scrub'} aria-label={texts.label}>
      <div class="scrub-clock">
        <time class="mono">{formatClock(nowMs)}</time>
        <b class="scrub-rate">{speed}x</b>
        <div class="scrub-keys">
          <Key icon="stepBack" label={texts.back} onPress={() => onStep(-1)} />
          <button
            type="button"
            class="scrub-play"
            aria-label={playing ? texts.pause : texts.play}
            title={playing ? texts.pause : texts.play}
            onClick={onToggle}
          >
            <Icon name={playing ? 'pause' : 'play'} sizePx={20} />
          </button>
          <Key icon="step" label={texts.on} onPress={() => onStep(1)} />
          <button type="button" class="scrub-speed" title={texts.speed} onClick={faster}>
            <span class="sr-only">{texts.nextSpeed} </span>
            {speed}x
          </button>
          <Key icon="flag" label={texts.moments} onPress={onMoments} />
          <span class="scrub-fact">{index < 0 ? texts.start : texts.fact(index)}</span>
        </div>
      </div>
      <Timeline
        label={texts.line}
        durationMs={part.toMs - part.fromMs}
        fromMs={part.fromMs}
        endMs={round.endMs}
        bands={round.bands}
        cursorMs={nowMs}
        ticks={isLong ? ticksOf(part) : round.ticks}
        marks={marks}
        rowsMax={BAND_ROWS_MAX}
        onSeek={onSeek}
        violations={round.violations.map((violation, at) => ({
          key: String(at),
          atMs: violation.atMs,
          label: texts.broke(violation.invariant, formatClock(violation.atMs)),
        }))}
        onViolation={key => onViolation(Number(key))}
      >
        <Activity round={round} fromMs={part.fromMs} toMs={part.toMs} />
        {partsMs !== null && partsMs >= part.fromMs && partsMs <= part.toMs && (
          <span
            class="timeline-parts"
            role="img"
            aria-label={all.fork.first(formatClock(partsMs))}
            style={{ left: `${((partsMs - part.fromMs) / Math.max(1, part.toMs - part.fromMs)) * 100}%` }}
          >
            <Icon name="fork" sizePx={16} />
          </span>
        )}
      </Timeline>
      {isLong && (
        <Overview
          round={round}
          part={part}
          nowMs={nowMs}
          marks={[...marks.map(({ atMs }) => atMs), ...(partsMs === null ? [] : [partsMs])]}
          onSeek={onSeek}
        />
      )}
    </section>
  )
}

function Key({ icon, label, onPress }: { icon: IconName; label: string; onPress: () => void }) {
  return (
    <button type="button" class="scrub-key" aria-label={label} title={label} onClick={onPress}>
      <Icon name={icon} />
    </button>
  )
}
