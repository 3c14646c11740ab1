import { startGame } from './game.ts'
import { hardwareDraws } from './hardware.ts'
import type { StageHandle, StageOptions } from './scene.ts'

/**
 * Renders scenes into `container` until destroyed. The renderer `auto` uses WebGL only if it is hardware-accelerated,
 * and falls back to Canvas if it is too slow. Sizes are in CSS pixels, and the container may be resized at any time.
 */
export function mountStage(container: HTMLElement, options: StageOptions): StageHandle {
  const { renderer: requested = 'auto' } = options
  let renderer = requested === 'auto' ? (hardwareDraws() ? 'webgl' : 'canvas') : requested
  let cutDrawing = false
  const takeCanvas = (): void => {
    if (requested !== 'auto' || renderer === 'canvas') return
    game.destroy()
    renderer = 'canvas'
    game = startGame(container, options, renderer, () => undefined)
    game.setCutDrawing(cutDrawing)
  }
  let game = startGame(container, options, renderer, takeCanvas)
  return {
    redraw: () => game.redraw(),
    destroy: () => game.destroy(),
    layout: () => game.layout(),
    rendererName: () => renderer,
    setCutDrawing: on => {
      cutDrawing = on
      game.setCutDrawing(on)
    },
  }
}
