import type { Fact } from '../facts.ts'
import type { Json, NodeId } from '../types.ts'
import type { Panel } from './screen.ts'

/**
 * A mission's picture of what its node believes, in the middle of the student's stage. It is plain data, so a mission
 * needs no code in the pages; `shared/missions/marks.ts` has a short name for each mark.
 */

/** The room for a drawing, in px. The page makes it larger where it can; x runs to the right, y down. */
export interface Canvas {
  width: number
  height: number
  isCompact: boolean
}

/** A stage of 1366x768 has room for the first; one of 1024x600 still has room for the second. */
export const CANVASES = [
  { width: 660, height: 270, isCompact: false },
  { width: 470, height: 170, isCompact: true },
] as const satisfies readonly Canvas[]

/** Where a peer stands around a drawing. `side`: from -1, the left edge, to 1; the own node is below, at 0. */
export interface Corner {
  side: number
  isAbove: boolean
}

/** The place of one of `count` peers, by its index: two above, the others below, clockwise. */
export function cornerOf(index: number, count: number): Corner {
  const above = [-1, 1].map(side => ({ side, isAbove: true }))
  const below = (count > 4 ? [1, 0.52, -0.52, -1] : count > 3 ? [1, -1] : [-1]).map(side => ({ side, isAbove: false }))
  const corners = count > 5 ? [...below.slice(-1), ...above, ...below] : [...above, ...below]
  return corners[index] ?? { side: 0, isAbove: true }
}

export type Point = readonly [x: number, y: number]

/**
 * What a box says of its content. `own`: it is this node's (solid yellow). `told`: others have told it (solid ink).
 * `unknown`: the node cannot know (dots). `quiet`: one of many. `empty`: a place. `leaving`: on its way (dashes).
 */
export type Tone = 'own' | 'told' | 'unknown' | 'quiet' | 'empty' | 'leaving'

export interface TextStyle {
  /** Absent: 13. */
  sizePx?: 13 | 15 | 18 | 22 | 28 | 40
  /** Absent: the middle. */
  anchor?: 'start' | 'end'
  /** Absent: quiet. `on-own` and `on-told` are for words on a solid box. */
  ink?: 'strong' | 'on-own' | 'on-told'
  /** For values, commands and keys. */
  mono?: true
}

export interface LineStyle {
  /** Absent: solid. */
  dash?: 'dashed' | 'dotted'
  /** Absent: quiet. */
  ink?: 'strong' | 'own'
  /** It ends in an arrow's head. */
  arrow?: true
}

export type Mark =
  /** `at`: its upper left corner. */
  | { kind: 'box'; at: Point; width: number; height: number; tone: Tone }
  /** One line of words. `at`: its anchor, at half its height. */
  | ({ kind: 'text'; at: Point; text: string } & TextStyle)
  | ({ kind: 'line'; points: readonly Point[] } & LineStyle)
  /** A part of a ring round `at`. `from`, `to`: 0 to 1 of the way round, clockwise from the top. */
  | { kind: 'arc'; at: Point; radius: number; width: number; from: number; to: number; tone: Tone }
  /** A node in small, 40 px wide, as a part of a story. */
  | { kind: 'node'; at: Point; id: NodeId; own: boolean }
  /** A message of the mission, by its kind, 30 px wide. */
  | { kind: 'packet'; at: Point; message: string; hollow?: true; dim?: true }
  /** Something ends here. */
  | { kind: 'cross'; at: Point }
  /** A dotted thread to where a node stands on the stage. */
  | { kind: 'tie'; at: Point; to: NodeId }

/** The marks that mean the same without a mission and its stage. */
export type PlainMark = Extract<Mark, { kind: 'box' | 'text' | 'line' }>

export interface Drawing {
  /** All that it shows, in a sentence or two, for a screen reader. */
  summary: string
  /** Later ones lie on earlier ones. */
  marks: readonly Mark[]
}

/**
 * A picture of what a whole cluster did, folded over its facts. It tells a node what it cannot know, so it travels with
 * the cluster's figures and is shown where they are: at L3, in the place of the node's own drawing.
 */
export interface Chart<State extends object = object, Told = Json> {
  /** What students are to bring about in it, in a line above their sliders. */
  task: string
  init(): State
  fold(state: State, fact: Fact): void
  /** What is sent to the pages, a few times a second: small, plain and without words. */
  told(state: State): Told
  draw(told: Told, canvas: Canvas): Drawing
  /** Earlier settings and what came of them. It takes the place of the letters, which nobody reads at that pace. */
  tried(told: Told): Panel
}
