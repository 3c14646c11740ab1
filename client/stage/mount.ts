import { startGame } from './game.ts'
import { hardwareDraws } from './hardware.ts'
import type { StageHandle, StageOptions } from './scene.ts'

/**
 * Draws scenes into `host` until destroyed. `auto` takes WebGL only where hardware draws it, and starts anew on Canvas
 * if it turns out to be too slow. Sizes are CSS pixels of the host, which may be resized at any time.
 */
export function mountStage(host: HTMLElement, options: StageOptions): StageHandle {
  const { renderer: asked = 'auto' } = options
  let renderer = asked === 'auto' ? (hardwareDraws() ? 'webgl' : 'canvas') : asked
  let cutDrawing = false
  const takeCanvas = (): void => {
    if (asked !== 'auto' || renderer === 'canvas') return
    game.destroy()
    renderer = 'canvas'
    game = startGame(host, options, renderer, () => undefined)
    game.setCutDrawing(cutDrawing)
  }
  let game = startGame(host, options, renderer, takeCanvas)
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
