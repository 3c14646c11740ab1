// What the boards of `byzantine` share: the phases of the battle on top, the sender on the left, and one lane for each
// lieutenant. Lengths are in px.

import type { PlayText } from '#text/missions/byzantine'
import type { NodeId } from '../../../sim/model/types.ts'
import type { BoardMark, BoardSize, Handle, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  circle,
  grip,
  line,
  mark,
  nodeMark,
  nodeRadius,
  polygon,
  polyline,
  rect,
  shortenName,
  strong,
  text,
} from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import { battleOf, battleStartMs, hasSent, isCommander, movesOf, pastBattlesOf, SCHEDULE } from '../state.ts'
import type { Self } from '../state.ts'
import { heldOrderOf, tallyOf } from '../votes.ts'
import { drawIcon, drawMask, ORDER_COLORS } from './icons.ts'
import type { Icon } from './icons.ts'

const WIDE = {
  phases: { labelX: 124, left: 250, right: 1248, top: 34, height: 38 },
  senderX: 176,
  messageX: 420,
  nodeX: 540,
  centreY: 286,
  lanesHeight: 336,
  pitchMax: 82,
  headingY: 100,
  footerY: 490,
}
const COMPACT: typeof WIDE = {
  phases: { labelX: 10, left: 88, right: 380, top: 4, height: 24 },
  senderX: 47,
  messageX: 114,
  nodeX: 155,
  centreY: 161,
  lanesHeight: 204,
  pitchMax: 51,
  headingY: 44,
  footerY: 296,
}

/** Returns the positions on a board with this many lanes. */
export function layoutOf({ isCompact }: BoardSize, laneCount: number) {
  const base = isCompact ? COMPACT : WIDE
  const pitch = Math.min(base.pitchMax, base.lanesHeight / laneCount)
  const top = base.centreY - (pitch * laneCount) / 2
  return {
    ...base,
    pitch,
    top,
    bottom: top + pitch * laneCount,
    iconPx: pitch * 0.78,
    laneY: (index: number): number => top + (index + 0.5) * pitch,
  }
}
export type Layout = ReturnType<typeof layoutOf>

/**
 * Returns the index of the phase that a general is in. One who acts promptly is ahead of the deadlines, but is not
 * prompted to decide while a vote is due.
 */
function phaseOf(self: Self): number {
  if (isCommander(self)) return hasSent(self) ? 2 : 0
  if (!hasSent(self)) return heldOrderOf(self) === 'due' ? 0 : 1
  return tallyOf(self).due === 0 || movesOf(self).decision !== null ? 2 : 1
}

/** Draws the three phases of the battle, each up to its deadline, above a bar for the time that has passed. */
export function drawPhases(self: Self, size: BoardSize, t: PlayText['board']): BoardMark[] {
  const { labelX, left, right, top, height } = layoutOf(size, 1).phases
  const tip = height / 3
  const xAt = (ms: number): number => left + ((right - tip - left) * ms) / SCHEDULE.battleMs
  // Whole seconds, so that the mark is not repainted on every frame.
  const nowMs = Math.floor((self.clockMs - battleStartMs(self)) / 1_000) * 1_000
  const phases = [
    [t.phases.order, 0, SCHEDULE.orderDeadlineMs],
    [t.phases.relay, SCHEDULE.orderDeadlineMs, SCHEDULE.relayDeadlineMs],
    [t.phases.decide, SCHEDULE.relayDeadlineMs, SCHEDULE.battleMs],
  ] as const
  const shapes = phases.flatMap(([name, fromMs, toMs], index): Shape[] => {
    const [x0, x1] = [xAt(fromMs), xAt(toMs) - 0.7 * tip]
    const isCurrent = index === phaseOf(self)
    const other: Paint = index < phaseOf(self) ? { fill: 'line' } : { stroke: 'edge', dash: 'dashed' }
    const outline: Point[] = [
      [x0, 0],
      [x1, 0],
      [x1 + tip, height / 2],
      [x1, height],
      [x0, height],
      [x0 + tip, height / 2],
    ]

    return [
      polygon(outline, isCurrent ? { fill: 'ground', stroke: 'accent' } : other),
      text([(x0 + x1 + tip) / 2, height / 2 - 1], name, strong(size.fontPxMin, isCurrent ? 'accent-ink' : 'ink-2')),
    ]
  })
  const label = text([labelX, height / 2], t.battle({ number: battleOf(self) }), {
    ...strong(size.fontPxMin),
    anchor: 'start',
  })
  const elapsed = rect([left, height + 3], xAt(nowMs) - left, height / 9, { fill: 'accent' })
  return [mark('battle', [0, top], [label]), mark('phases', [0, top], shapes), mark('elapsed', [0, top], [elapsed])]
}

/** Draws what the general's own army did in the latest battles, with a mask where the general was the traitor. */
export function drawPastBattles(self: Self, size: BoardSize, t: PlayText['board']): BoardMark[] {
  const { left, y, pitch, iconPx } = size.isCompact
    ? { left: 17, y: 264, pitch: 16, iconPx: 14 }
    : { left: 730, y: 496, pitch: 46, iconPx: 30 }
  const icons = pastBattlesOf(self).map(({ battle, decision, wasTraitor }, index) =>
    mark(
      `past ${battle}`,
      [left + index * pitch, y],
      [
        ...(wasTraitor ? drawMask(iconPx / 2) : drawIcon({ content: decision }, iconPx, size)),
        ...(size.isCompact ? [] : [text([0, 25], String(battle), { sizePx: size.fontPxMin })]),
      ],
    ),
  )
  if (size.isCompact || icons.length === 0) return icons
  const label = text([0, 0], t.battles, { sizePx: size.fontPxMin, anchor: 'end' })
  return [mark('past label', [left - 24, y], [label]), ...icons]
}

