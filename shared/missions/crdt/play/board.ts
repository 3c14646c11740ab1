// The board of `crdt`. During a merge it sets the node's state of one item beside the received one. Otherwise it shows
// the node's whole list. The debrief and the coach also use its picture of all replicas.

import type { PlayText } from '#text/missions/crdt'
import { capitalize } from '../../../i18n/format.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardMark, BoardSize, Point, Shape } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import {
  cross,
  line,
  mark,
  nodeMark,
  packet,
  strong,
  text,
  textMark,
  partitionMarks,
} from '../../../sim/model/view/shapes.ts'
import { requestOnCard } from '../../kit/play.ts'
import type { PictureContext } from '../../kit/play.ts'
import { includesTag, isSameTag, latestAdds, maxVector, tagName } from '../or-set.ts'
import type { ItemState, Tag } from '../or-set.ts'
import { earlierVerdict, openQuestion, protocol, questionsOf } from '../protocol.ts'
import { itemsOf, silentPeersOf, stateOf } from '../state.ts'
import type { CrdtTypes, Item, Question, ReceivedState, Self } from '../state.ts'
import { holdingOf } from './describe.ts'
import { checkButton, itemIcon, liveTag, outlinedTag, removedTag } from './shapes.ts'
import { drawProbeArrow, drawState, middleY } from './state-picture.ts'
import type { ExploreHandle, Grid, StatePicture } from './state-picture.ts'

/** Only a board that the student can touch has `explored`. The debrief's pictures do not, and cover nothing. */
type Context = PictureContext & Partial<Pick<BoardContext<CrdtTypes>, 'explored' | 'situation' | 'isUnguided'>>

const WIDE = { lefts: [84, 432, 780], width: 290 } as const
const COMPACT = { lefts: [6, 206], width: 178 } as const

/** The item that a board is about, and the tag to look for in it. */
interface Focus {
  item: Item
  tag?: Tag
}

const lookUpHandle = (tag: Tag, index: number, t: PlayText): ExploreHandle => ({
  kind: 'explore',
  label: t.board.lookUp({ tag: tagName(tag) }),
  values: { tag: index },
})

/** After the guided stage, the cover stays on. */
const isCovered = ({ explored, isUnguided = false }: Context): boolean =>
  isUnguided || (explored !== undefined && explored['tag'] === undefined)

const coverWith = (handle: ExploreHandle, { isUnguided }: Context): StatePicture['cover'] =>
  isUnguided ? 'fixed' : handle

/** Returns the arguments of a state's summary. */
function summaryOf(item: Item, state: ItemState, t: PlayText) {
  const seen = latestAdds(state.seen).map(tagName)
  return { ...holdingOf(item, state.tags, t), seen, seenCount: seen.length }
}

/** Says which of two states has the later timestamp. Last-writer-wins would decide by it, and the OR-Set must not. */
function describeOrder(state: ItemState, other: ItemState, { board: t }: PlayText): string | undefined {
  if (state.changedAtMs === other.changedAtMs) return undefined
  return state.changedAtMs > other.changedAtMs ? t.changedLater : t.changedEarlier
}

const gridOf = (self: Self, size: BoardSize, extent: ItemState['seen'], probe: Tag | undefined): Grid => ({
  size,
  nodes: [self.id, ...self.peers].toSorted(),
  ownId: self.id,
  width: (size.isCompact ? COMPACT : WIDE).width,
  extent,
  probe,
})

/** Returns the result of the merge as far as the node has decided it. */
function mergedPicture(self: Self, { item, state }: ReceivedState, t: PlayText): StatePicture {
  const own = stateOf(self.disk, item)
  const questions = questionsOf(self)
  const tagsWith = (verdict: 'keep' | undefined): Tag[] =>
    questions.filter(question => earlierVerdict(self, question) === verdict).map(({ tag }) => tag)
  return {
    key: 'merged',
    left: WIDE.lefts[2],
    item,
    color: 'ink-2',
    title: t.board.merged,
    tags: [...own.tags.filter(tag => includesTag(state.tags, tag)), ...tagsWith('keep')],
    seen: maxVector(own.seen, state.seen),
    undecided: tagsWith(undefined),
    decided: questions.findLast(question => earlierVerdict(self, question) !== undefined)?.tag,
  }
}

