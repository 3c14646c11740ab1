import { drawPackets } from './layers/packets.ts'
import type { DrawnPacket } from './layers/packets.ts'
import { layOutScene } from './layers/scene-layout.ts'
import type { SceneLayout } from './layers/scene-layout.ts'
import { clearTextTextures, createLayers, drawStaticLayers } from './layers/stage-layers.ts'
import type { StageLayers } from './layers/stage-layers.ts'
import { isSliding, withoutSliding } from './layout.ts'
import { PolledScene } from './renderer.ts'
import type { PollResult, SceneHost } from './renderer.ts'
import type { StageOptions, StageScene } from './scene.ts'

/** Draws a cluster. Every position is computed from the `StageScene` and its time, so a replay can run backwards. */
export class ClusterScene extends PolledScene {
  protected readonly options: StageOptions
  /** What was drawn last, and where. */
  protected state: StageScene
  protected layout: SceneLayout
  protected packets: readonly DrawnPacket[] = []
  #layers!: StageLayers
  #layoutKey = ''
  #lastPoll = { nowMs: NaN, packetsKey: '' }

  constructor(host: SceneHost, options: StageOptions, plugins?: string[]) {
    super(host, plugins)
    this.options = options
    this.state = options.scene()
    this.layout = layOutScene(this.state, host.size)
  }

  create(): void {
    this.#layers = createLayers(this.surface)
  }

  override update(): void {
    const wasSliding = isSliding(this.state)
    this.state = this.readState()
    if (wasSliding || isSliding(this.state)) this.#drawStatic()
    this.#drawPackets()
  }

  override poll(): PollResult {
    this.state = this.readState()
    const { nowMs, frozen } = this.state
    const hasChanged = this.#drawStatic()
    this.#drawPackets()
    const previous = this.#lastPoll
    this.#lastPoll = { nowMs, packetsKey: JSON.stringify(this.packets) }
    const isRunning = nowMs !== previous.nowMs && frozen !== true
    const movesAtPolls = this.isCanvas && this.options.sparesProcessor === true
    if (isRunning && ((this.packets.length > 0 && !movesAtPolls) || isSliding(this.state))) return 'moving'
    return hasChanged || this.#lastPoll.packetsKey !== previous.packetsKey ? 'changed' : 'unchanged'
  }

  override invalidate(): void {
    clearTextTextures(this.#layers)
    this.#layers.cacheKey = ''
  }

  protected readState(): StageScene {
    return this.isReducedMotion ? withoutSliding(this.options.scene()) : this.options.scene()
  }

  /** Lays out the scene and draws all but its packets. Returns whether anything has changed. */
  #drawStatic(): boolean {
    this.layout = layOutScene(this.state, this.surface.size)
    const layoutKey = JSON.stringify([this.layout.positions, this.state.faults.map(({ id }) => id)])
    if (layoutKey !== this.#layoutKey) this.options.onLayout?.(this.layout.positions)
    this.#layoutKey = layoutKey
    return drawStaticLayers(this.#layers, this.state, this.layout)
  }

  #drawPackets(): void {
    this.packets = drawPackets(this.surface, this.#layers.packets, this.state, this.layout, this.isReducedMotion)
  }
}
