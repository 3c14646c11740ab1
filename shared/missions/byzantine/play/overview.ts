// A picture of a whole battle: what each lieutenant is sent, the votes that it then holds, and what its army does. The
// commander and the traitor see what they expect. The coach and the debrief show what could be, or was, true.

import type { PlayText } from '#text/missions/byzantine'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardMark, BoardSize, Handle, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arrow,
  centredRect,
  circle,
  mark,
  nodeMark,
  nodeRadius,
  polyline,
  rect,
  strong,
  text,
  textMark,
} from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import { commanderOf, lieutenantsOf, opposite, ORDERS, usesSignatures } from '../state.ts'
import type { Lie, Order, Self } from '../state.ts'
import { decisionFrom, voteFrom } from '../votes.ts'
import type { Vote } from '../votes.ts'
import { drawIcon, lieIcon, messageIcon, ORDER_COLORS, voteIcon } from './icons.ts'
import { drawLane, drawPhases, drawSender, laneNode, layoutOf, maskMark } from './layout.ts'
import type { Layout } from './layout.ts'

type Text = PlayText['board']

/** What one general sends to each recipient. A recipient is absent if that is not known. */
export type Messages = { readonly [recipient: NodeId]: Lie | undefined }

/** The messages of a battle. A lieutenant who is not in `relays` relays its order faithfully. */
export interface Scenario {
  traitors: readonly NodeId[]
  orders: Messages
  relays: { readonly [sender: NodeId]: Messages }
}

/** One lieutenant's lane. A traitor's has no votes. */
interface Row {
  id: NodeId
  message: Lie | undefined
  votes: readonly Vote[]
  decision: Order | null
  /** Marks a decision that breaks the rules. */
  isWrong?: boolean
  handle?: Handle
}

export interface Overview {
  /** The general whose messages the lanes show. */
  sender: NodeId
  traitors: readonly NodeId[]
  /** Whether the student only supposes these generals to be traitors. */
  isSupposed?: boolean
  rows: readonly Row[]
  /** What the commander's army does, if the commander is loyal and has given its order. */
  commanderDecision?: Order | undefined
  /** What the sender's own army does. */
  senderArmy?: Pick<Row, 'decision' | 'isWrong'>
}

/** Returns the same message for every lieutenant. */
export const toAll = (self: Self, lie: Lie | undefined): Messages =>
  Object.fromEntries(lieutenantsOf(self).map(id => [id, lie]))

function expectedVote(self: Self, { orders, relays }: Scenario, from: NodeId, to: NodeId): Vote {
  const received = orders[from]
  const hasNoOrder = received === 'silence' || received === 'late-attack'
  const faithful = hasNoOrder && from !== to ? 'retreat' : received
  const sent = from in relays ? relays[from]?.[to] : faithful
  if (sent === undefined) return { from, status: 'due', order: null }
  if (sent === 'silence') return { from, status: 'missing', order: null }
  if (sent === 'late-attack') return { from, status: 'missing', order: 'attack' }
  return { from, status: usesSignatures(self) && sent !== received ? 'unsigned' : 'counted', order: sent }
}

/**
 * Returns how a scenario ends if the loyal lieutenants decide by the rules. `actualVotesOf` supplies votes that are
 * already settled, which may differ from the scenario's after a fault.
 */
export function playOut(self: Self, scenario: Scenario, actualVotesOf?: (id: NodeId) => readonly Vote[]): Overview {
  const lieutenants = lieutenantsOf(self)
  const rows = lieutenants.map((id): Row => {
    const message = scenario.orders[id]
    if (scenario.traitors.includes(id)) return { id, message, votes: [], decision: null }
    const settled = actualVotesOf?.(id).filter(({ status }) => status !== 'due') ?? []
    const votes = lieutenants.map(
      from => settled.find(vote => vote.from === from) ?? expectedVote(self, scenario, from, id),
    )
    return { id, message, votes, decision: decisionFrom(self, votes) }
  })
  const { traitors, orders } = scenario
  const sender = commanderOf(self)
  const order = ORDERS.find(candidate => lieutenants.every(id => orders[id] === candidate))
  return { sender, traitors, rows, commanderDecision: traitors.includes(sender) ? undefined : order }
}