/** Draws the two states of a merge. An arrow carries the tag in question, or one that the student touched, across. */
function drawMerge(self: Self, received: ReceivedState, question: Question, context: Context, t: PlayText): Board {
  const { size, explored } = context
  const { item, from, state: other } = received
  const own = stateOf(self.disk, item)
  const touchable = [...own.tags, ...other.tags.filter(tag => !includesTag(own.tags, tag))]
  const probe = touchable[explored?.['tag'] ?? -1] ?? question.tag
  const grid = gridOf(self, size, maxVector(own.seen, other.seen), probe)
  const { lefts } = size.isCompact ? COMPACT : WIDE
  const handleOf = (tag: Tag): ExploreHandle =>
    lookUpHandle(
      tag,
      touchable.findIndex(candidate => isSameTag(candidate, tag)),
      t,
    )
  const pictureOf = (state: ItemState, counterpart: ItemState) => ({
    item,
    tags: state.tags,
    seen: state.seen,
    subtitle: describeOrder(state, counterpart, t),
    ...(!context.isUnguided && { handleOf }),
    cover: isCovered(context) && !includesTag(state.tags, probe) ? coverWith(handleOf(probe), context) : undefined,
  })
  // A verdict takes effect only with the whole merge, so the replica still holds the tags that the node has dropped.
  const dropped = questionsOf(self)
    .filter(decided => decided.holder === 'own' && earlierVerdict(self, decided) === 'drop')
    .map(({ tag }) => tagName(tag))
  const left: StatePicture = {
    ...pictureOf(own, other),
    key: item,
    left: lefts[0],
    color: 'accent',
    title: dropped.length > 0 ? t.board.beforeMerge : t.board.own,
  }
  const right: StatePicture = {
    ...pictureOf(other, own),
    key: 'received',
    left: lefts[1],
    color: 'ink',
    title: t.board.replicaOf({ node: from }),
  }
  const signAfter = (picture: StatePicture, sign: string): BoardMark =>
    textMark(
      `sign ${sign}`,
      [(picture.left + grid.width + picture.left + lefts[1] - lefts[0]) / 2, middleY(size)],
      sign,
      strong(size.isCompact ? 20 : 40, 'ink-2'),
    )
  const merged = size.isCompact ? [] : [signAfter(right, '='), ...drawState(grid, mergedPicture(self, received, t))]
  return {
    summary: [
      t.summary.own(summaryOf(item, own, t)),
      ...(dropped.length > 0 ? [t.summary.pending({ tags: dropped, count: dropped.length })] : []),
      t.summary.received({ ...summaryOf(item, other, t), from }),
    ].join(' '),
    marks: [
      ...drawState(grid, left),
      signAfter(left, '+'),
      ...drawState(grid, right),
      ...merged,
      includesTag(own.tags, probe)
        ? drawProbeArrow(grid, probe, left, right)
        : drawProbeArrow(grid, probe, right, left),
      ...drawLegend(size, isCovered(context) && !context.isUnguided, t),
      ...drawNodes(self, context, t),
    ],
  }
}

const describeEntry = (item: Item, tagCount: number, t: PlayText): string =>
  item === 'booking' && tagCount > 0
    ? t.board.bookings({ count: tagCount })
    : capitalize(t.board.entry({ ...t.items[item], tagCount }))

/** Says in a few words why an item is on the list or missing from it. */
function describeChange({ memory }: Self, item: Item, { board: t }: PlayText): string | undefined {
  const change = memory.changes[item]
  if (change === undefined) return undefined
  return change.kind === 'merge' ? t.changes.merge({ from: change.from }) : t.changes[change.kind]
}

/** Draws an item of the compact list, beside the one state that is pictured. */
function drawListEntry(self: Self, item: Item, row: number, { fontPxMin }: BoardSize, t: PlayText): BoardMark {
  const { tags } = stateOf(self.disk, item)
  const reason = describeChange(self, item, t)
  const isPresent = tags.length > 0
  const color = isPresent ? 'accent-ink' : 'ink-2'
  return mark(
    `${item} entry`,
    [32, 122 + 58 * row],
    [
      ...itemIcon(item, isPresent ? 'present' : 'absent', isPresent ? 'accent' : 'ink-2', 0.65),
      text([30, reason === undefined ? 0 : -9], describeEntry(item, tags.length, t), {
        ...strong(15, color),
        anchor: 'start',
      }),
      ...(reason === undefined ? [] : [text([30, 9], reason, { sizePx: fontPxMin, color: 'ink-3', anchor: 'start' })]),
    ],
  )
}

