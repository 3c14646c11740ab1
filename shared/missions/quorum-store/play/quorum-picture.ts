// Draws one stack per replica, whose height shows its version, and outlines around two quorums with their overlap. The
// board, the coach and the debrief all use this picture.

import type { PlayText } from '#text/missions/quorum-store'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardColor, BoardMark, BoardSize, Handle, Shape } from '../../../sim/model/view/board.ts'
import {
  arcPoints,
  ellipse,
  mark,
  nodeMark,
  outlineOfSpans,
  polygon,
  polyline,
  rect,
  strong,
  tag,
  text,
  textMark,
  partitionMarks,
} from '../../../sim/model/view/shapes.ts'
import type { Span } from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import type { PictureContext } from '../../kit/play.ts'
import { tieLetter } from '../../../invariants/replication/session-step.ts'
import { isNewerVersion } from '../state.ts'
import type { Self, VersionedValue } from '../state.ts'

/** One column of the board. `copy` is null if the replica's content is unknown. */
export interface Replica {
  id: NodeId
  copy: VersionedValue | null
  /** Set if the replica has stored a newer version since it reported `copy`. */
  isSuperseded?: true
}

/** An outline around `count` neighbouring replicas. */
export interface Quorum {
  first: number
  count: number
  /** The columns in that range that are not members. Only a line passes them. */
  gaps?: readonly number[]
  label: string
  color: 'accent' | 'ink' | 'fault'
  /** Set for a quorum that another request might have. */
  isHypothetical?: true
  handle?: Handle
}

export interface QuorumPicture {
  ownId: NodeId
  replicas: readonly Replica[]
  /** At most two. The first has its label above the replicas, and the second below. */
  quorums: readonly Quorum[]
  /** Stands above the replicas, in a picture without quorums. */
  title?: string
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
  /** The handle of the first replica with the newest version. */
  newestHandle?: Handle
}

/** The number of layers below the newest version. Each older version has one fewer. */
const LAYERS_MAX = 3
/** The number of characters of a shortened version, which fit the narrowest column. */
const SHORT_VERSION_LENGTH = 4

/** `top` is the height of the cylinder that holds the value, and `shift` the offset of the second outline. */
const COMPACT_GEOMETRY = {
  baseY: 186,
  layer: 19,
  top: 34,
  nodeY: 218,
  edges: [34, 262],
  shift: 26,
  fontPx: 15,
} as const
const WIDE_GEOMETRY = { baseY: 300, layer: 30, top: 58, nodeY: 356, edges: [56, 444], shift: 30, fontPx: 22 } as const

/** Returns the nodes from left to right. Each keeps its place on every board, with the student's own on the left. */
export const columnIds = (self: Self): NodeId[] => [self.id, ...self.peers]

/** Returns the distance between neighbouring replicas. */
const pitchOf = ({ width, isCompact }: BoardSize, count: number): number =>
  isCompact ? Math.min(74, (width - 12) / count) : Math.min(216, (width - 200) / count)

/** Returns the positions and sizes for `count` replicas. */
export function layoutOf(size: BoardSize, count: number) {
  const pitch = pitchOf(size, count)
  return {
    ...(size.isCompact ? COMPACT_GEOMETRY : WIDE_GEOMETRY),
    size,
    pitch,
    radius: size.isCompact ? pitch * 0.39 : Math.min(64, pitch * 0.4),
    xOf: (column: number): number => size.width / 2 + (column - (count - 1) / 2) * pitch,
  }
}
export type Layout = ReturnType<typeof layoutOf>

/** Returns the width and height of the area in which a replica's stack can be grabbed. */
export function stackSizeOf(size: BoardSize, count: number): [number, number] {
  const { radius, top, layer } = layoutOf(size, count)
  return [2.2 * radius, top + (LAYERS_MAX + 1) * layer]
}

/** Returns the outline of a cylinder that stands at `y`, or at the base of the stack. */
export const cylinder = ({ radius }: Layout, y: number, height: number) => [
  ...arcPoints([0, y], 0.25, 0.75, radius, radius / 4),
  ...arcPoints([0, y - height], -0.25, 0.25, radius, radius / 4),
]

/** Returns the height of a stack with the newest version. */
export const fullHeightOf = ({ top, layer }: Layout): number => top + layer * LAYERS_MAX

const unknownStackShapes = (layout: Layout): Shape[] => [
  polygon(cylinder(layout, 0, fullHeightOf(layout)), { fill: 'dots', stroke: 'ink-3', dash: 'dotted', strokeWidth: 3 }),
  text([0, -fullHeightOf(layout) / 2], '?', strong(layout.fontPx + 6, 'ink-3')),
]

/** Concurrent writes can have the same counter. They are lettered in the order of their versions: 2a, 2b. */
export function versionName({ version }: VersionedValue, replicas: readonly Replica[]): string {
  const versions = replicas.flatMap(({ copy }) => (copy === null ? [] : [copy.version]))
  return `${version[0]}${tieLetter(version, versions)}`
}

