import { hasHardwareWebGl } from './detect-webgl.ts'
import { startRenderer } from './renderer.ts'
import type { RendererFailure } from './renderer.ts'
import type { StageHandle, StageOptions } from './scene.ts'

/**
 * Renders scenes into `container` until destroyed. The renderer `auto` uses WebGL only if it is hardware-accelerated,
 * and falls back to Canvas if it is too slow. Any WebGL stage falls back if its context is lost for good. Sizes are in
 * CSS pixels, and the container may be resized at any time.
 */
export function mountStage(container: HTMLElement, options: StageOptions): StageHandle {
  const { renderer: requested = 'auto' } = options
  let renderer = requested === 'auto' ? (hasHardwareWebGl() ? 'webgl' : 'canvas') : requested
  let isDrawingPartition = false
  const fallBackToCanvas = (reason: RendererFailure): void => {
    if (renderer === 'canvas' || (reason === 'slow' && requested !== 'auto')) return
    game.destroy()
    renderer = 'canvas'
    game = startRenderer(container, options, renderer, () => undefined)
    game.setDrawingPartition(isDrawingPartition)
  }
  let game = startRenderer(container, options, renderer, fallBackToCanvas)
  return {
    redraw: () => game.redraw(),
    destroy: () => game.destroy(),
    layout: () => game.layout(),
    rendererName: () => renderer,
    setDrawingPartition: on => {
      isDrawingPartition = on
      game.setDrawingPartition(on)
    },
  }
}
