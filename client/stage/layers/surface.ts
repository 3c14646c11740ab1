import type Phaser from 'phaser'
import type { Palette } from '../palette.ts'

/** The drawing surface that all layers share. Lengths are in CSS pixels. */
export interface Surface {
  world: Phaser.Scene
  /** Mutated when the container is resized. */
  size: { readonly width: number; readonly height: number }
  /** Canvas pixels per CSS pixel. */
  pixelScale: number
  palette: Palette
  /** Full-size images, by key. */
  sheets: Map<string, { image: Phaser.GameObjects.Image; look: string }>
}

type Paint = (context: CanvasRenderingContext2D) => void

/** Opacity of things that the viewer could not have known. */
export const unknownAlpha = 0.3

function makeTexture({ world, pixelScale }: Surface, key: string, width: number, height: number, paint: Paint): void {
  const texture = world.textures.createCanvas(key, Math.ceil(width * pixelScale), Math.ceil(height * pixelScale))
  if (!texture) return
  const context = texture.getContext()
  context.scale(pixelScale, pixelScale)
  paint(context)
  texture.refresh()
}

/** Shows a sprite whose texture is painted once per key, with the origin at its centre. Reuses `image` if given. */
export function showSprite(
  surface: Surface,
  image: Phaser.GameObjects.Image | undefined,
  { key, sizePx, depth }: { key: string; sizePx: number; depth: number },
  paint: Paint,
): Phaser.GameObjects.Image {
  const { world, pixelScale } = surface
  if (!world.textures.exists(key))
    makeTexture(surface, key, sizePx, sizePx, context => {
      context.translate(sizePx / 2, sizePx / 2)
      paint(context)
    })
  if (image === undefined)
    return world.add
      .image(0, 0, key)
      .setScale(1 / pixelScale)
      .setDepth(depth)
  return image.texture.key === key ? image : image.setTexture(key)
}

/** Shows a full-size image, and repaints it only when `cacheKey` changes. */
export function showSheet(
  surface: Surface,
  { key, look, depth }: { key: string; look: string; depth: number },
  paint: Paint,
): Phaser.GameObjects.Image {
  const { world, size, pixelScale, sheets } = surface
  const shown = sheets.get(key)
  if (shown?.look === look) return shown.image
  hideSheet(surface, key)
  makeTexture(surface, key, size.width, size.height, paint)
  const image = world.add
    .image(0, 0, key)
    .setOrigin(0)
    .setScale(1 / pixelScale)
    .setDepth(depth)
  sheets.set(key, { image, look })
  return image
}

export function hideSheet({ world, sheets }: Surface, key: string): void {
  const shown = sheets.get(key)
  if (shown === undefined) return
  shown.image.destroy()
  world.textures.remove(key)
  sheets.delete(key)
}