/** `age` is the number of newer versions in the picture. `ageLabel`, such as "stale", is drawn at the top. */
function stackShapes(
  layout: Layout,
  copy: VersionedValue,
  age: number,
  isOwn: boolean,
  version: string,
  ageLabel: string | null,
): Shape[] {
  const { size, radius, layer, top, fontPx } = layout
  const layers = Math.max(1, LAYERS_MAX - age)
  const newestColor: BoardColor = isOwn ? 'accent' : 'ink'
  const color = age > 0 ? 'edge' : newestColor
  const outline = { stroke: 'stage', strokeWidth: size.isCompact ? 2 : 3 } as const
  const y = -layer * layers
  const fullHeight = fullHeightOf(layout)
  const missingLayers = polyline(
    [[-radius, y - top], ...arcPoints([0, -fullHeight], -0.25, 0.25, radius, radius / 4), [radius, y - top]],
    { stroke: 'ink-3', dash: 'dashed' },
  )
  const labelStyle = age > 0 ? { sizePx: size.fontPxMin } : strong(size.fontPxMin, 'on-accent')
  return [
    ...(age > 0 ? [missingLayers] : []),
    ...Array.from({ length: layers }, (_, n) =>
      polygon(cylinder(layout, -layer * n, layer), { fill: 'line', ...outline }),
    ),
    polygon(cylinder(layout, y, top), { fill: color, ...outline }),
    ellipse([0, y - top], radius, radius / 4, { fill: color, ...outline }),
    text([0, y - top / 2 + radius / 4], copy.value, strong(fontPx, color === 'accent' ? 'on-accent' : 'ground')),
    text([0, y + layer / 2 + radius / 4], version, strong(size.fontPxMin)),
    ...(ageLabel === null ? [] : [text([0, -fullHeight + 1], ageLabel, labelStyle)]),
  ]
}

/** A counter that was taken from a clock can be wider than a column. Then only its end is shown. */
const fitVersionLabel = (label: string, { size, pitch }: Layout): string =>
  estimateTextWidth(label, size.fontPxMin) <= pitch ? label : `…${label.slice(-SHORT_VERSION_LENGTH)}`

function replicaMarks(picture: QuorumPicture, layout: Layout, context: PictureContext, t: PlayText): BoardMark[] {
  const copies = picture.replicas.flatMap(({ copy }) => copy ?? [])
  const versions = copies.map(({ version }) => version)
  // Stacks differ by one layer per distinct version, since counters that were taken from a clock are far apart.
  const ageOf = ({ version }: VersionedValue): number =>
    new Set(copies.filter(other => isNewerVersion(other.version, version)).map(other => other.version.join())).size
  const labelOf = (copy: VersionedValue): string => fitVersionLabel(`v${versionName(copy, picture.replicas)}`, layout)
  const firstNewest = picture.replicas.find(({ copy }) => copy !== null && ageOf(copy) === 0)
  const { fontPxMin } = layout.size
  const tieLabel = text([0, -fullHeightOf(layout) - layout.radius / 4 - fontPxMin / 2], t.board.winsTie, {
    sizePx: fontPxMin,
  })
  return picture.replicas.flatMap((replica, column) => {
    const { id, copy, isSuperseded } = replica
    const age = copy === null ? 0 : ageOf(copy)
    const isTied = replica === firstNewest && copy !== null && tieLetter(copy.version, versions) !== ''
    const ageLabel = isSuperseded ? t.board.earlier : age > 0 ? t.board.stale : null
    const isOwn = id === picture.ownId
    const shapes =
      copy === null ? unknownStackShapes(layout) : stackShapes(layout, copy, age, isOwn, labelOf(copy), ageLabel)
    const x = layout.xOf(column)
    const peerState = copy === null ? 'unknown' : 'known'
    return [
      mark(`replica ${id}`, [x, layout.baseY], isTied ? [...shapes, tieLabel] : shapes),
      // A handle is centred on its mark, so it needs one at the middle of the stack.
      mark(
        `middle ${id}`,
        [x, layout.baseY - fullHeightOf(layout) / 2],
        [],
        replica === firstNewest ? picture.newestHandle : undefined,
      ),
      nodeMark(id, [x, layout.nodeY], context, isOwn ? { state: 'own', label: t.board.you } : { state: peerState }),
    ]
  })
}

const cornerOf = ({ size }: Layout): number => (size.isCompact ? 14 : 32)
const textColorOf = ({ color }: Quorum): BoardColor => (color === 'accent' ? 'accent-ink' : color)

const columnsOf = ({ first, count, gaps = [] }: Quorum): number[] =>
  Array.from({ length: count }, (_, offset) => first + offset).filter(column => !gaps.includes(column))

/**
 * Returns the left edge and the width of each run of neighbours among `columns`, relative to the first column. The runs
 * of the second quorum are narrower, so that no two edges touch.
 */
