import { drawPackets } from './layers/packets.ts'
import { clearTextures, createLayers, drawStaticLayers } from './layers/stage-layers.ts'
import type { StageLayers } from './layers/stage-layers.ts'
import { isSliding, layOutScene, withoutSliding } from './layout.ts'
import { placePackets } from './packet-layout.ts'
import type { PlacedPacket } from './packet-layout.ts'
import { PolledScene, startRenderer } from './renderer.ts'
import type { PollResult, RendererOptions, SceneHost } from './renderer.ts'
import { STAGE_FONT_PX } from './scene.ts'
import type { Point, SceneLayout, StageHandle, StageOptions, StagePacket, StageScene } from './scene.ts'
import { distancePx } from './stroke.ts'

/** A stage does not grow with its font if less than this would be left of it, in its own px. */
const SIZE_MIN = { width: 160, widthPerNode: 36, height: 170 }

/** Draws a cluster. Every position is computed from the `StageScene` and its time, so a replay can run backwards. */
export class ClusterScene extends PolledScene {
  protected readonly options: StageOptions
  /** What was drawn last, and where. */
  protected state: StageScene
  protected layout: SceneLayout
  protected packets: readonly PlacedPacket[] = []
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
    clearTextures(this.#layers)
    this.#layers.cacheKey = ''
  }

  /** Returns the messages that are drawn at a point. */
  packetsAt(point: Point): readonly StagePacket[] {
    return this.packets.find(placed => distancePx(placed, point) < this.layout.packetPx * 0.8)?.packets ?? []
  }

  protected readState(): StageScene {
    return this.isReducedMotion ? withoutSliding(this.options.scene()) : this.options.scene()
  }

  /** Lays out the scene and draws all but its packets. Returns whether anything has changed. */
  #drawStatic(): boolean {
    const { size, zoom } = this.surface
    this.layout = layOutScene(this.state, size)
    const { positions, labels } = this.layout
    const looks = this.state.nodes.map(({ fill, isLeader, badge, state }) => [fill, isLeader, badge, state])
    const layoutKey = JSON.stringify([positions, labels, zoom, looks, this.state.faults.map(({ id }) => id)])
    if (layoutKey !== this.#layoutKey) this.options.onLayout?.(this.layout, zoom)
    this.#layoutKey = layoutKey
    return drawStaticLayers(this.#layers, this.state, this.layout)
  }

  #drawPackets(): void {
    this.packets = placePackets(this.state, this.layout, this.isReducedMotion)
    drawPackets(this.surface, this.#layers.packets, this.packets, this.layout.packetPx)
  }
}

/** Returns the factor by which a stage is enlarged, so that its text has the container's font size. */
function measureZoom(container: HTMLElement, { nodes }: StageScene): number {
  const widthMin = SIZE_MIN.width + SIZE_MIN.widthPerNode * nodes.length
  const fitting = Math.min(container.clientWidth / widthMin, container.clientHeight / SIZE_MIN.height)
  return Math.min(Number.parseFloat(getComputedStyle(container).fontSize) / STAGE_FONT_PX, Math.max(1, fitting))
}

/** Renders a cluster's scene into `container`. `scene` returns the current one, which a fallback to Canvas replaces. */
export function startStage<Scene extends ClusterScene>(
  container: HTMLElement,
  options: StageOptions & Pick<RendererOptions, 'input'>,
  createScene: (host: SceneHost) => Scene,
): StageHandle & { scene(): Scene | null } {
  let scene: Scene | null = null
  const renderer = startRenderer(container, {
    ...options,
    measureZoom: () => measureZoom(container, options.scene()),
    createScene: host => (scene = createScene(host)),
  })
  return { ...renderer, scene: () => scene, packetsAt: point => scene?.packetsAt(point) ?? [] }
}
