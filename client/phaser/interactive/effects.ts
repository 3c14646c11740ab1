// The stage's feedback: a highlight on what a click would take, and short tweens when a fault starts or heals and when
// a message is dropped. They run in real time, and carry no information that the still picture lacks.

import type Phaser from 'phaser'
import type { Surface } from '../layers/surface.ts'
import { linkPath } from '../link-path.ts'
import { findPacket } from '../packet-layout.ts'
import type { PlacedPacket } from '../packet-layout.ts'
import { colourNumber } from '../palette.ts'
import type { SceneLayout, StageFault, StageTarget } from '../scene.ts'
import { targetId } from '../targets.ts'

const HIGHLIGHT_MS = 120
const FAULT_FLASH_MS = 700
const DROP_MS = 400
const RING_GAP_PX = 7

type Graphics = Phaser.GameObjects.Graphics
type Scope = Pick<StageFault, 'nodes' | 'links'>

/** What the stage shows in one frame. */
interface Frame {
  sceneKey: string | undefined
  layout: SceneLayout
  faults: readonly StageFault[]
  packets: readonly PlacedPacket[]
  highlighted: StageTarget | null
  isReducedMotion: boolean
}

function strokeScope(graphics: Graphics, { nodes, links }: Scope, { positions }: SceneLayout): void {
  for (const { x, y, r } of nodes.flatMap(id => positions[id] ?? [])) graphics.strokeCircle(x, y, r + RING_GAP_PX)
  for (const path of links.flatMap(link => linkPath(positions, link) ?? [])) {
    const from = path.at(0)
    const to = path.at(path.length)
    graphics.lineBetween(from.x, from.y, to.x, to.y)
  }
}

const highlightId = ({ highlighted }: Frame): string | null => highlighted && targetId(highlighted)
const faultsOnlyIn = (frame: Frame, other: Frame): StageFault[] =>
  frame.faults.filter(({ id }) => !other.faults.some(fault => fault.id === id))

export class Effects {
  readonly #surface: Surface
  readonly #highlight: Graphics
  #frame: Frame | null = null

  constructor(surface: Surface) {
    this.#surface = surface
    this.#highlight = surface.phaserScene.add.graphics().setDepth(5.4)
  }

  /** Starts a tween for each change since the last call. Returns whether another target is highlighted. */
  show(frame: Frame): boolean {
    const previous = this.#frame ?? frame
    this.#frame = frame
    this.#drawHighlight(frame)
    const hasNewTarget = highlightId(frame) !== highlightId(previous)
    if (frame.isReducedMotion || frame.sceneKey !== previous.sceneKey) return hasNewTarget
    const { palette, phaserScene } = this.#surface
    if (hasNewTarget && frame.highlighted) {
      phaserScene.tweens.killTweensOf(this.#highlight)
      this.#tween({ targets: this.#highlight.setAlpha(0.4), alpha: 1, duration: HIGHLIGHT_MS })
    }
    for (const fault of faultsOnlyIn(frame, previous)) this.#flash(fault, palette.fault)
    for (const fault of faultsOnlyIn(previous, frame)) this.#flash(fault, palette.answer)
    for (const drawn of frame.packets)
      if (drawn.state === 'dropped' && findPacket(previous.packets, drawn.packets[0].key)?.state === 'moving')
        this.#burst(drawn, frame.layout.packetPx)
    return hasNewTarget
  }

  #drawHighlight({ highlighted: target, layout, packets }: Frame): void {
    const graphics = this.#highlight.clear().lineStyle(4, colourNumber(this.#surface.palette['accent-ink']))
    if (target?.kind === 'node') strokeScope(graphics, { nodes: [target.node], links: [] }, layout)
    if (target?.kind === 'link') strokeScope(graphics, { nodes: target.nodes, links: [target.nodes] }, layout)
    const drawn = target?.kind === 'message' && findPacket(packets, target.key)
    if (drawn) graphics.strokeCircle(drawn.x, drawn.y, layout.packetPx * 0.9)
  }

  #flash(scope: Scope, colour: string): void {
    const glow = this.#surface.phaserScene.add.graphics().setDepth(1.5).setAlpha(0.5)
    this.#tween({
      targets: glow,
      alpha: 0,
      duration: FAULT_FLASH_MS,
      // The nodes may be sliding.
      onUpdate: () => {
        if (this.#frame) strokeScope(glow.clear().lineStyle(10, colourNumber(colour)), scope, this.#frame.layout)
      },
      onComplete: () => glow.destroy(),
    })
  }

  #burst({ x, y }: PlacedPacket, packetPx: number): void {
    const { phaserScene, palette } = this.#surface
    const ring = phaserScene.add.graphics({ x, y }).setDepth(6.5)
    ring.lineStyle(2, colourNumber(palette.fault)).strokeCircle(0, 0, packetPx / 2)
    this.#tween({ targets: ring, scale: 2, alpha: 0, duration: DROP_MS, onComplete: () => ring.destroy() })
  }

  #tween(config: Phaser.Types.Tweens.TweenBuilderConfig): void {
    const { tweens } = this.#surface.phaserScene
    // Otherwise the time for which the loop has slept would count towards the new tween.
    tweens.tick()
    tweens.add({ ease: 'Quad.easeOut', ...config })
  }
}
