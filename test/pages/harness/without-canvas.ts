// Takes the place of the modules that draw on a canvas: see `bundle.ts`.

import { layOutScene } from '#client/phaser/layout.ts'
import type { StageHandle, StageOptions } from '#client/phaser/scene.ts'

const POLL_MS = 100

/** Never becomes ready, so the page keeps showing the board as SVG. */
export const mountBoard = () => ({ redraw() {}, destroy() {}, rendererName: () => 'canvas' as const })

/** Only lays out the nodes, which the page needs for their labels. */
export function mountStage({ clientWidth, clientHeight }: HTMLElement, options: StageOptions): StageHandle {
  let lastKey = ''
  function layOut(): void {
    const scene = options.scene()
    const layout = layOutScene(scene, { width: clientWidth, height: clientHeight })
    const key = JSON.stringify([layout.positions, scene.faults.map(({ id }) => id)])
    if (key !== lastKey) options.onLayout?.(layout, 1)
    lastKey = key
  }
  layOut()
  const timer = setInterval(layOut, POLL_MS)
  return { ...mountBoard(), packetsAt: () => [], destroy: () => clearInterval(timer) }
}

/** Stands in for uPlot. */
export default class Plot {
  setData(): void {}
  setSize(): void {}
  destroy(): void {}
}
