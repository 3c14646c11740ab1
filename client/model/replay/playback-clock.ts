import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import type { SimMs } from '#shared/sim/model/types.ts'

/** In the order in which the speed button offers them. */
export const PLAYBACK_SPEEDS: readonly number[] = [1, 2, 4, 8, 0.5]

/** A clock that can play, pause and seek. The caller passes in the wall-clock time. */
export interface PlaybackClock {
  readonly playing: ReadonlySignal<boolean>
  readonly speed: ReadonlySignal<number>
  /** Increments on every seek or state change. While paused, `at` changes only when this does. */
  readonly version: ReadonlySignal<number>
  at(wallMs: number): SimMs
  play(wallMs: number): void
  pause(wallMs: number): void
  seek(ms: SimMs, wallMs: number): void
  setSpeed(speed: number, wallMs: number): void
}

/** Creates a clock that runs from `startMs` and stops at `endMs`. Playing from the end restarts it at 0. */
export function createPlaybackClock(endMs: SimMs, startMs: SimMs = 0): PlaybackClock {
  const playing = signal(false)
  const speed = signal(1)
  const version = signal(0)
  let base = { ms: startMs, wallMs: 0 }
  const at = (wallMs: number): SimMs =>
    Math.min(endMs, playing.value ? base.ms + Math.max(0, wallMs - base.wallMs) * speed.value : base.ms)
  const rebase = (ms: SimMs, wallMs: number): void => {
    base = { ms: Math.max(0, Math.min(endMs, ms)), wallMs }
    version.value++
  }
  return {
    playing,
    speed,
    version,
    at,
    play(wallMs) {
      rebase(at(wallMs) >= endMs ? 0 : at(wallMs), wallMs)
      playing.value = true
    },
    pause(wallMs) {
      rebase(at(wallMs), wallMs)
      playing.value = false
    },
    seek: rebase,
    setSpeed(next, wallMs) {
      rebase(at(wallMs), wallMs)
      speed.value = next
    },
  }
}
