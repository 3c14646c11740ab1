import { ClusterScene, startStage } from './cluster-scene.ts'
import type { StageHandle, StageOptions } from './scene.ts'

/** Renders scenes of a cluster into `container` until destroyed. The stage takes no input. */
export function mountStage(container: HTMLElement, options: StageOptions): StageHandle {
  return startStage(container, options, host => new ClusterScene(host, options))
}
