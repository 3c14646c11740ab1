// The screen after a round that reveals the traitors: a row for each general and a column for each battle. The rows
// are ranked by the battles in which their general, as the traitor, split the loyal ones.

import type { PlayText } from '#text/missions/byzantine'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { BoardMark, BoardSize } from '../../../sim/model/view/board.ts'
import type { Illustration, IllustrationContext } from '../../../sim/model/view/play.ts'
import { mark, nodeMark, rect, shortenName, strong, text, textMark } from '../../../sim/model/view/shapes.ts'
import { NOBODY } from '../state.ts'
import type { ByzantineTypes, Order } from '../state.ts'
import { drawIcon, drawMask } from './icons.ts'

type Text = PlayText['unmask']

interface Battle {
  number: number
  traitors: NodeId[]
  decisions: { [node: NodeId]: Order }
  /** The generals whose decision no person made. */
  automatic: NodeId[]
  accusations: { [node: NodeId]: string }
  /** Whether agreement or validity was violated. */
  isSplit: boolean
}

const WIDE = { nodeX: 250, left: 300, right: 1110, scoreX: 1190, headingY: 30, rowMax: 76, columnsMax: 14 }
const COMPACT: typeof WIDE = { nodeX: 66, left: 84, right: 334, scoreX: 362, headingY: 12, rowMax: 48, columnsMax: 8 }

/** Returns the battles in which some army was answered. The round may have ended early in the last one. */
function battlesOf(facts: readonly Fact<ByzantineTypes>[]): Battle[] {
  const battles: Battle[] = []
  for (const fact of facts) {
    if (fact.kind === 'secret-roles') {
      const traitors = Object.keys(fact.roles)
      battles.push({ number: fact.period, traitors, decisions: {}, automatic: [], accusations: {}, isSplit: false })
    }
    const battle = battles.at(-1)
    if (battle === undefined) continue
    if (fact.kind === 'replied' && fact.reply.kind === 'decision') battle.decisions[fact.node] = fact.reply.order
    if (fact.kind === 'acted' && fact.action.kind === 'decide' && (fact.isAutomatic || fact.rule !== null))
      battle.automatic.push(fact.node)
    if (fact.kind === 'acted' && fact.action.kind === 'accuse') battle.accusations[fact.node] = fact.action.suspect
    if (fact.kind === 'violated' && fact.severity === 'severe') battle.isSplit = true
  }
  return battles.filter(
    (battle, index) => index === 0 || battle !== battles.at(-1) || Object.keys(battle.decisions).length > 0,
  )
}

const turnsOf = (battles: readonly Battle[], node: NodeId): Battle[] =>
  battles.filter(({ traitors }) => traitors.includes(node))

const splitsBy = (battles: readonly Battle[], node: NodeId): number =>
  turnsOf(battles, node).filter(({ isSplit }) => isSplit).length

function drawColumn(battle: Battle, ranking: readonly NodeId[], x: number, grid: Grid, t: Text): BoardMark[] {
  const { size, headingY, top, rowHeight, columnWidth } = grid
  const iconPx = 0.72 * Math.min(rowHeight, columnWidth)
  const height = rowHeight * ranking.length
  const frame = battle.isSplit ? ({ stroke: 'fault', strokeWidth: 3 } as const) : {}
  const verdict = battle.isSplit ? (size.isCompact ? '✗' : t.split) : '✓'
  const shapes = [
    rect([2 - columnWidth / 2, top], columnWidth - 4, height, { fill: 'ground', ...frame }, 6),
    text([0, headingY], String(battle.number), strong(size.fontPxMin)),
    text([0, top + height + size.fontPxMin], verdict, strong(size.fontPxMin, battle.isSplit ? 'fault' : 'ink-2')),
  ]
  const cells = ranking.map((node, row) =>
    mark(
      `cell ${battle.number} ${node}`,
      [x, top + (row + 0.5) * rowHeight],
      battle.traitors.includes(node)
        ? drawMask(0.58 * iconPx)
        : drawIcon({ content: battle.decisions[node] ?? 'nothing' }, iconPx, size),
    ),
  )
  return [mark(`battle ${battle.number}`, [x, 0], shapes), ...cells]
}

