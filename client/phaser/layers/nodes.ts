import type Phaser from 'phaser'
import type { SceneLayout, StageNode, StageScene } from '../scene.ts'
import type { Palette } from '../palette.ts'
import { showSprite } from './surface.ts'
import type { Surface } from './surface.ts'
import { colourNumber } from '../palette.ts'

/** How far a node's image extends from its centre, in radii. */
const NODE_EXTENT_RADII = 2
/** The badge of a small node is wider than the node. */
const NODE_IMAGE_PX_MIN = 72

/** Paints a node centred on the origin. Timer rings are animated, so they are drawn separately. */
function paintNode(context: CanvasRenderingContext2D, node: StageNode, r: number, palette: Palette): void {
  const isIdle = node.state === 'idle'
  const colour = node.state === 'crashed' ? palette.fault : isIdle ? palette['ink-3'] : palette.ink
  const stroke = Math.max(2, r * 0.085)
  const outline = (): void => {
    context.beginPath()
    if (node.shape === 'square') context.roundRect(-r * 0.9, -r * 0.9, r * 1.8, r * 1.8, r * 0.22)
    else context.arc(0, 0, r, 0, Math.PI * 2)
  }
  outline()
  context.fillStyle = node.fill === 'full' && node.state !== 'crashed' ? colour : palette.stage
  context.fill()
  if (node.state === 'crashed') paintCrashed(context, r, stroke, palette)
  else {
    if (node.fill === 'third') {
      context.save()
      outline()
      context.clip()
      context.fillStyle = colour
      context.fillRect(-r, r * 0.42, r * 2, r)
      context.restore()
    }
    outline()
    context.lineWidth = stroke
    context.strokeStyle = colour
    context.lineCap = isIdle ? 'round' : 'butt'
    context.setLineDash(isIdle ? [1, 6] : [])
    context.stroke()
    context.setLineDash([])
  }
  const third = node.fill === 'third' && node.state !== 'crashed'
  const textColour = node.state === 'crashed' ? palette.ink : node.fill === 'full' ? palette.stage : colour
  paintText(context, node.id, third ? -r * 0.2 : 0, r * (third ? 0.88 : 1.02), textColour, palette.font)
  if (node.isLeader && node.state !== 'crashed') {
    const h = r * 0.62
    context.beginPath()
    context.moveTo(0, -r)
    context.lineTo(0, -r - h)
    context.lineTo(h * 0.95, -r - h * 0.7)
    context.lineTo(0, -r - h * 0.4)
    context.fillStyle = context.strokeStyle = colour
    context.lineWidth = 2
    context.fill()
    context.stroke()
  }
  if (node.state === 'paused')
    paintBadge(context, r, palette.fault, () => {
      context.fillStyle = palette['on-fault']
      context.fillRect(-r * 0.18, -r * 0.18, r * 0.12, r * 0.36)
      context.fillRect(r * 0.06, -r * 0.18, r * 0.12, r * 0.36)
    })
  if (node.slow === true && node.state === 'ok')
    paintBadge(context, r, palette.fault, () => {
      // An hourglass.
      const w = r * 0.15
      const h = r * 0.2
      context.fillStyle = palette['on-fault']
      context.beginPath()
      context.moveTo(-w, -h)
      context.lineTo(w, -h)
      context.lineTo(-w, h)
      context.lineTo(w, h)
      context.closePath()
      context.fill()
    })
  if (node.badge !== null) {
    const size = Math.max(12.2, r * 0.44)
    const width = size * (node.badge.length * 0.62 + 0.7)
    const height = size * 1.28
    context.fillStyle = palette.ground
    context.strokeStyle = palette.edge
    context.lineWidth = 1.2
    // On a small node, the badge hangs lower, clear of the letter.
    const y = Math.max(r * 1.02, r * 0.5 + height / 2)
    context.fillRect(-width / 2, y - height / 2, width, height)
    context.strokeRect(-width / 2, y - height / 2, width, height)
    paintText(context, node.badge, y, size, palette.ink, palette.mono)
  }
  if (node.selected) {
    const q = r * 1.5
    const arm = r * 0.45
    context.strokeStyle = palette['accent-ink']
    context.lineWidth = 3
    context.beginPath()
    for (const [sx, sy] of [
      [-1, -1],
      [1, -1],
      [1, 1],
      [-1, 1],
    ] as const) {
      context.moveTo(sx * q, sy * (q - arm))
      context.lineTo(sx * q, sy * q)
      context.lineTo(sx * (q - arm), sy * q)
    }
    context.stroke()
  }
}

