// The stage as a control. Each node, link and message has an interactive zone. A press and release in one place picks
// the zone on top, and a drag draws a partition.

import '#phaser-plugins'
import type Phaser from 'phaser'
import { ClusterScene, startStage } from '../cluster-scene.ts'
import { strokePolyline } from '../layers/faults.ts'
import { findPacket } from '../packet-layout.ts'
import { colourNumber } from '../palette.ts'
import type { PollResult, SceneHost } from '../renderer.ts'
import type {
  PartitionSides,
  Point,
  StageControls,
  StageHandle,
  StageOptions,
  StageScene,
  StageTarget,
} from '../scene.ts'
import { distancePx, sidesOfStroke } from '../stroke.ts'
import { listTargets, targetId } from '../targets.ts'
import { Effects } from './effects.ts'
import { clearestPointOf, computeLinkAreas, isOnLink, messageReachPx, nodeReachPx } from './hit-areas.ts'
import type { LinkArea } from './hit-areas.ts'

/** A pointer that moves further than this while pressed drags rather than clicks. */
const CLICK_SLOP_PX = 12
/** A pointer that moves less than this is resting. A hand is never quite still. */
const REST_SLOP_PX = 3
const ZONE_DEPTHS = { link: 10, message: 11, node: 12 }

type Pointer = Phaser.Input.Pointer

/** A press that has not been released. */
interface Gesture {
  /** What was under the pointer at the press. A message may have moved on by the release. */
  target: StageTarget | null
  start: Point
  /** The points after `start`. Empty until the pointer has moved too far for a click. */
  stroke: Point[]
}

const pointOf = ({ worldX, worldY }: Pointer): Point => ({ x: worldX, y: worldY })

class InteractiveScene extends ClusterScene {
  readonly #controls: () => StageControls
  readonly #zones = new Map<string, { zone: Phaser.GameObjects.Zone; target: StageTarget }>()
  #links: LinkArea[] = []
  #effects!: Effects
  #dragLine!: Phaser.GameObjects.Graphics
  #hovered: StageTarget | null = null
  /** Of the keyboard focus and the pointer, the one that moved last has the highlight. */
  #focusedAtLastMove: StageTarget | null = null
  #restingAt: Point | null = null
  #gesture: Gesture | null = null
  #previewedSides: PartitionSides | null = null

  constructor(host: SceneHost, options: StageOptions, controls: () => StageControls) {
    super(host, options, ['InputPlugin', 'TweenManager'])
    this.#controls = controls
  }

