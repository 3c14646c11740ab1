import type Phaser from 'phaser'
import type { Palette } from '../palette.ts'
import type { Size } from '../scene.ts'

/** The drawing surface that all layers share. Lengths are in the scene's px. The renderer keeps it up to date. */
export interface Surface {
  phaserScene: Phaser.Scene
  size: Size
  /** CSS pixels per px of the scene. */
  zoom: number
  /** Canvas pixels per px of the scene. */
  pixelScale: number
  palette: Palette
  /** Full-size images, by key. */
  overlays: Map<string, { image: Phaser.GameObjects.Image; cacheKey: string }>
}

type Paint = (context: CanvasRenderingContext2D) => void

/** Adds a texture and paints it. Its size is in the scene's px. */
export function makeTexture(
  { phaserScene, pixelScale }: Surface,
  key: string,
  width: number,
  height: number,
  paint: Paint,
): void {
  const canvas = document.createElement('canvas')
  canvas.width = Math.ceil(width * pixelScale)
  canvas.height = Math.ceil(height * pixelScale)
  // This option keeps the canvas off the GPU, where many small canvases are slow to create.
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (!context) return
  context.scale(pixelScale, pixelScale)
  paint(context)
  // Phaser's own canvas textures copy all their pixels when they are created, which doubles the time.
  phaserScene.textures.create(key, canvas)?.add('__BASE', 0, 0, 0, canvas.width, canvas.height)
}

/** Shows a sprite whose texture is painted once per key, with the origin at its centre. Reuses `image` if given. */
export function showSprite(
  surface: Surface,
  image: Phaser.GameObjects.Image | undefined,
  { key, sizePx, depth }: { key: string; sizePx: number; depth: number },
  paint: Paint,
): Phaser.GameObjects.Image {
  const { phaserScene, pixelScale } = surface
  if (!phaserScene.textures.exists(key))
    makeTexture(surface, key, sizePx, sizePx, context => {
      context.translate(sizePx / 2, sizePx / 2)
      paint(context)
    })
  if (image === undefined)
    return phaserScene.add
      .image(0, 0, key)
      .setScale(1 / pixelScale)
      .setDepth(depth)
  return image.texture.key === key ? image : image.setTexture(key)
}

/** Shows a full-size image, and repaints it only when `cacheKey` changes. */
export function showOverlay(
  surface: Surface,
  { key, cacheKey, depth }: { key: string; cacheKey: string; depth: number },
  paint: Paint,
): Phaser.GameObjects.Image {
  const { phaserScene, size, pixelScale, overlays } = surface
  const cached = overlays.get(key)
  if (cached?.cacheKey === cacheKey) return cached.image
  hideOverlay(surface, key)
  makeTexture(surface, key, size.width, size.height, paint)
  const image = phaserScene.add
    .image(0, 0, key)
    .setOrigin(0)
    .setScale(1 / pixelScale)
    .setDepth(depth)
  overlays.set(key, { image, cacheKey })
  return image
}

export function hideOverlay({ phaserScene, overlays }: Surface, key: string): void {
  const cached = overlays.get(key)
  if (cached === undefined) return
  cached.image.destroy()
  phaserScene.textures.remove(key)
  overlays.delete(key)
}
