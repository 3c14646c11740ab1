import { useEffect, useMemo, useState } from 'preact/hooks'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { PLAYER_SPEEDS, player } from '../../../model/replay/player.ts'
import type { Player } from '../../../model/replay/player.ts'
import { factBeside, factIndexAt } from '../../../model/replay/replay.ts'
import type { Round } from '../../../model/replay/replay.ts'

/** How often text and lists update during playback. The stage updates on every frame. */
const PANEL_REFRESH_MS = 100

/** The page's cursor: a time, and a fact index that distinguishes facts within one millisecond. */
export interface PageCursor {
  player: Player
  playing: boolean
  nowMs: SimMs
  index: FactNo
  seek(ms: SimMs): void
  /** Pauses at a fact. */
  goTo(fact: FactNo): void
  /** Moves to the next or previous fact, of the selected node if there is one. */
  step(by: 1 | -1): void
  /** Plays or pauses. */
  toggle(): void
  /** Selects the next faster or slower speed, if there is one. */
  speed(by: 1 | -1): void
}

export function useCursor(round: Round, picked: NodeId | null): PageCursor {
  const { facts } = round.replayed
  const play = useMemo(() => player(round.endMs), [round])
  const playing = play.playing.value
  const [nowMs, setNowMs] = useState<SimMs>(0)
  const [pinned, setPinned] = useState<{ index: FactNo; atMs: SimMs } | null>(null)
  const index = pinned !== null && pinned.atMs === nowMs ? pinned.index : factIndexAt(facts, nowMs)

  useEffect(() => {
    if (!playing) return
    const timer = setInterval(() => {
      const now = performance.now()
      const ms = play.at(now)
      setNowMs(ms)
      if (ms >= round.endMs) play.pause(now)
    }, PANEL_REFRESH_MS)
    return () => clearInterval(timer)
  }, [playing, play])

  const seek = (ms: SimMs): void => {
    play.seek(ms, performance.now())
    setPinned(null)
    setNowMs(play.at(performance.now()))
  }
  const goTo = (fact: FactNo): void => {
    const atMs = facts[fact]?.atMs
    if (atMs === undefined) return
    play.pause(performance.now())
    seek(atMs)
    setPinned({ index: fact, atMs })
  }
  return {
    player: play,
    playing,
    nowMs,
    index,
    seek,
    goTo,
    step(by) {
      const next = factBeside(facts, index, by, picked)
      if (next !== null) goTo(next)
      else if (by === -1) {
        play.pause(performance.now())
        seek(0)
      }
    },
    toggle() {
      const now = performance.now()
      if (playing) {
        play.pause(now)
        setNowMs(play.at(now))
      } else play.play(now)
      setPinned(null)
    },
    speed(by) {
      const next = PLAYER_SPEEDS[PLAYER_SPEEDS.indexOf(play.speed.value) + by]
      if (next !== undefined) play.setSpeed(next, performance.now())
    },
  }
}
