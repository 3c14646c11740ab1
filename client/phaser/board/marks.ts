// Shows the marks of a board as Phaser images. Each mark has its own texture, which is painted again only when its
// shapes change.

import type Phaser from 'phaser'
import type { BoardMark, BoardSize, Shape } from '#shared/sim/model/view/board.ts'
import { makeTexture } from '../layers/surface.ts'
import type { Surface } from '../layers/surface.ts'
import { fadeInAlpha, fadeOutAlpha, moveTo, positionAt, progressAt, restingAt, TRANSITION_MS } from './motion.ts'
import type { Movement } from './motion.ts'
import { createShapePainter } from './paint-shapes.ts'

/** The image of a mark's shapes. `left` and `top` are its offset from the mark's position, in CSS pixels. */
interface Picture {
  image: Phaser.GameObjects.Image
  left: number
  top: number
}

interface MarkSprite {
  /** The shapes as JSON, or null once the mark has left the board. */
  shapesJson: string | null
  /** Null if there is nothing to draw. */
  picture: Picture | null
  /** The picture that is fading out. */
  previous: Picture | null
  movement: Movement
  fadeStartMs: number
  changedAtMs: number
}

export interface MarkLayer {
  /** Starts the transitions to `marks`, or skips them if `isInstant`. Returns whether anything has changed. */
  show(marks: readonly BoardMark[], nowMs: number, isInstant: boolean): boolean
  /** Places the images. Returns whether a transition is still under way. */
  animate(nowMs: number): boolean
  /** Frees all images and textures. */
  destroy(): void
}

let textureCount = 0

/** Creates the layer for one board size. `scale` is in CSS pixels per board px. */
export function createMarkLayer(surface: Surface, size: BoardSize, scale: number): MarkLayer {
  const { phaserScene, pixelScale } = surface
  const painter = createShapePainter(surface.palette)
  const sprites = new Map<string, MarkSprite>()
  /** Converts to CSS pixels. Images lie on whole device pixels, which keeps their text sharp. */
  const snap = (boardPx: number): number => Math.round(boardPx * scale * pixelScale) / pixelScale

  function createPicture(shapes: readonly Shape[]): Picture | null {
    const bounds = painter.measure(shapes)
    if (bounds === null) return null
    // Parts that are further from their mark than the board is wide or high cannot be seen.
    const left = snap(Math.max(bounds.left, -size.width))
    const top = snap(Math.max(bounds.top, -size.height))
    const width = snap(Math.min(bounds.right, size.width)) - left
    const height = snap(Math.min(bounds.bottom, size.height)) - top
    if (width <= 0 || height <= 0) return null
    const key = `mark ${++textureCount}`
    makeTexture(surface, key, width, height, context => {
      context.translate(-left, -top)
      context.scale(scale, scale)
      painter.paint(context, shapes)
    })
    const image = phaserScene.add.image(0, 0, key)
    return { image: image.setOrigin(0).setScale(1 / pixelScale), left, top }
  }

  function free(picture: Picture | null): void {
    if (picture === null) return
    const { key } = picture.image.texture
    picture.image.destroy()
    phaserScene.textures.remove(key)
  }

  function setShapes(sprite: MarkSprite, shapes: readonly Shape[] | null, nowMs: number, isInstant: boolean): boolean {
    const shapesJson = shapes && JSON.stringify(shapes)
    if (shapesJson === sprite.shapesJson) return false
    // A mark that changes all the time, such as a growing bar, would be a blur of cross-fades.
    const isChangingSteadily = shapes !== null && nowMs - sprite.changedAtMs < TRANSITION_MS
    // Two labels on top of each other cannot be read.
    const replacesLabel = sprite.picture !== null && shapes?.every(({ kind }) => kind === 'text') === true
    if (isInstant || isChangingSteadily || replacesLabel) free(sprite.picture)
    else {
      free(sprite.previous)
      sprite.previous = sprite.picture
      sprite.fadeStartMs = nowMs
    }
    sprite.picture = shapes && createPicture(shapes)
    sprite.shapesJson = shapesJson
    sprite.changedAtMs = nowMs
    return true
  }

  function spriteOf({ key, at }: BoardMark): MarkSprite {
    const sprite = sprites.get(key) ?? {
      shapesJson: null,
      picture: null,
      previous: null,
      movement: restingAt(at),
      fadeStartMs: -Infinity,
      changedAtMs: -Infinity,
    }
    sprites.set(key, sprite)
    return sprite
  }

  return {
    show(marks, nowMs, isInstant) {
      let hasChanged = false
      for (const [depth, mark] of marks.entries()) {
        const sprite = spriteOf(mark)
        const movement = moveTo(sprite.movement, mark.at, nowMs)
        if (movement !== sprite.movement) {
          sprite.movement = isInstant ? restingAt(mark.at) : movement
          hasChanged = true
        }
        if (setShapes(sprite, mark.shapes, nowMs, isInstant)) hasChanged = true
        if (sprite.picture !== null && sprite.picture.image.depth !== depth) {
          sprite.picture.image.setDepth(depth)
          sprite.previous?.image.setDepth(depth - 0.5)
          hasChanged = true
        }
      }
      const keys = new Set(marks.map(({ key }) => key))
      for (const [key, sprite] of sprites)
        if (!keys.has(key) && setShapes(sprite, null, nowMs, isInstant)) hasChanged = true
      return hasChanged
    },
    animate(nowMs) {
      let isMoving = false
      for (const [key, sprite] of sprites) {
        const fade = progressAt(sprite.fadeStartMs, nowMs)
        if (fade === 1) {
          free(sprite.previous)
          sprite.previous = null
          if (sprite.shapesJson === null) sprites.delete(key)
        }
        const [x, y] = positionAt(sprite.movement, nowMs)
        const place = (picture: Picture | null, alpha: number): void =>
          void picture?.image.setPosition(snap(x) + picture.left, snap(y) + picture.top).setAlpha(alpha)
        place(sprite.picture, fadeInAlpha(fade))
        place(sprite.previous, fadeOutAlpha(fade))
        if (fade < 1 || progressAt(sprite.movement.startMs, nowMs) < 1) isMoving = true
      }
      return isMoving
    },
    destroy() {
      for (const { picture, previous } of sprites.values()) {
        free(picture)
        free(previous)
      }
      sprites.clear()
    },
  }
}
