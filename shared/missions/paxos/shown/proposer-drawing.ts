import { box, labelled, line, text } from '../../kit/drawing.ts'
import type { Canvas, Drawing, Mark, BoxStyle } from '../../../sim/model/view/drawing.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { isAllowedBy, provenBy, rankOf } from '../proposals.ts'
import { beatenBy, knownChosen, majorityOf, notesOf, sizeOf } from '../state.ts'
import type { Ballot, Gate, Report, Self } from '../types.ts'
import type { PaxosWords } from '../words/en.ts'

/**
 * Two majorities share a node. All nodes stand in a row, each with what it has answered. A yellow line goes round those
 * who are with the proposer; a field of dots lies under a majority that may have chosen before. The highest report
 * stands where they cross.
 */

/** A node in the row. `isWith`: it has promised, or in the second phase accepted. */
interface Column {
  node: NodeId
  isWith: boolean
  tone: BoxStyle
  card: string
  below: string
}

interface Scene {
  headline: string
  columns: Column[]
  /** So many columns from the right lie in the field of dots. */
  dotted: number
  caption: string
}

/** Heights of the parts, in px from the top. */
const ROWS = {
  large: {
    line: 34,
    field: 46,
    node: 76,
    card: 104,
    below: 148,
    lineEnd: 168,
    fieldEnd: 226,
    label: 198,
    caption: 252,
  },
  compact: {
    line: 22,
    field: 28,
    node: 52,
    card: 75,
    below: 112,
    lineEnd: 124,
    fieldEnd: 150,
    label: 138,
    caption: 162,
  },
}

const nodesOf = ({ id, peers }: Self): NodeId[] => [id, ...peers]

/** A node that is not with the proposer: it said no, or nothing. */
function without(node: NodeId, ballot: Ballot | null, { drawing: say }: PaxosWords): Column {
  const promised = ballot?.refusals[node]
  return promised === undefined
    ? { node, isWith: false, tone: 'empty', card: '?', below: say.silent }
    : { node, isWith: false, tone: 'empty', card: say.no, below: say.has(promised) }
}

/** What the promises of a majority say of an earlier choice. Who reported nothing was in no majority that chose. */
function lessonOf(reports: Report[], silent: number, majority: number): 'noneAccepted' | 'tooFew' | 'did' | 'mayHave' {
  const numbers = reports.map(rankOf).filter(number => number > 0)
  if (numbers.length === 0) return 'noneAccepted'
  if (numbers.length + silent < majority) return 'tooFew'
  return provenBy(reports, majority) === null ? 'mayHave' : 'did'
}

function asking(self: Self, flight: number, ballot: Ballot, words: PaxosWords): Scene {
  const { drawing: say, gates } = words
  const promises = Object.entries(ballot.reports).toSorted(([, a], [, b]) => rankOf(a) - rankOf(b))
  const silent = nodesOf(self).filter(node => !(node in ballot.reports))
  const majority = majorityOf(self)
  const isEnough = promises.length >= majority
  const beaten = beatenBy(self, ballot)
  return {
    headline: say.promised(flight, promises.length, sizeOf(self), ballot.number),
    columns: [
      ...promises.map(([node, report]): Column => ({
        node,
        isWith: true,
        tone: report === null ? 'empty' : node === self.id ? 'own' : 'told',
        card: report === null ? say.nothing : gates[report.gate],
        below: report === null ? say.before(ballot.number) : say.number(report.number),
      })),
      ...silent.map(node => without(node, ballot, words)),
    ],
    dotted: isEnough ? majority : silent.length,
    caption: isEnough
      ? say[lessonOf(Object.values(ballot.reports), silent.length, majority)]
      : beaten === null
        ? say.unseen
        : say.beaten(beaten, ballot.number),
  }
}

/** What a proposal has come to. A wrong one is told at once: the node has all that it takes to see it. */
function outlookOf(
  self: Self,
  flight: number,
  ballot: Ballot,
  gate: Gate,
  { drawing: say, gates }: PaxosWords,
): string {
  const majority = majorityOf(self)
  const known = knownChosen(self, flight)
  const beaten = beatenBy(self, ballot)
  if (!isAllowedBy(Object.values(ballot.reports), gate, majority)) return say.notAllowed(gates[gate])
  if (ballot.acceptedBy.length >= majority) return say.staysChosen
  if (known !== null) return say.proven(gates[known.gate], known.number)
  return beaten === null ? say.needs(majority) : say.beaten(beaten, ballot.number)
}