function gridOf(size: BoardSize, rowCount: number, battleCount: number) {
  const base = size.isCompact ? COMPACT : WIDE
  const top = base.headingY + size.fontPxMin
  const columnCount = Math.min(base.columnsMax, battleCount)
  const rowHeight = Math.min(base.rowMax, (size.height - top - 2 * size.fontPxMin) / rowCount)
  const columnWidth = Math.min(2 * base.rowMax, (base.right - base.left) / columnCount)
  // A table with few battles is narrower, and stays centred.
  const inset = (base.right - base.left - columnCount * columnWidth) / 2
  const [nodeX, left, scoreX] = [base.nodeX + inset, base.left + inset, base.scoreX - inset]
  return { size, headingY: base.headingY, nodeX, left, scoreX, top, rowHeight, columnCount, columnWidth }
}
type Grid = ReturnType<typeof gridOf>

function drawTable(battles: readonly Battle[], ranking: readonly NodeId[], context: IllustrationContext, t: Text) {
  const { size, ownNode } = context
  const grid = gridOf(size, ranking.length, battles.length)
  const { nodeX, left, scoreX, headingY, top, rowHeight, columnWidth } = grid
  const font = { sizePx: size.fontPxMin }
  const hasWinner = battles.some(({ isSplit }) => isSplit)
  const rows = ranking.flatMap((node, row) => {
    const y = top + (row + 0.5) * rowHeight
    const isOwn = node === ownNode
    const score = turnsOf(battles, node).length === 0 ? '–' : String(splitsBy(battles, node))
    return [
      nodeMark(node, [nodeX, y], context, {
        state: isOwn ? 'own' : 'known',
        nameSide: 'left',
        label: isOwn ? t.you : undefined,
      }),
      ...(hasWinner ? [textMark(`score ${node}`, [scoreX, y], score, strong(size.isCompact ? 18 : 28))] : []),
    ]
  })
  return [
    mark(
      'headings',
      [0, headingY],
      [
        text([left - 6, 0], t.battle, { ...font, anchor: 'end' }),
        ...(hasWinner ? [text([scoreX, 0], t.wins, font)] : []),
      ],
    ),
    ...rows,
    ...battles
      .slice(-grid.columnCount)
      .flatMap((battle, column) => drawColumn(battle, ranking, left + (column + 0.5) * columnWidth, grid, t)),
  ]
}

export function unmask(facts: readonly Fact<ByzantineTypes>[], context: IllustrationContext, t: Text): Illustration {
  const { nodes, ownNode, names } = context
  const battles = battlesOf(facts)
  const ranking = nodes.toSorted(
    (a, b) => splitsBy(battles, b) - splitsBy(battles, a) || turnsOf(battles, b).length - turnsOf(battles, a).length,
  )
  const wins = Math.max(...nodes.map(node => splitsBy(battles, node)))
  const winners = ranking
    .filter(node => splitsBy(battles, node) === wins)
    .map(node => shortenName(names[node], 12) || node)
  const accused = battles.filter(({ accusations }) => (accusations[ownNode] ?? NOBODY) !== NOBODY)
  const hits = accused.filter(({ accusations, traitors }) => traitors.includes(accusations[ownNode] ?? NOBODY))
  const automatic = battles
    .slice(-gridOf(context.size, nodes.length, battles.length).columnCount)
    .filter(battle => battle.automatic.includes(ownNode) && !battle.traitors.includes(ownNode))
    .map(({ number }) => String(number))
  const summary = battles
    .map(({ number, traitors, isSplit }) => t.summary({ battle: number, traitors, isSplit }))
    .join(' ')
  return {
    headline: wins === 0 ? t.nobodyWon : t.bestTraitors({ nameCount: winners.length, names: winners, wins }),
    board: { summary, marks: drawTable(battles, ranking, context, t) },
    notes: [
      [
        t.legend,
        ...(automatic.length === 0 ? [] : [t.automatic({ battles: automatic, count: automatic.length })]),
        ...(accused.length === 0 ? [] : [t.accusations({ hits: hits.length, count: accused.length })]),
      ].join(' '),
      wins === 0 && nodes.length > 3 ? t.outvoted : t.bound,
    ],
  }
}
