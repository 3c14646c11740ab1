// Starts Phaser for a scene, such as the cluster stage or a student's board, and keeps it running: it chooses the
// renderer, follows the container's size and the screen's pixel ratio, and lets the game loop sleep while the scene is
// still or hidden.

import Phaser from 'phaser'
import { hasHardwareWebGl } from './detect-webgl.ts'
import type { Surface } from './layers/surface.ts'
import { readPalette } from './palette.ts'
import type { RendererName, Size } from './scene.ts'

/** How often a scene is polled for changes. */
const POLL_MS = 100
/**
 * Messages move slowly enough for this rate. A screen's own rate would cost two to four times as much, and the
 * instructor's laptop may also be the server.
 */
const FRAMES_PER_SECOND_MAX = 30
/** WebGL is benchmarked for this long and must reach `FRAMES_PER_SECOND_MIN`. */
const BENCHMARK_MS = 3000
const FRAMES_PER_SECOND_MIN = 24
/** How long the browser gets to restore a lost WebGL context, as after sleep or a driver reset. */
const RESTORE_WAIT_MS = 1500
/** A canvas has more than two pixels per CSS pixel only while it stays within this many. */
const CANVAS_PIXELS_MAX = 6_000_000

/** Why a renderer should be replaced. */
type RendererFailure = 'slow' | 'context-lost'

/** `changed` asks for one frame, and `moving` for frames until the next poll. */
export type PollResult = 'unchanged' | 'changed' | 'moving'
/** What a scene needs to know about its canvas. */
export type SceneHost = Viewport & Pick<Surface, 'palette'>
type Viewport = Pick<Surface, 'size' | 'zoom' | 'pixelScale'>

/** A scene that is asked regularly whether it needs the game loop. */
export abstract class PolledScene extends Phaser.Scene {
  protected readonly surface: Surface
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')

  /** `plugins` names the optional scene plugins to install. */
  constructor(host: SceneHost, plugins: string[] = []) {
    super({ plugins })
    this.surface = { ...host, phaserScene: this, overlays: new Map() }
  }

  protected get isReducedMotion(): boolean {
    return this.#reducedMotion.matches
  }

  /** Whether the processor paints the frames, instead of a GPU. */
  protected get isCanvas(): boolean {
    return this.game.config.renderType === Phaser.CANVAS
  }

  init(): void {
    this.cameras.main.setOrigin(0).setZoom(this.surface.pixelScale)
  }

  /** Adapts to another size or pixel ratio. */
  setViewport(viewport: Viewport): void {
    const isRescaled = viewport.pixelScale !== this.surface.pixelScale
    Object.assign(this.surface, viewport)
    this.cameras.main.setZoom(viewport.pixelScale)
    if (isRescaled) this.invalidate()
  }

  /** Brings the scene up to date. */
  abstract poll(): PollResult
  /** Discards what has been painted, so that the next poll paints it again. */
  abstract invalidate(): void
}

export interface Renderer {
  /** Polls the scene at once. */
  redraw(): void
  destroy(): void
  rendererName(): RendererName
}

export interface RendererOptions {
  renderer?: RendererName | 'auto' | undefined
  /** Whether the page shows through. Otherwise the background has the colour `stage`. */
  isTransparent?: boolean
  /** Returns whether something opaque lies over the whole scene, which is then not drawn. */
  isCovered?: (() => boolean) | undefined
  /** Returns how many CSS pixels one px of the scene takes. Asked when the container is resized. Default: 1. */
  measureZoom?: () => number
  /** The input devices to enable. Default: none. */
  input?: Phaser.Types.Core.InputConfig
  /** Called at the start, and again after a fallback to Canvas. */
  createScene(host: SceneHost): PolledScene
}

/**
 * Renders a scene into `container` until destroyed. The renderer `auto` uses WebGL only if it is
 * hardware-accelerated, and falls back to Canvas if it is too slow. Any WebGL renderer falls back if its context is
 * lost for good. The container may be resized at any time.
 */
export function startRenderer(container: HTMLElement, options: RendererOptions): Renderer {
  const { renderer: requested = 'auto' } = options
  let name = requested === 'auto' ? (hasHardwareWebGl() ? 'webgl' : 'canvas') : requested
  const fallBackToCanvas = (reason: RendererFailure): void => {
    if (name === 'canvas' || (reason === 'slow' && requested !== 'auto')) return
    game.destroy()
    name = 'canvas'
    game = startGame(container, options, name, () => undefined)
  }
  let game = startGame(container, options, name, fallBackToCanvas)
  return { redraw: () => game.redraw(), destroy: () => game.destroy(), rendererName: () => name }
}

/** Returns the screen's pixels per CSS pixel. Zooming or pinching the page changes it, as does another screen. */
const readPixelRatio = (): number => devicePixelRatio * Math.ceil((globalThis.visualViewport?.scale ?? 1) - 0.05)

function measureViewport({ clientWidth, clientHeight }: HTMLElement, { measureZoom }: RendererOptions): Viewport {
  const [width, height] = [Math.max(1, clientWidth), Math.max(1, clientHeight)]
  const zoom = measureZoom?.() ?? 1
  const ratio = Math.min(readPixelRatio() || 1, Math.max(2, Math.sqrt(CANVAS_PIXELS_MAX / (width * height))))
  return { size: { width: width / zoom, height: height / zoom }, zoom, pixelScale: ratio * zoom }
}