/** Draws the node's list. Without a `focus`, it marks the node's latest verdict. */
export function drawList(self: Self, focus: Focus | undefined, context: Context, t: PlayText): Board {
  const { size } = context
  const items = itemsOf(self.disk)
  const latest = focus === undefined ? self.memory.verdicts.at(-1) : undefined
  const cover =
    focus?.tag !== undefined && isCovered(context) ? coverWith(lookUpHandle(focus.tag, 0, t), context) : undefined
  const draw = (item: Item, left: number): BoardMark[] => {
    const { tags, seen } = stateOf(self.disk, item)
    const probe = item === focus?.item ? focus.tag : undefined
    // A later update may have removed a tag that the node kept.
    const isShown = latest?.item === item && includesTag(tags, latest.tag) === (latest.verdict === 'keep')
    const note = isShown ? t.board.verdicts[latest.verdict]({ tag: tagName(latest.tag) }) : undefined
    const title = describeEntry(item, tags.length, t)
    const decided = isShown ? latest.tag : undefined
    const color = probe === undefined && focus?.tag !== undefined ? 'ink-3' : 'accent'
    return drawState(gridOf(self, size, seen, probe), {
      key: item,
      left,
      item,
      tags,
      seen,
      color,
      title,
      subtitle: context.situation === null && !size.isCompact ? describeChange(self, item, t) : undefined,
      note,
      decided,
      cover: probe && cover,
    })
  }
  const heading = (at: Point): BoardMark =>
    textMark('heading', at, t.board.own, { ...strong(size.fontPxMin, 'ink-2'), anchor: 'start' })
  const pictures = size.isCompact
    ? [
        heading([12, 78]),
        ...items.map((item, row) => drawListEntry(self, item, row, size, t)),
        ...draw(focus?.item ?? latest?.item ?? items[0] ?? 'milk', COMPACT.lefts[1]),
      ]
    : [
        heading([WIDE.lefts[0], 26]),
        ...items.flatMap((item, index) => draw(item, WIDE.lefts[items.length === 1 ? 1 : index] ?? 0)),
      ]
  return {
    summary: items.map(item => t.summary.own(summaryOf(item, stateOf(self.disk, item), t))).join(' '),
    decidingFacts: focus?.item && t.summary.own(summaryOf(focus.item, stateOf(self.disk, focus.item), t)),
    marks: [
      ...pictures,
      ...drawLegend(size, cover !== undefined && !context.isUnguided, t),
      ...drawNodes(self, context, t),
    ],
  }
}

export function drawBoard(self: Self, context: BoardContext<CrdtTypes>, t: PlayText): Board {
  const request = requestOnCard(context.situation)
  if (request !== undefined) return drawList(self, request.operation, context, t)
  const question = openQuestion(self)
  const [received] = self.memory.queue
  return question === undefined || received === undefined
    ? drawList(self, undefined, context, t)
    : drawMerge(self, received, question, context, t)
}

/** What every replica holds of one item. */
interface ReplicaPicture {
  ownId: NodeId
  item: Item
  replicas: readonly { id: NodeId; tags: readonly Tag[]; isWrong?: boolean }[]
  title: string
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
}

/** The most tags that fit below a replica. */
const TAGS_DRAWN_MAX = 2

/** Draws the replicas side by side. No node knows this much, so it is only for the coach and the debrief. */
export function drawReplicas(picture: ReplicaPicture, context: Context, t: PlayText): Board {
  const { ownId, item, replicas, title, cutOff } = picture
  const { size } = context
  const scale = size.isCompact ? 1 : 1.6
  const columnWidth = Math.min(size.width, 900) / replicas.length
  const xOf = (column: number): number => size.width / 2 + (column - replicas.length / 2) * columnWidth
  const tagSize = { width: 34 * scale, height: 40 * scale, fontPx: size.isCompact ? 14 : 22 }
  const columns = replicas.flatMap(({ id, tags, isWrong = false }, column) => {
    const x = xOf(column + 0.5)
    const isOwn = id === ownId
    const color = isWrong ? 'fault' : isOwn ? 'accent' : 'ink'
    const atRow = (row: number): Point => [x, (226 + 48 * row) * scale]
    // If some tags do not fit, their count takes the last row.
    const drawn = tags.length > TAGS_DRAWN_MAX ? tags.slice(0, TAGS_DRAWN_MAX - 1) : tags
    const restCount = tags.length - drawn.length
    return [
      nodeMark(id, [x, 84 * scale], context, isOwn ? { state: 'own', label: t.board.you } : { state: 'known' }),
      mark(`${id} item`, [x, 166 * scale], itemIcon(item, tags.length > 0 ? 'present' : 'absent', color, 0.7 * scale)),
      ...drawn.map((tag, row) => mark(`${id} tag ${tagName(tag)}`, atRow(row), liveTag(tagSize, tagName(tag), color))),
      ...(restCount > 0
        ? [textMark(`${id} more`, atRow(drawn.length), `+${restCount}`, strong(tagSize.fontPx, color))]
        : []),
    ]
  })
  const titleFont = strong(size.isCompact ? 15 : 26, replicas.some(({ isWrong }) => isWrong) ? 'fault' : 'ink')
  return {
    summary: replicas.map(({ id, tags }) => t.summary.replica({ node: id, ...holdingOf(item, tags, t) })).join(' '),
    marks: [
      textMark('title', [size.width / 2, 34 * scale], title, titleFont),
      ...partitionMarks(cutOff, { kind: 'columns', nodes: replicas, edgeOf: xOf, extent: [65 * scale, 295 * scale] }),
      ...columns,
    ],
  }
}