/** Returns the mark of a general whose name stands above the lane that leaves it. */
export function laneNode(id: NodeId, at: Point, self: Self, context: PictureContext, t: PlayText['board']): BoardMark {
  const isOwn = id === self.id
  const style = { state: isOwn ? 'own' : 'known', nameSide: 'right', label: isOwn ? t.you : undefined } as const
  // A compact board has little room between a node and the votes.
  const names = context.size.isCompact ? { [id]: shortenName(context.names[id], 5) } : context.names
  const node = nodeMark(id, at, { ...context, names }, style)
  const raise = (shape: Shape): Shape =>
    shape.kind === 'text' && shape.anchor === 'start' ? { ...shape, y: -0.8 * shape.sizePx } : shape
  return { ...node, shapes: node.shapes.map(raise) }
}

/** Draws the general on the left, with a flag if it commands and its title below its name. */
export function drawSender(
  { id, title, hasFlag }: { id: NodeId; title: string; hasFlag: boolean },
  self: Self,
  context: PictureContext,
  t: PlayText['board'],
): BoardMark[] {
  const { size } = context
  const { senderX, centreY } = layoutOf(size, 1)
  const radius = nodeRadius(size)
  const isOwn = id === self.id
  const flag: Point[] = [
    [0, -2.2 * radius],
    [1.2 * radius, -1.8 * radius],
    [0, -1.4 * radius],
  ]
  const flagShapes = [line([0, -radius], [0, -2.2 * radius], { stroke: 'ink' }), polygon(flag, { fill: 'ink' })]
  const titleShape = text([0, radius + 1.8 * size.fontPxMin + 2], title, strong(size.fontPxMin))
  return [
    mark('sender', [senderX, centreY], [...(hasFlag ? flagShapes : []), titleShape]),
    nodeMark(id, [senderX, centreY], context, { state: isOwn ? 'own' : 'known', label: isOwn ? t.you : undefined }),
  ]
}

/** Returns the paint of a lane that carries a message. It is dotted unless the message is known to have counted. */
export function lanePaint({ content, isOutline }: Icon, { isCompact }: BoardSize) {
  const strokeWidth = isCompact ? 2.5 : 4
  return content === 'unknown' || content === 'nothing' || isOutline === true
    ? ({ stroke: 'ink-3', dash: 'dotted', strokeWidth: strokeWidth * 0.75 } as const)
    : { stroke: ORDER_COLORS[content].line, strokeWidth }
}

const CURVE_STEPS = 12

/** Draws the lane from the sender to a lieutenant. */
export function drawLane(y: number, message: Icon, size: BoardSize): Shape {
  const { senderX, centreY, messageX, nodeX } = layoutOf(size, 1)
  const radius = nodeRadius(size)
  const [fromX, toX] = [senderX + (size.isCompact ? 2.6 : 2.8) * radius, messageX - (size.isCompact ? 10 : 50)]
  const curve = Array.from({ length: CURVE_STEPS + 1 }, (_, step): Point => {
    const share = step / CURVE_STEPS
    return [fromX + (toX - fromX) * share, centreY + (y - centreY) * share * share * (3 - 2 * share)]
  })
  return polyline([[senderX + radius, centreY], ...curve, [nodeX - radius, y]], lanePaint(message, size))
}

/** Puts the mask on a general, or a question mark if the student only supposes it to be the traitor. */
export function maskMark(key: string, [x, y]: Point, size: BoardSize, isSuspected = false): BoardMark {
  const radius = nodeRadius(size)
  const question = [
    circle([0, 0], 0.8 * radius, { fill: 'stage', stroke: 'ink', strokeWidth: 1.5 }),
    text([0, 0], '?', strong(size.fontPxMin)),
  ]
  return mark(key, [x - 1.2 * radius, y - 1.05 * radius], isSuspected ? question : drawMask(0.8 * radius))
}

/** Draws the control with which a student steps through the possible traitors. */
export function suspectGrip(
  self: Self,
  suspects: readonly NodeId[],
  suspect: NodeId,
  size: BoardSize,
  t: PlayText['board'],
) {
  const { shapes, width } = grip(
    isCommander(self) ? t.whatIf({ node: suspect }) : t.suppose({ node: suspect }),
    size.fontPxMin,
    'ink',
  )
  const left = size.isCompact ? 10 : 150
  const handle: Handle = {
    kind: 'slide',
    label: t.suspectSlider,
    size: [width, 44],
    name: 'suspect',
    value: suspects.indexOf(suspect),
    valueText: suspect,
    min: 0,
    max: suspects.length - 1,
    step: 1,
    pxPerStep: 40,
  }
  return { mark: mark('suppose', [left + width / 2, layoutOf(size, 1).footerY], shapes, handle), right: left + width }
}