const canvasSizeOf = ({ size, pixelScale }: Viewport): Size => ({
  width: Math.round(size.width * pixelScale),
  height: Math.round(size.height * pixelScale),
})

/**
 * Runs one Phaser game. Calls `onFailure` if the frame rate in the first seconds is too low, or if the WebGL context is
 * lost and not restored.
 */
function startGame(
  container: HTMLElement,
  options: RendererOptions,
  renderer: RendererName,
  onFailure: (reason: RendererFailure) => void,
): Omit<Renderer, 'rendererName'> {
  const palette = readPalette(container)
  let viewport = measureViewport(container, options)
  let pixelRatio = readPixelRatio()
  const benchmark = { fromMs: 0, frames: 0 }
  let isDestroyed = false
  let hasStarted = false
  const scene = options.createScene({ ...viewport, palette })

  // Phaser's `tick` would skip a frame that follows another too closely.
  const drawFrame = (): void => game.loop.step(performance.now())

  const poll = (): void => {
    if (!hasStarted || isDestroyed) return
    if (readPixelRatio() !== pixelRatio) return fitContainer()
    const isBenchmarking = renderer === 'webgl' && performance.now() - benchmark.fromMs < BENCHMARK_MS
    if (!isBenchmarking && (document.hidden || options.isCovered?.() === true)) return game.loop.sleep()
    const state = scene.poll()
    if (state === 'moving' || isBenchmarking) game.loop.wake()
    else {
      const wasRunning = game.loop.running
      game.loop.sleep()
      if (state === 'changed' || wasRunning) drawFrame()
    }
  }

  const fitContainer = (): void => {
    pixelRatio = readPixelRatio()
    if (!hasStarted || isDestroyed || container.clientWidth === 0 || container.clientHeight === 0) return
    const next = measureViewport(container, options)
    if (JSON.stringify(next) === JSON.stringify(viewport)) return
    viewport = next
    const { width, height } = canvasSizeOf(viewport)
    game.scale.resize(width, height)
    // This also sets the canvas's CSS size, which `resize` omits at a zoom of 1.
    game.scale.setZoom(viewport.zoom / viewport.pixelScale)
    scene.setViewport(viewport)
    poll()
    drawFrame()
  }

  /** Redraws everything, even if the scene is unchanged. */
  const forceRedraw = (): void => {
    if (hasStarted && !isDestroyed) scene.invalidate()
    poll()
  }
  // Some browsers lose what was drawn in a background tab, and the scene may then stay static for long. Wait a frame,
  // so that Phaser wakes up first.
  const onVisibilityChange = (): void => {
    if (!document.hidden) requestAnimationFrame(forceRedraw)
  }
  document.addEventListener('visibilitychange', onVisibilityChange)

  // Phaser would reuse its own canvas as a texture of the next stage. That canvas is opaque, so a node would get a
  // black box.
  const canvas = document.createElement('canvas')
  let restoreTimer: ReturnType<typeof setTimeout> | undefined
  const onContextLost = (): void => {
    restoreTimer = setTimeout(() => onFailure('context-lost'), RESTORE_WAIT_MS)
  }
  canvas.addEventListener('webglcontextlost', onContextLost)
  canvas.addEventListener('webglcontextrestored', () => {
    clearTimeout(restoreTimer)
    requestAnimationFrame(forceRedraw)
  })
  const game = new Phaser.Game({
    canvas,
    type: renderer === 'webgl' ? Phaser.WEBGL : Phaser.CANVAS,
    parent: container,
    banner: false,
    fps: { limit: FRAMES_PER_SECOND_MAX, smoothStep: false },
    audio: { noAudio: true },
    ...(options.isTransparent === true ? { transparent: true } : { backgroundColor: palette.stage }),
    ...canvasSizeOf(viewport),
    input: { keyboard: false, mouse: false, touch: false, gamepad: false, windowEvents: false, ...options.input },
    scale: { mode: Phaser.Scale.NONE, zoom: viewport.zoom / viewport.pixelScale },
    scene,
    callbacks: {
      postBoot() {
        hasStarted = true
        benchmark.fromMs = performance.now()
        poll()
        // Hit areas take no input before their first frame, and Phaser can draw one only after this callback.
        queueMicrotask(drawFrame)
        queueMicrotask(fitContainer)
      },
    },
  })
  game.events.on('step', () => (benchmark.frames += 1))
  const pollTimer = setInterval(poll, POLL_MS)
  // The frame rate is meaningful only in a visible tab.
  const benchmarkTimer = setTimeout(() => {
    if (!document.hidden && benchmark.frames / (BENCHMARK_MS / 1000) < FRAMES_PER_SECOND_MIN) onFailure('slow')
  }, BENCHMARK_MS + 500)
  const resizeObserver = new ResizeObserver(fitContainer)
  resizeObserver.observe(container)
  // Repaint text that was drawn before the font loaded.
  document.fonts.ready.then(forceRedraw, () => undefined)

  return {
    redraw: poll,
    destroy: () => {
      isDestroyed = true
      document.removeEventListener('visibilitychange', onVisibilityChange)
      clearInterval(pollTimer)
      clearTimeout(benchmarkTimer)
      clearTimeout(restoreTimer)
      canvas.removeEventListener('webglcontextlost', onContextLost)
      resizeObserver.disconnect()
      // Phaser destroys itself in the next frame, which a sleeping loop would never reach.
      game.destroy(true)
      game.loop.wake()
      canvas.remove()
    },
  }
}
