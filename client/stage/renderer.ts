import Phaser from 'phaser'
import { createLayers, drawMovingLayers, drawStaticLayers, clearTextTextures } from './layers/stage-layers.ts'
import type { StageLayers } from './layers/stage-layers.ts'
import { layOutScene } from './layers/scene-layout.ts'
import { colourNumber, readPalette } from './palette.ts'
import { trackPointer } from './pointer.ts'
import type { StageHandle, StageOptions } from './scene.ts'

/** How often the scene is polled for changes to its static parts. */
const pollMs = 100
/** WebGL is benchmarked for this long and must reach `framesPerSecondMin`. */
const BENCHMARK_MS = 3000
const framesPerSecondMin = 24
/** How long the browser gets to restore a lost WebGL context, as after sleep or a driver reset. */
const RESTORE_WAIT_MS = 1500

/** Why a renderer should be replaced. */
export type RendererFailure = 'slow' | 'context-lost'

/** A stage that uses one Phaser renderer. */
export type Renderer = Omit<StageHandle, 'rendererName'>

/**
 * Renders scenes with Phaser. The game loop runs while packets move and sleeps otherwise, when polling ten times a
 * second is enough. Calls `onFailure` if the frame rate in the first seconds is too low, or if the WebGL context is
 * lost and not restored.
 */
export function startRenderer(
  container: HTMLElement,
  options: StageOptions,
  renderer: 'webgl' | 'canvas',
  onFailure: (reason: RendererFailure) => void,
): Renderer {
  const palette = readPalette(container)
  const pixelScale = Math.min(2, devicePixelRatio || 1)
  const size = { width: Math.max(1, container.clientWidth), height: Math.max(1, container.clientHeight) }
  const benchmark = { fromMs: 0, frames: 0 }
  let layout = layOutScene(options.scene(), size)
  /** Null before Phaser has started and after `destroy`. */
  let layers: StageLayers | null = null

  const poll = (): void => {
    if (!layers) return
    const scene = options.scene()
    layout = layOutScene(scene, size)
    const hasChanged = drawStaticLayers(layers, scene, layout) || scene.viewport === 'student'
    const isMoving = drawMovingLayers(layers, scene, layout) > 0 && !scene.frozen
    const isBenchmarking = renderer === 'webgl' && performance.now() - benchmark.fromMs < BENCHMARK_MS
    if (isMoving || isBenchmarking || pointer.isDrawingPartition()) game.loop.wake()
    else {
      game.loop.sleep()
      if (hasChanged || layers.packets.images.length > 0) game.loop.tick()
    }
  }

  /** Redraws everything, even if the scene is unchanged. */
  const forceRedraw = (): void => {
    if (!layers) return
    layers.cacheKey = ''
    poll()
  }
  // Some browsers lose what was drawn in a background tab, and the scene may then stay static for long. Wait a frame,
  // so that Phaser wakes up first.
  const onVisibilityChange = (): void => {
    if (!document.hidden) requestAnimationFrame(forceRedraw)
  }
  document.addEventListener('visibilitychange', onVisibilityChange)

  const pointer = trackPointer(
    container,
    options,
    () => layout.positions,
    line => {
      const dragLine = layers?.dragLine.clear()
      if (line)
        dragLine?.lineStyle(3, colourNumber(palette.fault), 1).lineBetween(line[0].x, line[0].y, line[1].x, line[1].y)
    },
  )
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
    audio: { noAudio: true },
    backgroundColor: palette.stage,
    width: size.width * pixelScale,
    height: size.height * pixelScale,
    input: { keyboard: false, mouse: false, touch: false, gamepad: false },
    scale: { mode: Phaser.Scale.NONE, zoom: 1 / pixelScale },
    scene: {
      create(this: Phaser.Scene) {
        layers = createLayers(this, size, pixelScale, palette)
        benchmark.fromMs = performance.now()
        poll()
      },
      update() {
        if (layers) drawMovingLayers(layers, options.scene(), layout)
        benchmark.frames += 1
      },
    },
  })
  const pollTimer = setInterval(poll, pollMs)
  // The frame rate is meaningful only in a visible tab.
  const benchmarkTimer = setTimeout(() => {
    if (!document.hidden && benchmark.frames / (BENCHMARK_MS / 1000) < framesPerSecondMin) onFailure('slow')
  }, BENCHMARK_MS + 500)
  const resizeObserver = new ResizeObserver(() => {
    const { clientWidth: width, clientHeight: height } = container
    if (width === 0 || height === 0 || (width === size.width && height === size.height)) return
    Object.assign(size, { width, height })
    game.scale.resize(width * pixelScale, height * pixelScale)
    poll()
    game.loop.tick()
  })
  resizeObserver.observe(container)
  // Repaint text that was drawn before the font loaded.
  document.fonts.ready.then(
    () => {
      if (!layers) return
      clearTextTextures(layers)
      forceRedraw()
    },
    () => undefined,
  )

  return {
    redraw: poll,
    layout: () => layout.positions,
    setDrawingPartition: on => {
      pointer.setDrawingPartition(on)
      poll()
    },
    destroy: () => {
      layers = null
      document.removeEventListener('visibilitychange', onVisibilityChange)
      clearInterval(pollTimer)
      clearTimeout(benchmarkTimer)
      clearTimeout(restoreTimer)
      canvas.removeEventListener('webglcontextlost', onContextLost)
      resizeObserver.disconnect()
      pointer.stop()
      // Phaser destroys itself in the next frame, which a sleeping loop would never reach.
      game.destroy(true)
      game.loop.wake()
      canvas.remove()
    },
  }
}
