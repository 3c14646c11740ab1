import { ClusterScene } from './cluster-scene.ts'
import { startRenderer } from './renderer.ts'
import type { StageHandle, StageOptions } from './scene.ts'

/** Renders scenes of a cluster into `container` until destroyed. The stage takes no input. */
export function mountStage(container: HTMLElement, options: StageOptions): StageHandle {
  return startRenderer(container, { ...options, createScene: host => new ClusterScene(host, options) })
}
