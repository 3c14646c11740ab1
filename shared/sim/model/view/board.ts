// A board is the picture that a student plays on. It is plain data that a mission computes from what one node knows.
// Phaser draws and animates it during a round, and the same data renders as SVG in the debrief and in print.
// `shared/sim/model/view/shapes.ts` has the constructors.

import type { Json, MissionTypes, NodeId } from '../types.ts'

export type Point = readonly [x: number, y: number]

/** The area of a board, in px, with x to the right and y down. The page scales it to fit. */
export interface BoardSize {
  width: number
  height: number
  /** The compact size is for phones and for the pictures of the debrief. */
  isCompact: boolean
  /** The smallest font size that stays legible when the page scales the board down. */
  fontPxMin: number
}

export const WIDE_BOARD: BoardSize = { width: 1366, height: 532, isCompact: false, fontPxMin: 18 }
export const COMPACT_BOARD: BoardSize = { width: 390, height: 320, isCompact: true, fontPxMin: 13 }

/**
 * A colour token of `client/style/tokens.css`. `accent` marks the student's node and what they can touch. `fault` is
 * for the coach and the debrief only, because a node cannot know about faults.
 */
export type BoardColor =
  | 'ground'
  | 'stage'
  | 'raised'
  | 'line'
  | 'edge'
  | 'ink'
  | 'ink-2'
  | 'ink-3'
  | 'accent'
  | 'accent-ink'
  | 'on-accent'
  | 'beat'
  | 'ask'
  | 'ask-line'
  | 'answer'
  | 'order'
  | 'on-packet'
  | 'on-ask'
  | 'fault'

export interface Paint {
  /** `dots` means unknown, and `hatch` means faulty. Default: no fill. */
  fill?: BoardColor | 'dots' | 'hatch'
  /** Default: no outline. */
  stroke?: BoardColor
  /** Default: 2. */
  strokeWidth?: number
  dash?: 'dashed' | 'dotted'
  /** From 0 to 1. Default: 1. */
  opacity?: number
}

export interface Font {
  sizePx: number
  /** Default: `ink-2`. */
  color?: BoardColor
  isBold?: boolean
  /** Default: centred. */
  anchor?: 'start' | 'end'
}

/** A graphical primitive. Its coordinates are relative to its mark. */
export type Shape =
  | ({ kind: 'rect'; x: number; y: number; width: number; height: number; radius: number } & Paint)
  | ({ kind: 'ellipse'; x: number; y: number; radiusX: number; radiusY: number } & Paint)
  | ({ kind: 'path'; points: readonly Point[]; isClosed: boolean } & Paint)
  /** One line of text. `y` is at half its height. */
  | ({ kind: 'text'; x: number; y: number; text: string } & Font)

/** An action as a button sends it. The node fills in `durable` and, from help level L1 on, the `autofill` fields. */
export type PartialAction<S extends MissionTypes = MissionTypes> = {
  kind: S['action']['kind']
  message?: number
  request?: number
  [field: string]: Json | undefined
}

/**
 * Makes a mark respond to the pointer and the keyboard. It either explores, which changes only the picture, or is a
 * shortcut for an action. Whether a mark has a handle must not depend on whether its action is right.
 */
export type Handle = {
  /** The accessible name. */
  label: string
  /**
   * The current value as the board shows it, such as `20 s`, for screen readers. A slider must have one. For other
   * handles it defaults to the mark's texts that contain a number.
   */
  valueText?: string
  /** The size of the touch area, which is centred on the mark's `at`. The page enlarges it to at least 44 px. */
  size: readonly [width: number, height: number]
  /** The page sets this, to say that a move can cost points. */
  note?: string
} &
  /**
   * It exists only while a card offers its action, unless it opens a form or has a `noteAt`. Give that only to a
   * labelled button: it is the centre of the room for its `note`, relative to the mark.
   */
  (
    | { kind: 'act'; action: PartialAction; noteAt?: Point }
    /** Sets these entries of `BoardContext.explored`. `isPressed` is the state of a handle that is on or off. */
    | { kind: 'explore'; values: { readonly [name: string]: number }; isPressed?: boolean }
    /**
     * A horizontal slider. While it moves, `BoardContext.explored[name]` holds its value, and the mission draws the
     * mark at the matching place. With `sets`, releasing the slider performs that action with the value in that field,
     * and the entry of `explored` is then removed.
     */
    | {
        kind: 'slide'
        name: string
        value: number
        valueText: string
        min: number
        max: number
        step: number
        pxPerStep: number
        sets?: { action: PartialAction; field: string }
      }
    /** Can be dragged onto one of the marks in `targets`, or tapped before it. */
    | { kind: 'drag'; targets: readonly { key: string; label: string; action: PartialAction }[] }
  )

/**
 * One object on a board. When its `at` changes, it moves there. When its shapes change, they fade into the new ones.
 * A mark that has only text changes at once, so give a moving label its own mark.
 */
export interface BoardMark {
  /** Unique on the board, and the same for as long as the mark stands for the same thing. */
  key: string
  at: Point
  /** In painting order. */
  shapes: readonly Shape[]
  /** The node that the mark stands for. Messages leave from and arrive at such marks. */
  node?: NodeId
  handle?: Handle
}

export interface Board {
  /** Everything that the picture shows, in a few sentences, for screen readers. */
  summary: string
  /**
   * What a screen reader says about the board when a card comes: the facts that decide the card, but no conclusion.
   * It also says each change, except that of a duration. Default: `summary`, whose changes wait for a new `revision`.
   */
  decidingFacts?: string | undefined
  /** The key or instance that it shows, in a mission with `badgeOfSubject`. The replay shows the truth of the same. */
  subject?: string
  /** In painting order: later marks cover earlier ones. */
  marks: readonly BoardMark[]
}

/** A rectangle, given by its edges. */
export interface Bounds {
  left: number
  top: number
  right: number
  bottom: number
}

/** Tests whether two boxes share more than an edge. */
export const overlaps = (a: Bounds, b: Bounds): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

/** An upper estimate of the average width of a character, as a fraction of the font size. */
const CHARACTER_WIDTH = 0.56

/** Estimates the width of a line of text in px, without a browser. */
export const estimateTextWidth = (text: string, sizePx: number): number => text.length * sizePx * CHARACTER_WIDTH

/** Returns the area that a shape covers, without its outline. For text this is an estimate. */
export function boundsOf(shape: Shape): Bounds {
  if (shape.kind === 'path') {
    const xs = shape.points.map(([x]) => x)
    const ys = shape.points.map(([, y]) => y)
    return { left: Math.min(...xs), top: Math.min(...ys), right: Math.max(...xs), bottom: Math.max(...ys) }
  }
  const { x, y } = shape
  if (shape.kind === 'rect') return { left: x, top: y, right: x + shape.width, bottom: y + shape.height }
  if (shape.kind === 'ellipse')
    return { left: x - shape.radiusX, top: y - shape.radiusY, right: x + shape.radiusX, bottom: y + shape.radiusY }
  const width = estimateTextWidth(shape.text, shape.sizePx)
  const left = shape.anchor === 'start' ? x : shape.anchor === 'end' ? x - width : x - width / 2
  return { left, top: y - shape.sizePx / 2, right: left + width, bottom: y + shape.sizePx / 2 }
}