function proposed(self: Self, flight: number, ballot: Ballot, gate: Gate, words: PaxosWords): Scene {
  const { drawing: say, gates } = words
  const { acceptedBy, number } = ballot
  const others = nodesOf(self).filter(node => !acceptedBy.includes(node))
  return {
    headline: say.accepted(flight, acceptedBy.length, sizeOf(self), gates[gate]),
    columns: [
      ...acceptedBy.map((node): Column => ({
        node,
        isWith: true,
        tone: node === self.id ? 'own' : 'told',
        card: gates[gate],
        below: say.number(number),
      })),
      ...others.map(node => without(node, ballot, words)),
    ],
    dotted: 0,
    caption: outlookOf(self, flight, ballot, gate, words),
  }
}

function sceneOf(self: Self, flight: number, words: PaxosWords): Scene {
  const { ballot, chosen } = notesOf(self, flight)
  const { drawing: say, gates } = words
  const isTold = chosen !== null && chosen.number !== ballot?.number
  if (ballot !== null && !isTold)
    return ballot.gate === null
      ? asking(self, flight, ballot, words)
      : proposed(self, flight, ballot, ballot.gate, words)
  return {
    headline: isTold ? say.told(flight, gates[chosen.gate], chosen.number) : say.notAsked(flight),
    columns: nodesOf(self).map(node => ({ node, isWith: false, tone: 'empty', card: '?', below: '' })),
    dotted: sizeOf(self),
    caption: isTold ? say.staysChosen : say.unseen,
  }
}

/** What a proposer knows of the flight of its customer. */
export function proposerDrawing(self: Self, canvas: Canvas, flight: number, words: PaxosWords): Drawing {
  const { headline, columns, dotted, caption } = sceneOf(self, flight, words)
  const { width, isCompact } = canvas
  const y = ROWS[isCompact ? 'compact' : 'large']
  const step = Math.min(120, width / columns.length)
  const edge = (at: number): number => (width - step * columns.length) / 2 + step * at
  const own = columns.filter(({ isWith }) => isWith).length
  const from = columns.length - dotted
  const shared = columns.slice(from, own).map(({ node }) => node)
  const [left, right] = [edge(0) + 2, edge(own) - 2]
  const field: Mark[] = [
    box([edge(from) + 4, y.field], step * dotted - 8, y.fieldEnd - y.field, 'unknown'),
    ...(shared.length === 0
      ? []
      : [text([edge(from + dotted / 2), y.label], words.drawing.inBoth(shared), { color: 'strong' })]),
  ]
  const corners = [
    [left, y.line],
    [right, y.line],
    [right, y.lineEnd],
    [left, y.lineEnd],
    [left, y.line],
  ] as const
  return {
    summary: [
      headline,
      ...columns.flatMap(({ node, card, below }) => (card === '?' ? [] : `${node}: ${card}, ${below}.`)),
      caption,
    ].join(' '),
    marks: [
      text([width / 2, 10], headline, { sizePx: isCompact ? 15 : 18, color: 'strong' }),
      ...(dotted === 0 ? [] : field),
      ...(own === 0 ? [] : [line(corners, { color: 'own', ...(own < majorityOf(self) ? { dash: 'dashed' } : {}) })]),
      ...columns.flatMap(({ node, tone, card, below }, at): Mark[] => [
        { kind: 'node', at: [edge(at + 0.5), y.node], id: node, own: node === self.id },
        ...labelled([edge(at) + 8, y.card], step - 16, isCompact ? 24 : 30, tone, card, {
          sizePx: step < 90 ? 13 : 15,
        }),
        ...(below === '' ? [] : [text([edge(at + 0.5), y.below], below)]),
      ]),
      text([width / 2, y.caption], caption, { sizePx: isCompact ? 13 : 15 }),
    ],
  }
}