  override create(): void {
    super.create()
    this.#effects = new Effects(this.surface)
    this.#dragLine = this.add.graphics().setDepth(9)
    if (this.#controls().onDrawPartition) this.input.setDefaultCursor('crosshair')
    // Targets also move away from under a resting pointer.
    this.input.setPollAlways()
    this.input.on('pointerdown', this.#onPress, this)
    this.input.on('pointermove', this.#onMove, this)
    this.input.on('pointerup', this.#onRelease, this)
    this.input.on('pointerupoutside', this.#onRelease, this)
    this.#listenToPage()
  }

  override update(): void {
    super.update()
    this.#syncZones()
    this.#showEffects()
  }

  override poll(): PollResult {
    const result = super.poll()
    this.#syncZones()
    const hasNewHighlight = this.#showEffects()
    if (this.#gesture || this.tweens.getTweens().length > 0) return 'moving'
    return result === 'unchanged' && hasNewHighlight ? 'changed' : result
  }

  /** Returns a point at which a click picks the target, or null if it is not on the stage. */
  locate(target: StageTarget): Point | null {
    const { positions, packetPx } = this.layout
    if (target.kind === 'node') return positions[target.node] ?? null
    if (target.kind === 'message') return findPacket(this.packets, target.key) ?? null
    const link = this.#findLink(target.nodes)
    const messages = this.packets.map(({ x, y }) => ({ x, y, r: packetPx }))
    return link ? clearestPointOf(link, this.#links, [...Object.values(positions), ...messages]) : null
  }

  /** Abandons a press or a drag. Returns whether there was one. */
  cancelGesture(): boolean {
    const wasActive = this.#gesture !== null
    if (wasActive) this.#endGesture()
    return wasActive
  }

  protected override readState(): StageScene {
    const state = super.readState()
    const sides = this.#previewedSides
    return sides ? { ...state, faultPreview: { nodes: [], links: [], sides } } : state
  }

  #listenToPage(): void {
    const { canvas } = this.game
    // Phaser measures the canvas in its loop, which may have slept while the page moved or scaled it.
    for (const type of ['pointerover', 'pointerdown']) canvas.addEventListener(type, () => this.scale.refresh())
    // A line may cross a label, and end outside the stage.
    canvas.addEventListener('pointerdown', ({ pointerId }) => canvas.setPointerCapture(pointerId))
  }

  #syncZones(): void {
    this.#links = computeLinkAreas(this.layout)
    const targets = new Map(listTargets(this.state, this.#controls().pickable).map(item => [targetId(item), item]))
    for (const [id, { zone, target }] of this.#zones) {
      if (targets.has(id)) continue
      if (target === this.#hovered) this.#hovered = null
      // Destroying a zone that has a cursor resets the cursor, even if the pointer is on another zone.
      else if (zone.input) zone.input.cursor = false
      zone.destroy()
      this.#zones.delete(id)
    }
    for (const [id, target] of targets)
      if (!this.#zones.has(id)) this.#zones.set(id, { zone: this.#addZone(target), target })
  }

  /** Adds a zone at the origin, so that its hit area is in the stage's coordinates. */
  #addZone(target: StageTarget): Phaser.GameObjects.Zone {
    const hitAreaCallback = (area: StageTarget, x: number, y: number): boolean => this.#contains(area, { x, y })
    return this.add
      .zone(0, 0, 0, 0)
      .setName(targetId(target))
      .setDepth(ZONE_DEPTHS[target.kind])
      .setInteractive({ hitArea: target, hitAreaCallback, useHandCursor: true })
      .on('pointerover', () => (this.#hovered = target))
      .on('pointerout', () => (this.#hovered = null))
  }

  #contains(target: StageTarget, point: Point): boolean {
    if (target.kind === 'link') {
      const link = this.#findLink(target.nodes)
      return link !== undefined && isOnLink(link, this.#links, point)
    }
    if (target.kind === 'node') {
      const position = this.layout.positions[target.node]
      return position !== undefined && distancePx(position, point) < nodeReachPx(position)
    }
    const centre = this.locate(target)
    const pointer = { isResting: this.#isResting(point), isHovering: target === this.#hovered }
    return centre !== null && distancePx(centre, point) < messageReachPx(this.layout.packetPx, pointer)
  }

  #findLink(ends: readonly string[]): LinkArea | undefined {
    return this.#links.find(({ nodes }) => nodes.every(id => ends.includes(id)))
  }

  #isResting(point: Point): boolean {
    return this.#restingAt !== null && distancePx(this.#restingAt, point) < REST_SLOP_PX
  }

  #showEffects(): boolean {
    const { focused } = this.#controls()
    const { layout, packets, isReducedMotion, state } = this
    const pressed = this.#gesture?.stroke.length === 0 ? this.#gesture.target : null
    const hovered = this.input.isOver ? this.#hovered : null
    const latest = focused === this.#focusedAtLastMove ? (hovered ?? focused) : (focused ?? hovered)
    const highlighted = this.#gesture ? pressed : latest
    return this.#effects.show({
      sceneKey: state.key,
      layout,
      packets,
      faults: state.faults,
      highlighted,
      isReducedMotion,
    })
  }

  #onPress(pointer: Pointer, [zone]: Phaser.GameObjects.Zone[]): void {
    this.#endGesture()
    if (pointer.button !== 0) return
    this.#gesture = { target: this.#zones.get(zone?.name ?? '')?.target ?? null, start: pointOf(pointer), stroke: [] }
  }

  #onMove(pointer: Pointer): void {
    const point = pointOf(pointer)
    this.#focusedAtLastMove = this.#controls().focused
    if (!this.#isResting(point)) this.#restingAt = pointer.wasTouch ? null : point
    // The highlight and the line must not wait for the next poll, which puts the loop back to sleep.
    queueMicrotask(() => this.game.loop.wake())
    if (this.#gesture === null) return
    const { start, stroke } = this.#gesture
    if (stroke.length === 0 && distancePx(start, point) <= CLICK_SLOP_PX) return
    // A context menu swallows the release of the button.
    const isReleased = !pointer.wasTouch && pointer.buttons === 0
    if (isReleased || !this.#controls().onDrawPartition) return this.#endGesture()
    stroke.push(point)
    strokePolyline(this.#dragLine.clear().lineStyle(3, colourNumber(this.surface.palette.fault)), [start, ...stroke])
    this.#preview(sidesOfStroke(this.layout.positions, [start, ...stroke]))
  }

  #onRelease(pointer: Pointer): void {
    const gesture = this.#gesture
    const sides = this.#previewedSides
    this.#endGesture()
    if (gesture === null || pointer.wasCanceled) return
    if (gesture.stroke.length > 0) this.#controls().onDrawPartition?.(sides)
    else if (gesture.target) this.#controls().onPick?.(gesture.target, gesture.start)
  }

  #endGesture(): void {
    this.#gesture = null
    this.#dragLine.clear()
    this.#preview(null)
  }

  #preview(sides: PartitionSides | null): void {
    if (JSON.stringify(sides) !== JSON.stringify(this.#previewedSides)) this.#controls().onPreviewPartition?.(sides)
    this.#previewedSides = sides
  }
}

/** Renders scenes of a cluster into `container` until destroyed, and reports the user's input to `controls`. */
export function mountStage(container: HTMLElement, options: StageOptions, controls: () => StageControls): StageHandle {
  const input = {
    mouse: { preventDefaultDown: false, preventDefaultUp: false, preventDefaultWheel: false },
    // Only drawing takes touches from the browser. Otherwise a swipe scrolls, and a tap arrives as a mouse click.
    touch: controls().onDrawPartition !== undefined,
  }
  const stage = startStage(container, { ...options, input }, host => new InteractiveScene(host, options, controls))
  return {
    ...stage,
    locate: target => stage.scene()?.locate(target) ?? null,
    cancelGesture: () => stage.scene()?.cancelGesture() ?? false,
  }
}
