import { startRenderer } from './renderer.ts'
import type { StageHandle, StageOptions } from './scene.ts'

/** Tests whether WebGL is hardware-accelerated. Software WebGL is ten times slower than Canvas. */
export function hasHardwareWebGl(): boolean {
  const context = document.createElement('canvas').getContext('webgl')
  if (!context) return false
  const info = context.getExtension('WEBGL_debug_renderer_info')
  const name: unknown = info ? context.getParameter(info.UNMASKED_RENDERER_WEBGL) : ''
  context.getExtension('WEBGL_lose_context')?.loseContext()
  return isHardwareRenderer(String(name))
}

/** Classifies a WebGL renderer by name. A hidden name counts as hardware, and the benchmark decides. */
export function isHardwareRenderer(name: string): boolean {
  return !/swiftshader|llvmpipe|softpipe|software|basic render/i.test(name)
}

/**
 * Renders scenes into `container` until destroyed. The renderer `auto` uses WebGL only if it is hardware-accelerated,
 * and falls back to Canvas if it is too slow. Sizes are in CSS pixels, and the container may be resized at any time.
 */
export function mountStage(container: HTMLElement, options: StageOptions): StageHandle {
  const { renderer: requested = 'auto' } = options
  let renderer = requested === 'auto' ? (hasHardwareWebGl() ? 'webgl' : 'canvas') : requested
  let isDrawingPartition = false
  const fallBackToCanvas = (): void => {
    if (requested !== 'auto' || renderer === 'canvas') return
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
