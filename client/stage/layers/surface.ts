import type Phaser from 'phaser'
import type { Palette } from '../palette.ts'

/** What all layers draw on. Lengths are CSS pixels. */
export interface Surface {
  world: Phaser.Scene
  /** Changes with the host's. */
  size: { readonly width: number; readonly height: number }
  /** Pixels of the canvas in one CSS pixel. */
  pixelScale: number
  palette: Palette
  /** Pictures as large as the stage, by name. */
  sheets: Map<string, { image: Phaser.GameObjects.Image; look: string }>
}

type Paint = (context: CanvasRenderingContext2D) => void

/** What whoever looks could not know is drawn so faintly. */
export const unknownAlpha = 0.3

function makeTexture({ world, pixelScale }: Surface, key: string, width: number, height: number, paint: Paint): void {
  const texture = world.textures.createCanvas(key, Math.ceil(width * pixelScale), Math.ceil(height * pixelScale))
  if (!texture) return
  const context = texture.getContext()
  context.scale(pixelScale, pixelScale)
  paint(context)
  texture.refresh()
}

/**
 * Shows a small picture that many may share: it is painted once for each key, with 0,0 in its middle. Takes the image
 * that stands there already, if there is one.
 */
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

/** Shows a picture as large as the stage. It is painted anew only when its `look` is another one. */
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