/** Returns the overview with one general's decision replaced by a wrong one. */
export const withWrongDecision = (overview: Overview, id: NodeId, decision: Order | null): Overview => ({
  ...overview,
  rows: overview.rows.map(row => (row.id === id ? { ...row, decision, isWrong: true } : row)),
  ...(id === overview.sender && { senderArmy: { decision, isWrong: true }, commanderDecision: decision ?? undefined }),
})

/** Returns what the armies of the loyal generals do, the commander's included. */
export function outcomeOf({ rows, commanderDecision }: Overview): Order | 'split' | 'disobeyed' | 'open' {
  const decisions = new Set(rows.filter(({ votes }) => votes.length > 0).map(({ decision }) => decision))
  if (commanderDecision !== undefined) decisions.add(commanderDecision)
  if (decisions.has('attack') && decisions.has('retreat')) return 'split'
  const [decision = null] = decisions
  if (decision === null || decisions.has(null)) return 'open'
  // A loyal commander may have gone against its own order together with all lieutenants.
  const isDisobeyed = commanderDecision !== undefined && rows.every(({ message }) => message === opposite(decision))
  return isDisobeyed ? 'disobeyed' : decision
}

const columnsOf = ({ isCompact }: BoardSize) =>
  isCompact ? { left: 216, width: 122, army: 364 } : { left: 730, width: 300, army: 1140 }

/** Draws a message, as a button with a knob if the student can change it. */
function drawMessage({ id, message, handle }: Row, [x, y]: Point, { iconPx }: Layout, size: BoardSize): BoardMark[] {
  const icon = drawIcon(lieIcon(message), 0.72 * iconPx, size)
  if (handle === undefined) return [mark(`order ${id}`, [x, y], icon)]
  const [width, height] = handle.size
  const button = centredRect(width, height, { fill: 'ground', stroke: 'accent', strokeWidth: 2.5 }, 12)
  if (size.isCompact) return [mark(`order ${id}`, [x, y], [button, ...icon], handle)]
  const chevron: Point[] = [
    [30, -6],
    [36, 0],
    [30, 6],
  ]
  const knob = [circle([32, 0], 15, { fill: 'accent' }), polyline(chevron, { stroke: 'on-accent', strokeWidth: 2.5 })]
  return [mark(`change ${id}`, [x, y], [button, ...knob], handle), mark(`order ${id}`, [x - 22, y], icon)]
}

function drawArmy({ decision, isWrong }: Pick<Row, 'decision' | 'isWrong'>, iconPx: number, size: BoardSize): Shape[] {
  const sizePx = size.isCompact ? Math.min(iconPx, 32) : iconPx
  const frame = centredRect(sizePx + 7, sizePx + 7, { stroke: 'fault', strokeWidth: 3 }, 6)
  return [...drawIcon({ content: decision ?? 'unknown' }, sizePx, size), ...(isWrong === true ? [frame] : [])]
}

function drawVotes(self: Self, row: Row, y: number, { iconPx, pitch }: Layout, size: BoardSize): BoardMark[] {
  const { id, votes } = row
  if (votes.length === 0) return []
  const { left, width, army } = columnsOf(size)
  const cell = width / votes.length
  const dashed = { stroke: 'ink-3', dash: 'dashed' } as const
  const toArmy = size.isCompact ? [] : arrow([left + width + 12, 0], [army - iconPx / 2 - 14, 0], dashed)
  return [
    mark(`votes ${id}`, [0, y], [rect([left, -0.44 * pitch], width, 0.88 * pitch, { fill: 'ground' }, 6), ...toArmy]),
    ...votes.map((vote, index) =>
      mark(
        `vote ${id} ${vote.from}`,
        [left + (index + 0.5) * cell, y],
        drawIcon(voteIcon(vote, usesSignatures(self)), 0.85 * Math.min(cell, iconPx), size),
      ),
    ),
    mark(`army ${id}`, [army, y], drawArmy(row, iconPx, size)),
  ]
}

