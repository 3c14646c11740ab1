import Phaser from 'phaser'
import { createPicture, drawMoving, drawStill, clearTextTextures } from './layers/picture.ts'
import type { Picture } from './layers/picture.ts'
import { placeScene } from './layers/placed.ts'
import { colourNumber, readPalette } from './palette.ts'
import { followPointer } from './pointer.ts'
import type { StageHandle, StageOptions } from './scene.ts'

/** How often the scene is polled for changes to its static parts. */
const pollMs = 100
/** WebGL is benchmarked for this long and must reach `framesPerSecondMin`. */
const trialMs = 3000
const framesPerSecondMin = 24

/** A stage that uses one Phaser renderer. */
export type Game = Omit<StageHandle, 'rendererName'>

/**
 * Renders scenes with Phaser. The game loop runs while packets move and sleeps otherwise, when polling ten times a
 * second is enough. Calls `onSlow` once if the frame rate in the first seconds is too low.
 */
export function startGame(
  container: HTMLElement,
  options: StageOptions,
  renderer: 'webgl' | 'canvas',
  onSlow: () => void,
): Game {
  const palette = readPalette(container)
  const pixelScale = Math.min(2, devicePixelRatio || 1)
  const size = { width: Math.max(1, container.clientWidth), height: Math.max(1, container.clientHeight) }
  const trial = { fromMs: 0, frames: 0 }
  let placed = placeScene(options.scene(), size)
  /** Null before Phaser has started and after `destroy`. */
  let picture: Picture | null = null

  const poll = (): void => {
    if (!picture) return
    const scene = options.scene()
    placed = placeScene(scene, size)
    const differs = drawStill(picture, scene, placed) || scene.viewport === 'student'
    const isMoving = drawMoving(picture, scene, placed) > 0 && !scene.frozen
    const isOnTrial = renderer === 'webgl' && performance.now() - trial.fromMs < trialMs
    if (isMoving || isOnTrial || pointer.isCutDrawing()) game.loop.wake()
    else {
      game.loop.sleep()
      if (differs || picture.packets.images.length > 0) game.loop.tick()
    }
  }

  /** Redraws everything, even if the scene is unchanged. */
  const drawAnew = (): void => {
    if (!picture) return
    picture.look = ''
    poll()
  }
  // Some browsers lose what was drawn in a background tab, and the scene may then stay static for long. Wait a frame,
  // so that Phaser wakes up first.
  const onShown = (): void => {
    if (!document.hidden) requestAnimationFrame(drawAnew)
  }
  document.addEventListener('visibilitychange', onShown)

  const pointer = followPointer(
    container,
    options,
    () => placed.spots,
    line => {
      const handLine = picture?.handLine.clear()
      if (line)
        handLine?.lineStyle(3, colourNumber(palette.fault), 1).lineBetween(line[0].x, line[0].y, line[1].x, line[1].y)
    },
  )
  const game = new Phaser.Game({
    // Phaser would reuse its own canvas as a texture of the next stage. That canvas is opaque, so a node would get a
    // black box.
    canvas: document.createElement('canvas'),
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
        picture = createPicture(this, size, pixelScale, palette)
        trial.fromMs = performance.now()
        poll()
      },
      update() {
        if (picture) drawMoving(picture, options.scene(), placed)
        trial.frames += 1
      },
    },
  })
  const polling = setInterval(poll, pollMs)
  // The frame rate is meaningful only in a visible tab.
  const judging = setTimeout(() => {
    if (!document.hidden && trial.frames / (trialMs / 1000) < framesPerSecondMin) onSlow()
  }, trialMs + 500)
  const resizing = new ResizeObserver(() => {
    const { clientWidth: width, clientHeight: height } = container
    if (width === 0 || height === 0 || (width === size.width && height === size.height)) return
    Object.assign(size, { width, height })
    game.scale.resize(width * pixelScale, height * pixelScale)
    poll()
    game.loop.tick()
  })
  resizing.observe(container)
  // Repaint text that was drawn before the font loaded.
  document.fonts.ready.then(
    () => {
      if (!picture) return
      clearTextTextures(picture)
      drawAnew()
    },
    () => undefined,
  )

  return {
    redraw: poll,
    layout: () => placed.spots,
    setCutDrawing: on => {
      pointer.setCutDrawing(on)
      poll()
    },
    destroy: () => {
      picture = null
      document.removeEventListener('visibilitychange', onShown)
      clearInterval(polling)
      clearTimeout(judging)
      resizing.disconnect()
      pointer.stop()
      // Phaser destroys itself in the next frame, which a sleeping loop would never reach.
      game.destroy(true)
      game.loop.wake()
    },
  }
}