function runsOf(columns: readonly number[], index: number, { pitch, radius }: Layout): Span[] {
  const inset = (pitch / 2 - radius) * (index === 0 ? 0.15 : 0.65)
  const starts = columns.filter(column => !columns.includes(column - 1))
  const ends = columns.filter(column => !columns.includes(column + 1))
  return starts.map((start, run) => ({
    x: (start - Math.min(...columns)) * pitch + inset,
    width: ((ends[run] ?? start) - start + 1) * pitch - 2 * inset,
  }))
}

function outlineMark(quorum: Quorum, index: number, layout: Layout): BoardMark {
  const { size, pitch, xOf, shift, edges } = layout
  const [top, bottom] = edges
  const stroke = { stroke: textColorOf(quorum), strokeWidth: size.isCompact ? 3 : 4 }
  const style = quorum.isHypothetical ? { ...stroke, dash: 'dotted' as const } : stroke
  const side = index === 0 ? 'top' : 'bottom'
  const form = { height: bottom - top, radius: cornerOf(layout), side } as const
  const outlines = outlineOfSpans(runsOf(columnsOf(quorum), index, layout), form, style)
  return mark(`quorum ${index}`, [xOf(quorum.first) - pitch / 2, top + index * shift], outlines)
}

function labelMark(quorum: Quorum, index: number, layout: Layout): BoardMark {
  const { size, pitch, xOf, shift, edges, fontPx } = layout
  const { first, count, label, handle } = quorum
  const [top, bottom] = edges
  const halfWidth = (estimateTextWidth(label, fontPx) + 12) / 2
  // A label that is wider than its outline stands above it, so that it does not hide the corners.
  const isOverhanging = 2 * halfWidth > count * pitch - cornerOf(layout)
  const x = clamp(xOf(first + (count - 1) / 2), halfWidth, size.width - halfWidth)
  return mark(
    `quorum ${index} label`,
    [x, index === 0 ? top - (isOverhanging ? fontPx * 0.85 : 0) : bottom + shift],
    tag(label, strong(fontPx, textColorOf(quorum))),
    handle && { ...handle, size: [2 * halfWidth, 44] },
  )
}

/** Shades the replicas that are in both quorums. */
function overlapMarks([a, b]: readonly Quorum[], layout: Layout, t: PlayText): BoardMark[] {
  if (a === undefined || b === undefined) return []
  const { size, pitch, xOf, shift, edges } = layout
  const [top, bottom] = edges
  const shared = columnsOf(a).filter(column => columnsOf(b).includes(column))
  const [first] = shared
  if (first === undefined) return []
  const shapes = runsOf(shared, 1, layout).flatMap(({ x, width }) => [
    rect([x, 0], width, bottom - top - shift, { fill: 'beat', opacity: 0.16 }, cornerOf(layout)),
    ...(size.isCompact ? [] : [text([x + width / 2, 22], t.board.overlap, strong(18, 'ink-2'))]),
  ])
  return [mark('overlap', [xOf(first) - pitch / 2, top + shift], shapes)]
}

function summaryOf({ replicas, quorums, title }: QuorumPicture, t: PlayText): string {
  const ids = replicas.map(({ id }) => id)
  // Without a quorum there is no request, to which a replica could have replied.
  const described = replicas.filter(({ copy }) => copy !== null || quorums.length > 0)
  return [
    ...(title === undefined ? [] : [`${title}.`]),
    ...described.map(({ id, copy, isSuperseded }) =>
      copy === null
        ? t.board.unknownReplica({ node: id })
        : t.board[isSuperseded ? 'supersededReplica' : 'knownReplica']({
            node: id,
            value: copy.value,
            version: versionName(copy, replicas),
          }),
    ),
    ...quorums.map(quorum => {
      const members = columnsOf(quorum).map(column => ids[column])
      return members.length === 0 ? `${quorum.label}.` : `${quorum.label}: ${members.join(', ')}.`
    }),
  ].join(' ')
}

/** Draws replicas and quorums. */
export function drawQuorums(picture: QuorumPicture, context: PictureContext, t: PlayText): Board {
  const { replicas, quorums, title } = picture
  const layout = layoutOf(context.size, replicas.length)
  return {
    summary: summaryOf(picture, t),
    marks: [
      ...(title === undefined
        ? []
        : [textMark('title', [context.size.width / 2, layout.edges[0] + layout.fontPx], title, strong(layout.fontPx))]),
      ...overlapMarks(quorums, layout, t),
      ...quorums.map((quorum, index) => outlineMark(quorum, index, layout)),
      ...quorums.map((quorum, index) => labelMark(quorum, index, layout)),
      ...replicaMarks(picture, layout, context, t),
      ...partitionMarks(picture.cutOff, {
        kind: 'columns',
        nodes: replicas,
        edgeOf: column => layout.xOf(column - 0.5),
        // Beside the stacks, the lines would hide the outlines of the quorums.
        extent: [layout.nodeY - 20, layout.edges[1] - 8],
      }),
    ],
  }
}
