import type { RendererName } from './scene.ts'

/** Returns the renderer that a page's query string asks for. */
export function parseRenderer(search: string): RendererName | 'auto' {
  const requested = new URLSearchParams(search).get('renderer')
  return requested === 'canvas' || requested === 'webgl' ? requested : 'auto'
}

/** Tests whether WebGL is hardware-accelerated. Software WebGL is ten times slower than Canvas. */
export function hasHardwareWebGl(): boolean {
  const context = document.createElement('canvas').getContext('webgl')
  if (!context) return false
  const info = context.getExtension('WEBGL_debug_renderer_info')
  const name: unknown = info ? context.getParameter(info.UNMASKED_RENDERER_WEBGL) : ''
  context.getExtension('WEBGL_lose_context')?.loseContext()
  return isHardwareRenderer(String(name))
}

/**
 * Tests whether a WebGL renderer's name indicates a GPU. If the browser hides the name, assumes so and leaves the
 * decision to the frame-rate benchmark in `renderer.ts`.
 */
export function isHardwareRenderer(name: string): boolean {
  return !/swiftshader|llvmpipe|softpipe|software|basic render/i.test(name)
}
