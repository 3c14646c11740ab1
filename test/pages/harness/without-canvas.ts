// Takes the place of the modules that draw on a canvas: see `bundle.ts`.

import { layoutNodes } from '#client/phaser/layout.ts'
import type { StageHandle, StageOptions } from '#client/phaser/scene.ts'

const POLL_MS = 100

/** Never becomes ready, so the page keeps showing the board as SVG. */
export const mountBoard = () => ({ redraw() {}, destroy() {}, rendererName: () => 'canvas' as const })

/** Only lays out the nodes, which the page needs for their labels and those of faults. */
export function mountStage({ clientWidth, clientHeight }: HTMLElement, options: StageOptions): StageHandle {
  let lastKey = ''
  function layOut(): void {
    const scene = options.scene()
    const positions = layoutNodes(scene, clientWidth, clientHeight)
    const key = JSON.stringify([positions, scene.faults.map(({ id }) => id)])
    if (key !== lastKey) options.onLayout?.(positions)
    lastKey = key
  }
  layOut()
  const timer = setInterval(layOut, POLL_MS)
  return { ...mountBoard(), destroy: () => clearInterval(timer) }
}

/** Stands in for uPlot. */
export default class Plot {
  setData(): void {}
  setSize(): void {}
  destroy(): void {}
}