function drawHeadings(overview: Overview, { top, footerY }: Layout, size: BoardSize, t: Text): BoardMark[] {
  const { left, width, army } = columnsOf(size)
  const outcome = outcomeOf(overview)
  const otherColor = outcome === 'open' ? 'ink' : 'fault'
  const color = outcome === 'attack' || outcome === 'retreat' ? ORDER_COLORS[outcome].line : otherColor
  const y = top - 0.8 * size.fontPxMin
  const font = { sizePx: size.fontPxMin }
  const atRight = size.isCompact ? ({ anchor: 'end' } as const) : {}
  const armyX = size.isCompact ? size.width - 10 : army
  return [
    mark(
      'headings',
      [0, y],
      [text([left + width / 2, 0], t.theirVotes, font), text([armyX, 0], t.army, { ...font, ...atRight })],
    ),
    textMark('outcome', [armyX, footerY], t.outcomes[outcome], {
      ...strong(size.isCompact ? 13 : 22, color),
      ...atRight,
    }),
  ]
}

/** Draws the commander and its order above a lieutenant who is the sender. */
function drawCommanderAside(self: Self, { senderX, headingY }: Layout, context: PictureContext, t: Text): BoardMark[] {
  const { size } = context
  const radius = nodeRadius(size)
  const y = headingY + 1.1 * radius
  const order = messageIcon(voteFrom(self, commanderOf(self)), usesSignatures(self))
  return [
    nodeMark(commanderOf(self), [senderX, y], context, { state: 'known', label: t.commander }),
    mark('own order', [senderX + 2.2 * radius, y], drawIcon(order, 1.8 * radius, size)),
  ]
}

export function drawOverview(self: Self, overview: Overview, context: PictureContext, t: Text): Board {
  const { sender, traitors, isSupposed, rows, commanderDecision } = overview
  const { size } = context
  const layout = layoutOf(size, rows.length)
  const { senderX, centreY, messageX, nodeX, laneY } = layout
  const commander = commanderOf(self)
  const isCommanding = sender === commander
  // A split may be between the commander and the lieutenants, so it must show the commander's army.
  const showsCommanderArmy = isCommanding && commanderDecision !== undefined && outcomeOf(overview) === 'split'
  const senderArmy = overview.senderArmy ?? (showsCommanderArmy ? { decision: commanderDecision } : undefined)
  const lanes = rows.flatMap((row, index) => {
    const y = laneY(index)
    const toVotes = arrow(
      [nodeX + nodeRadius(size) + 3, y],
      [columnsOf(size).left - 3, y],
      { stroke: 'ink-3', dash: 'dashed' },
      8,
    )
    return [
      mark(
        `lane ${row.id}`,
        [0, 0],
        [drawLane(y, lieIcon(row.message), size), ...(row.votes.length > 0 ? toVotes : [])],
      ),
      ...drawMessage(row, [messageX, y], layout, size),
      laneNode(row.id, [nodeX, y], self, context, t),
      ...(traitors.includes(row.id) ? [maskMark(`mask ${row.id}`, [nodeX, y], size, isSupposed)] : []),
      ...drawVotes(self, row, y, layout, size),
    ]
  })
  const summary = rows.flatMap(({ id, message }) =>
    message === undefined ? [] : [t.sends({ from: sender, lie: t.lies[message], to: id })],
  )
  return {
    summary: [t.commands({ node: commander }), ...summary, `${t.outcomes[outcomeOf(overview)]}.`].join(' '),
    marks: [
      ...drawPhases(self, size, t),
      ...lanes,
      ...(isCommanding ? [] : drawCommanderAside(self, layout, context, t)),
      ...drawSender(
        { id: sender, title: isCommanding ? t.commander : t.traitor, hasFlag: isCommanding },
        self,
        context,
        t,
      ),
      ...(traitors.includes(sender) ? [maskMark('mask', [senderX, centreY], size)] : []),
      ...(senderArmy === undefined
        ? []
        : [mark('own army', [senderX, centreY + 5.2 * nodeRadius(size)], drawArmy(senderArmy, 48, size))]),
      ...drawHeadings(overview, layout, size, t),
    ],
  }
}