// The parts that every board of `crdt` has: the nodes, of which some may be silent, and the legend.

const OWN_X = 1_128
const PEER_X = 1_268

/** Draws the link to a peer. That to a silent peer is dotted and crossed out. */
function linkShapes([x0, y0]: Point, [x1, y1]: Point, isSilent: boolean): Shape[] {
  const along = (share: number): Point => [x0 + share * (x1 - x0), y0 + share * (y1 - y0)]
  if (!isSilent) return [line(along(0.22), along(0.78), { stroke: 'ink-3' })]
  return [
    line(along(0.22), along(0.78), { stroke: 'ink-3', dash: 'dotted' }),
    ...cross(along(0.5), 9, { stroke: 'ink', strokeWidth: 4 }),
  ]
}

/** Draws the nodes, between which the messages travel: at the right of a wide board, and on top of a compact one. */
function drawNodes(self: Self, context: PictureContext, t: PlayText): BoardMark[] {
  const { width, height, isCompact } = context.size
  const { id, peers } = self
  const silent = silentPeersOf(self)
  const spacing = Math.min(96, 420 / peers.length)
  const ownAt: Point = [OWN_X, height / 2 - 16]
  return [id, ...peers].toSorted().flatMap((node, seat, nodes) => {
    const compactAt: Point = [((seat + 0.5) * width) / nodes.length, 18]
    if (node === id) return [nodeMark(id, isCompact ? compactAt : ownAt, context, { state: 'own', label: t.board.you })]
    const silentMs = silent.find(({ peer }) => peer === node)?.silentMs
    const state = silentMs === undefined ? 'known' : 'unknown'
    if (isCompact)
      return [nodeMark(node, compactAt, context, { state, label: silentMs === undefined ? undefined : t.board.silent })]
    const at: Point = [PEER_X, ownAt[1] + (peers.indexOf(node) - (peers.length - 1) / 2) * spacing]
    const label = silentMs === undefined ? undefined : t.board.silentFor({ silentMs })
    return [
      mark(`link ${node}`, [0, 0], linkShapes(ownAt, at, silentMs !== undefined)),
      nodeMark(node, at, context, { state, label }),
    ]
  })
}

/** Explains the row of numbers, the kinds of tag and the messages. A compact board has room for only some of these. */
function drawLegend({ isCompact, fontPxMin }: BoardSize, hasCover: boolean, { board: t }: PlayText): BoardMark[] {
  const y = isCompact ? 308 : 492
  const icon = { width: isCompact ? 14 : 22, height: isCompact ? 18 : 27, fontPx: fontPxMin }
  const entry = (key: string, x: number, shapes: Shape[], label: string): BoardMark =>
    mark(
      `legend ${key}`,
      [x, y],
      [...shapes, text([0.9 * icon.width, 0], label, { sizePx: fontPxMin, anchor: 'start' })],
    )
  const vectorFont = { ...strong(fontPxMin, 'ink-2'), anchor: 'start' } as const
  const coverLabel = isCompact ? t.shortCover : t.cover
  const wideOnly = [
    entry('live', 490, liveTag(icon, '', 'accent'), t.liveTag),
    entry('message', OWN_X, packet(protocol.messages.state.family, '', icon.width, fontPxMin), t.message),
  ]
  return [
    textMark('legend vector', [isCompact ? 14 : 84, y], isCompact ? t.shortVector : t.vector, vectorFont),
    entry('removed', isCompact ? 172 : 720, removedTag(icon, ''), t.removedTag),
    entry(
      'unseen',
      isCompact ? 310 : 930,
      hasCover ? checkButton(icon) : outlinedTag(icon, '', 'dashed'),
      hasCover ? coverLabel : t.notSeen,
    ),
    ...(isCompact ? [] : wideOnly),
  ]
}
