import { serverClock } from './probe.ts'
import type { ClockSeen, PictureSeen } from './findings.ts'
import { aboveScene } from '../../stage/sample.ts'
import type { StageHandle, StageScene } from '../../stage/scene.ts'

const tickMs = 100
/** Frames in this initial period are not counted, because the stage is still choosing its renderer. */
const settleMs = 4_000

/** Measures clock offset, clock jumps and timer stalls until stopped. */
export function watchClock(): { seen(): ClockSeen; stop(): void } {
  const difference = (): number => Date.now() - performance.now()
  const first = difference()
  let aheadMs: number | null = null
  let jumpedMs = 0
  let heldUpMs = 0
  let wasAway = document.hidden
  let lastMs = performance.now()
  void serverClock().then(answer => {
    aheadMs = answer?.aheadMs ?? null
  })
  const leave = (): void => {
    wasAway ||= document.hidden
  }
  document.addEventListener('visibilitychange', leave)
  const timer = setInterval(() => {
    heldUpMs = Math.max(heldUpMs, performance.now() - lastMs - tickMs)
    jumpedMs = Math.max(jumpedMs, Math.abs(difference() - first))
    lastMs = performance.now()
  }, tickMs)
  return {
    seen: () => ({ aheadMs, jumpedMs, heldUpMs, wasAway }),
    stop: () => {
      clearInterval(timer)
      document.removeEventListener('visibilitychange', leave)
    },
  }
}

/** Returns a sample scene without faults, so that the user does not mistake them for test results. */
function calmScene(): StageScene {
  const scene = aboveScene()
  return {
    ...scene,
    nodes: scene.nodes.map(node => ({ ...node, state: 'ok' as const, selected: false })),
    cuts: [],
    packets: scene.packets.filter(({ fate }) => fate === 'delivered'),
  }
}

/** Draws the game's stage into `container` and measures its frame rate while the page is visible. */
export function watchPicture(container: HTMLElement, theme: 'dark' | 'light'): { seen(): PictureSeen; stop(): void } {
  let stage: StageHandle | null = null
  let failed = false
  let stopped = false
  let frames = 0
  let countedMs = 0
  let lastMs: number | null = null
  let startMs = 0
  let frameRequest = 0
  const frame = (nowMs: number): void => {
    // Time during which the page was hidden is not counted.
    if (lastMs !== null && nowMs - startMs > settleMs) {
      frames += 1
      countedMs += nowMs - lastMs
    }
    lastMs = document.hidden ? null : nowMs
    frameRequest = requestAnimationFrame(frame)
  }
  const hide = (): void => {
    lastMs = null
  }
  document.addEventListener('visibilitychange', hide)
  import('../../stage/mount.ts')
    .then(({ mountStage }) => {
      if (stopped) return
      stage = mountStage(container, { scene: calmScene, theme })
      startMs = performance.now()
      frameRequest = requestAnimationFrame(frame)
    })
    .catch(() => {
      failed = true
    })
  return {
    seen: () => ({
      renderer: stage?.rendererName() ?? null,
      framesPerSecond: countedMs < 1_000 ? null : frames / (countedMs / 1_000),
      failed,
    }),
    stop: () => {
      stopped = true
      cancelAnimationFrame(frameRequest)
      document.removeEventListener('visibilitychange', hide)
      stage?.destroy()
      stage = null
    },
  }
}