/** Paints text centred on the node's vertical axis, at height `y`. The vertical offset centres capital letters. */
function paintText(
  context: CanvasRenderingContext2D,
  text: string,
  y: number,
  size: number,
  colour: string,
  family: string,
): void {
  context.fillStyle = colour
  context.textAlign = 'center'
  context.font = `800 ${size}px ${family}`
  context.fillText(text, 0, y + size * 0.35)
}

function paintCrashed(context: CanvasRenderingContext2D, r: number, stroke: number, palette: Palette): void {
  context.save()
  context.beginPath()
  context.arc(0, 0, r * 0.8, 0, Math.PI * 2)
  context.clip()
  context.strokeStyle = palette.fault
  context.globalAlpha = 0.6
  context.lineWidth = 2
  context.beginPath()
  for (let x = -2 * r; x < 2 * r; x += 7) {
    context.moveTo(x - r, r)
    context.lineTo(x + r, -r)
  }
  context.stroke()
  context.restore()
  context.strokeStyle = palette.fault
  context.lineWidth = stroke
  for (const [from, to, displacement] of [
    [-78, 22, 0.1],
    [42, 136, 0.12],
    [158, 258, 0.08],
  ] as const) {
    const middle = (((from + to) / 2) * Math.PI) / 180
    context.beginPath()
    context.arc(
      Math.cos(middle) * r * displacement,
      Math.sin(middle) * r * displacement,
      r,
      (from * Math.PI) / 180,
      (to * Math.PI) / 180,
    )
    context.stroke()
  }
  context.beginPath()
  context.arc(0, 0, r * 0.52, 0, Math.PI * 2)
  context.fillStyle = palette.stage
  context.fill()
}

function paintBadge(context: CanvasRenderingContext2D, r: number, colour: string, paintIcon: () => void): void {
  context.save()
  context.translate(r * 0.8, -r * 0.75)
  context.beginPath()
  context.arc(0, 0, r * 0.38, 0, Math.PI * 2)
  context.fillStyle = colour
  context.fill()
  paintIcon()
  context.restore()
}

/** The node images, by node id. */
export type NodeImages = Map<string, Phaser.GameObjects.Image>

export function drawNodes(
  surface: Surface,
  images: NodeImages,
  { nodes }: StageScene,
  { positions }: SceneLayout,
): void {
  const currentIds = new Set(nodes.map(node => node.id))
  for (const [id, image] of images)
    if (!currentIds.has(id)) {
      image.destroy()
      images.delete(id)
    }
  for (const node of nodes) {
    const position = positions[node.id]
    if (!position) continue
    const { id, shape, selected, fill, isLeader, badge, state, slow = false } = node
    const key = `node ${[id, shape, selected, fill, isLeader, badge, state, slow, Math.round(position.r * 4)].join()}`
    const image = showSprite(
      surface,
      images.get(id),
      { key, sizePx: Math.max(position.r * NODE_EXTENT_RADII * 2, NODE_IMAGE_PX_MIN), depth: 5 },
      context => paintNode(context, node, position.r, surface.palette),
    )
    images.set(id, image.setPosition(position.x, position.y))
  }
}

/** Draws the ring around each node that has one. */
export function drawRings(
  rings: Phaser.GameObjects.Graphics,
  palette: Palette,
  { nodes }: StageScene,
  { positions }: SceneLayout,
): void {
  rings.clear()
  for (const node of nodes) {
    const position = positions[node.id]
    if (!position || node.state === 'crashed') continue
    const { x, y } = position
    if (!node.ring) continue
    const r = position.r + Math.max(7, position.r * 0.24)
    const fraction = Math.min(1, node.ring.fraction)
    rings.lineStyle(1, colourNumber(palette.line), 1).strokeCircle(x, y, r)
    if (fraction <= 0) continue
    rings
      .lineStyle(4, colourNumber(palette['ink-2']), 1)
      .beginPath()
      .arc(x, y, r, -Math.PI / 2, -Math.PI / 2 + Math.PI * 2 * fraction)
      .strokePath()
  }
}
