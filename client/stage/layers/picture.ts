import type Phaser from 'phaser'
import { paintAim } from '../paint-aim.ts'
import type { Palette } from '../palette.ts'
import type { StageScene } from '../scene.ts'
import { drawCuts, tearStep } from './cuts.ts'
import type { OpenTear } from './cuts.ts'
import { drawFog } from './fog.ts'
import { drawLinks } from './links.ts'
import { drawNodes } from './nodes.ts'
import type { NodeImages } from './nodes.ts'
import { drawPackets } from './packets.ts'
import type { PacketSprites } from './packets.ts'
import type { Placed } from './placed.ts'
import { drawRings } from './rings.ts'
import { hideSheet, showSheet } from './surface.ts'
import type { Surface } from './surface.ts'

/**
 * The Phaser objects of a stage. Depths from the bottom: fog 0, links 1, partitions 3, fault preview 4.5, nodes 5,
 * rings 5.2, tails 5.5, packets 6, drag line 9.
 */
export interface Picture {
  surface: Surface
  links: Phaser.GameObjects.Graphics
  nodes: NodeImages
  rings: Phaser.GameObjects.Graphics
  packets: PacketSprites
  /** The line that the user drags across the stage. */
  handLine: Phaser.GameObjects.Graphics
  /** The tears as last drawn. */
  tears: readonly OpenTear[]
  /** Identifies the static content as last drawn. Empty forces a redraw. */
  look: string
  /** With reduced motion, packets do not move and tears open without animation. */
  isCalm(): boolean
}

export function createPicture(
  world: Phaser.Scene,
  size: Surface['size'],
  pixelScale: number,
  palette: Palette,
): Picture {
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
  const graphics = (depth: number) => world.add.graphics().setDepth(depth)
  world.cameras.main.setOrigin(0).setZoom(pixelScale)
  return {
    surface: { world, size, pixelScale, palette, sheets: new Map() },
    links: graphics(1),
    nodes: new Map(),
    rings: graphics(5.2),
    packets: { images: [], tails: graphics(5.5), flight: { x: 0, y: 0, alpha: 1, angle: 0 } },
    handLine: graphics(9),
    tears: [],
    look: '',
    isCalm: () => reducedMotion.matches,
  }
}

/** Serialises everything but the packets and the fog, rounded to the finest visible step. */
function lookOf({ viewport, dark, framed, nodes, aim, cuts }: StageScene, size: Surface['size']): string {
  return JSON.stringify([
    size,
    viewport,
    dark,
    framed,
    nodes.map(node => ({
      ...node,
      lines: 0,
      freshness: 0,
      timers: node.timers?.map(fraction => Math.round(fraction * 60)),
      ring: node.ring && Math.round(node.ring.fraction * 120),
    })),
    aim,
    cuts.map(cut => [cut.key, cut.sides, tearStep(cut.progress), cut.unknown === true]),
  ])
}

/** Redraws the static layers if they have changed, and returns whether they had. */
export function drawStill(picture: Picture, scene: StageScene, placed: Placed): boolean {
  const { surface, links, nodes, rings } = picture
  const look = lookOf(scene, surface.size)
  const differs = look !== picture.look
  if (differs) {
    drawNodes(surface, nodes, scene, placed)
    drawLinks(links, surface.palette, scene, placed)
    drawRings(rings, surface.palette, scene, placed)
    picture.tears = drawCuts(surface, scene, placed, picture.isCalm())
    drawAim(surface, scene, placed)
    picture.look = look
  }
  drawFog(surface, scene, placed)
  return differs
}

/** Draws the animated layers. Returns how many packets are visible. */
export function drawMoving({ surface, packets, tears, isCalm }: Picture, scene: StageScene, placed: Placed): number {
  return drawPackets(surface, packets, scene, placed, tears, isCalm())
}

function drawAim(surface: Surface, { aim }: StageScene, { spots }: Placed): void {
  if (!aim) hideSheet(surface, 'aim')
  else
    showSheet(surface, { key: 'aim', look: JSON.stringify([surface.size, spots, aim]), depth: 4.5 }, context =>
      paintAim(context, aim, spots, surface.palette),
    )
}

/** Discards all textures that contain text, so that the next draw repaints them. */
export function clearTextTextures({ surface: { world }, nodes, packets }: Picture): void {
  for (const image of [...nodes.values(), ...packets.images]) image.destroy()
  nodes.clear()
  packets.images.length = 0
  for (const key of world.textures.getTextureKeys()) if (/^(node|packet) /.test(key)) world.textures.remove(key)
}
