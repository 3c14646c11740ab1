import { measureClockOffset } from './connection-probe.ts'
import type { ClockMeasurement, RenderingMeasurement } from './findings.ts'
import { sampleScene } from '../../stage/sample.ts'
import type { StageHandle, StageScene } from '../../stage/scene.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/preflight'

const TICK_MS = 100
/** Frames in this initial period are not counted, because the stage is still choosing its renderer. */
const SETTLE_MS = 4_000

/** Measures clock offset, clock jumps and timer stalls until stopped. */
export function probeClock(): { measurement(): ClockMeasurement; stop(): void } {
  const difference = (): number => Date.now() - performance.now()
  const initialDifference = difference()
  let clockOffsetMs: number | null = null
  let jumpedMs = 0
  let longestStallMs = 0
  let wasHidden = document.hidden
  let lastMs = performance.now()
  void measureClockOffset().then(answer => {
    clockOffsetMs = answer?.clockOffsetMs ?? null
  })
  const onVisibilityChange = (): void => {
    wasHidden ||= document.hidden
  }
  document.addEventListener('visibilitychange', onVisibilityChange)
  const timer = setInterval(() => {
    longestStallMs = Math.max(longestStallMs, performance.now() - lastMs - TICK_MS)
    jumpedMs = Math.max(jumpedMs, Math.abs(difference() - initialDifference))
    lastMs = performance.now()
  }, TICK_MS)
  return {
    measurement: () => ({ clockOffsetMs, jumpedMs, longestStallMs, wasHidden }),
    stop: () => {
      clearInterval(timer)
      document.removeEventListener('visibilitychange', onVisibilityChange)
    },
  }
}

/** Returns a sample scene without faults, so that the user does not mistake them for test results. */
function faultFreeScene(): StageScene {
  const scene = sampleScene()
  return {
    ...scene,
    nodes: scene.nodes.map(node => ({
      ...node,
      state: 'ok' as const,
      selected: false,
      labelLines: [common.stage.bot],
    })),
    faults: [],
    partitions: [],
    packets: scene.packets
      .filter(({ fate }) => fate === 'delivered')
      .map(packet => ({ ...packet, label: texts.sampleMessage })),
  }
}

/** Draws the game's stage into `container` and measures its frame rate while the page is visible. */
export function probeRendering(container: HTMLElement): { measurement(): RenderingMeasurement; stop(): void } {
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
    if (lastMs !== null && nowMs - startMs > SETTLE_MS) {
      frames += 1
      countedMs += nowMs - lastMs
    }
    lastMs = document.hidden ? null : nowMs
    frameRequest = requestAnimationFrame(frame)
  }
  const onVisibilityChange = (): void => {
    lastMs = null
  }
  document.addEventListener('visibilitychange', onVisibilityChange)
  import('../../stage/mount.ts')
    .then(({ mountStage }) => {
      if (stopped) return
      stage = mountStage(container, { scene: faultFreeScene })
      startMs = performance.now()
      frameRequest = requestAnimationFrame(frame)
    })
    .catch(() => {
      failed = true
    })
  return {
    measurement: () => ({
      renderer: stage?.rendererName() ?? null,
      framesPerSecond: countedMs < 1_000 ? null : frames / (countedMs / 1_000),
      failed,
    }),
    stop: () => {
      stopped = true
      cancelAnimationFrame(frameRequest)
      document.removeEventListener('visibilitychange', onVisibilityChange)
      stage?.destroy()
      stage = null
    },
  }
}
