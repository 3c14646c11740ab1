import { useEffect, useMemo, useState } from 'preact/hooks'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { PLAYBACK_SPEEDS, createPlaybackClock } from '../../../model/replay/playback-clock.ts'
import type { PlaybackClock } from '../../../model/replay/playback-clock.ts'
import { adjacentFact, factIndexAt } from '../../../model/replay/replay.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'

/** How often text and lists update during playback. The stage updates on every frame. */
const PANEL_REFRESH_MS = 100

/** The page's cursor: a time, and a fact index that distinguishes facts within one millisecond. */
export interface PageCursor {
  player: PlaybackClock
  playing: boolean
  nowMs: SimMs
  index: FactNo
  seek(ms: SimMs): void
  /** Pauses at a fact. */
  goTo(fact: FactNo): void
  /** Moves to the next or previous fact, of the selected node if there is one. */
  step(direction: 1 | -1): void
  /** Plays or pauses. */
  toggle(): void
  /** Selects the next faster or slower speed, if there is one. */
  changeSpeed(direction: 1 | -1): void
}

/** What every view of the round at the cursor is given. `node` is the selected node, if any. */
export interface CursorViewProps {
  round: ReplayRound
  cursor: PageCursor
  node: NodeId | null
}

/** Returns a cursor that begins at a time or at a fact. */
export function usePageCursor(round: ReplayRound, selectedNode: NodeId | null, start: SimMs | Fact): PageCursor {
  const startMs = typeof start === 'number' ? start : start.atMs
  const { facts } = round.replayed
  const clock = useMemo(() => createPlaybackClock(round.endMs, startMs), [round])
  const playing = clock.playing.value
  const [nowMs, setNowMs] = useState(startMs)
  const [pinned, setPinned] = useState<{ index: FactNo; atMs: SimMs } | null>(
    typeof start === 'number' ? null : { index: start.n, atMs: startMs },
  )
  const index = pinned !== null && pinned.atMs === nowMs ? pinned.index : factIndexAt(facts, nowMs)

  useEffect(() => {
    if (!playing) return
    const timer = setInterval(() => {
      const now = performance.now()
      const ms = clock.at(now)
      setNowMs(ms)
      if (ms >= round.endMs) clock.pause(now)
    }, PANEL_REFRESH_MS)
    return () => clearInterval(timer)
  }, [playing, clock])

  const seek = (ms: SimMs): void => {
    clock.seek(ms, performance.now())
    setPinned(null)
    setNowMs(clock.at(performance.now()))
  }
  const goTo = (fact: FactNo): void => {
    const atMs = facts[fact]?.atMs
    if (atMs === undefined) return
    clock.pause(performance.now())
    seek(atMs)
    setPinned({ index: fact, atMs })
  }
  return {
    player: clock,
    playing,
    nowMs,
    index,
    seek,
    goTo,
    step(direction) {
      const next = adjacentFact(facts, index, direction, selectedNode)
      if (next !== null) goTo(next)
      else if (direction === -1) {
        clock.pause(performance.now())
        seek(0)
      }
    },
    toggle() {
      const now = performance.now()
      if (playing) {
        clock.pause(now)
        setNowMs(clock.at(now))
      } else clock.play(now)
      setPinned(null)
    },
    changeSpeed(direction) {
      const next = PLAYBACK_SPEEDS[PLAYBACK_SPEEDS.indexOf(clock.speed.value) + direction]
      if (next !== undefined) clock.setSpeed(next, performance.now())
    },
  }
}
