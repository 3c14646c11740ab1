// The board of `sharding`. The key space runs across it as ten slots, of which the student's shards are filled, with
// their load stacked on top. The peers hold the other shards above, and the queue of clients is below. A shard keeps
// its mark wherever it is, so it travels between a slot and a peer. A MOVE is an envelope, and not a second tile.

import type { PlayText } from '#text/missions/sharding'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardColor, BoardMark, Handle, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import {
  arrow,
  centredRect,
  circle,
  client,
  line,
  mark,
  nodeMark,
  rect,
  strong,
  text,
  textMark,
  translate,
  partitionMarks,
} from '../../../sim/model/view/shapes.ts'
import { messageOnCard } from '../../kit/play.ts'
import type { PictureContext } from '../../kit/play.ts'
import { LOAD_WINDOW_MS } from '../protocol.ts'
import { OVERLOAD_THRESHOLD_MAX, SHARD_IDS } from '../state.ts'
import type { Self, ShardId, ShardingTypes } from '../state.ts'
import { knownPicture } from './picture.ts'
import type { PeerPicture, ShardPicture, Slot } from './picture.ts'

type BoardText = PlayText['board']

/** Lengths are in px, and each `y` is a centre. A load stack has one bar per request, up to `BARS_MAX`. */
const WIDE = {
  peers: { left: 70, width: 1226, nodeY: 58, y: 120, height: 64, boxWidthMax: 270, gap: 20, tileMax: 56, statusY: 168 },
  transfer: { y: 212, height: 56 },
  slots: { left: 190, pitch: 111, width: 101, y: 378, height: 76, idPx: 36, padding: 7 },
  stacks: { height: 130, heightBelowTransfer: 70, barPitchMax: 24 },
  queue: { nodeX: 240, left: 400, pitch: 76, y: 468, clientPx: 36, numberDy: 32 },
}
const COMPACT: typeof WIDE = {
  peers: { left: 3, width: 384, nodeY: 33, y: 72, height: 44, boxWidthMax: 130, gap: 4, tileMax: 28, statusY: 103 },
  transfer: { y: 133, height: 34 },
  slots: { left: 5, pitch: 38, width: 34, y: 223, height: 38, idPx: 18, padding: 3 },
  stacks: { height: 68, heightBelowTransfer: 34, barPitchMax: 12 },
  queue: { nodeX: 22, left: 72, pitch: 36, y: 276, clientPx: 19, numberDy: 19 },
}
const BARS_MAX = 10
const PEER_ROWS_MAX = 3
const HIGHLIGHT: Paint = { fill: 'accent', stroke: 'accent-ink', strokeWidth: 4 }

/** What every part of the drawing depends on. */
interface Scene {
  picture: ShardPicture
  context: PictureContext
  layout: typeof WIDE
  fontPx: number
  isCompact: boolean
  t: BoardText
}

const slotX = ({ layout: { slots } }: Scene, shardId: ShardId): number => slots.left + (shardId + 0.5) * slots.pitch

const columnWidth = ({ layout, picture }: Scene): number => layout.peers.width / picture.peers.length

const peerX = (scene: Scene, id: NodeId): number =>
  scene.layout.peers.left + (scene.picture.peers.findIndex(peer => peer.id === id) + 0.5) * columnWidth(scene)

const isHarmed = ({ picture }: Scene, shardId: ShardId): boolean => picture.harm?.shardId === shardId

const outlineOf = (scene: Scene, shardId: ShardId): Paint =>
  isHarmed(scene, shardId) ? { stroke: 'fault', strokeWidth: 4 } : {}

/** Returns a shard's number with a caption below it. */
function tileText({ layout, fontPx }: Scene, shardId: ShardId, caption: string, color: BoardColor, height: number) {
  const idPx = Math.min(layout.slots.idPx, height - fontPx - 5)
  return [
    text([0, caption === '' ? 0 : -fontPx / 2], String(shardId), strong(idPx, color)),
    ...(caption === '' ? [] : [text([0, idPx / 2], caption, { sizePx: fontPx, color })]),
  ]
}

// The peers

function peerShardMarks(scene: Scene, { id, shardIds }: PeerPicture, boxWidth: number): BoardMark[] {
  const { y, height, tileMax } = scene.layout.peers
  const padding = scene.isCompact ? 2 : 8
  const gridOf = (rows: number) => {
    const columns = Math.ceil(shardIds.length / rows)
    return { rows, columns, pitch: Math.min(tileMax, (boxWidth - padding) / columns, (height - padding) / rows) }
  }
  const { rows, columns, pitch } = Array.from({ length: PEER_ROWS_MAX }, (_, n) => gridOf(n + 1)).reduce((best, grid) =>
    grid.pitch > best.pitch ? grid : best,
  )
  const sidePx = 0.88 * pitch
  return shardIds.map((shardId, index) =>
    mark(
      `shard ${shardId}`,
      [
        peerX(scene, id) + ((index % columns) - (columns - 1) / 2) * pitch,
        y + (Math.floor(index / columns) - (rows - 1) / 2) * pitch,
      ],
      [
        centredRect(
          sidePx,
          sidePx,
          { fill: shardId === scene.picture.highlight?.shardId ? 'ink' : 'ink-2', ...outlineOf(scene, shardId) },
          sidePx / 8,
        ),
        text([0, 0], String(shardId), strong(Math.max(scene.fontPx, Math.round(pitch / 2)), 'ground')),
      ],
    ),
  )
}

function statusShapes({ fontPx, t }: Scene, { status, queueLength }: PeerPicture): Shape[] {
  if (status === 'crashed' || status === 'paused') return [text([0, 0], t.status[status], strong(fontPx, 'fault'))]
  if (queueLength !== undefined) {
    const icon = translate(client(fontPx), [-0.6 * fontPx, 0])
    return [...icon, text([0.4 * fontPx, 0], String(queueLength), { ...strong(fontPx), anchor: 'start' })]
  }
  if (status === null) return []
  return [text([0, 0], t.status[status], strong(fontPx, status === 'offered' ? 'accent-ink' : 'ink'))]
}

const BOX_OUTLINES: { readonly [Status in NonNullable<PeerPicture['status']>]: Paint } = {
  acked: { stroke: 'ink', strokeWidth: 3 },
  unacked: { stroke: 'ink', dash: 'dashed', strokeWidth: 3 },
  busy: { stroke: 'order', strokeWidth: 3 },
  idle: { stroke: 'answer', strokeWidth: 3 },
  offered: { stroke: 'accent-ink', dash: 'dashed', strokeWidth: 3 },
  unanswered: { stroke: 'ink-3', dash: 'dashed' },
  silent: { stroke: 'ink-3', dash: 'dotted' },
  crashed: { stroke: 'fault' },
  paused: { stroke: 'fault' },
}
function nodeStateOf({ status }: PeerPicture) {
  if (status === 'crashed' || status === 'paused') return 'faulty'
  return status === 'silent' ? 'suspected' : 'known'
}

function peerMarks(scene: Scene, peer: PeerPicture): BoardMark[] {
  const { nodeY, y, height, boxWidthMax, gap, statusY } = scene.layout.peers
  const { id, status } = peer
  const x = peerX(scene, id)
  const boxWidth = Math.min(boxWidthMax, columnWidth(scene) - gap)
  const outline: Paint = status === null ? { stroke: 'edge' } : BOX_OUTLINES[status]
  const highlight = scene.picture.highlight?.peer === id && HIGHLIGHT
  return [
    mark(
      `shards of ${id}`,
      [x, y],
      [centredRect(boxWidth, height, { fill: 'ground', ...outline, ...highlight }, height / 6)],
    ),
    nodeMark(id, [x, nodeY], scene.context, { state: nodeStateOf(peer), nameSide: 'above' }),
    mark(`status of ${id}`, [x, statusY], statusShapes(scene, peer)),
  ].concat(peerShardMarks(scene, peer, boxWidth))
}

function cutOffPeerMarks(scene: Scene): BoardMark[] {
  const { cutOff, peers } = scene.picture
  const { left, statusY } = scene.layout.peers
  const edgeOf = (column: number): number => Math.max(10, left + column * columnWidth(scene))
  return partitionMarks(cutOff, { kind: 'columns', nodes: peers, edgeOf, extent: [4, statusY + 10] })
}

// The key space

/** Returns the distance between the bars of all stacks, which shrinks so that the highest stays below any transfer. */
function barPitchOf({ picture, layout: { stacks } }: Scene): number {
  const height = picture.slots.some(({ transfer }) => transfer !== null) ? stacks.heightBelowTransfer : stacks.height
  const pitches = picture.slots.map(({ load }) => height / Math.min(load, BARS_MAX))
  return Math.min(stacks.barPitchMax, ...pitches)
}

function trayMark({ layout: { slots } }: Scene): BoardMark {
  const width = SHARD_IDS.length * slots.pitch
  const paint: Paint = { fill: 'ground', stroke: 'accent-ink' }
  const tray = centredRect(width + slots.padding, slots.height + 2 * slots.padding, paint, slots.height / 6)
  return mark('own shards', [slots.left + width / 2, slots.y], [tray])
}

function loadShapes(scene: Scene, { shardId, content, load }: Slot): Shape[] {
  const { layout, fontPx, picture, isCompact, t } = scene
  const { width } = layout.slots
  if (content === 'empty' || content === 'copy') {
    if (load === 0) return []
    const clientPx = 0.8 * layout.queue.clientPx
    return [...client(clientPx, 'ink-2'), text([0, -clientPx / 2 - 0.7 * fontPx], String(load), strong(fontPx))]
  }
  const isHot = shardId === picture.hotShardId
  const barPitch = barPitchOf(scene)
  const barCount = Math.min(load, BARS_MAX)
  const baseY = layout.queue.clientPx / 2
  const bars = Array.from({ length: barCount }, (_, n) =>
    rect(
      [-0.4 * width, baseY - (n + 1) * barPitch],
      0.8 * width,
      0.8 * barPitch,
      { fill: isHot ? 'order' : 'ink-2' },
      2,
    ),
  )
  const label = isHot && !isCompact ? t.hot({ load }) : String(load)
  return [...bars, text([0, baseY - barCount * barPitch - 0.7 * fontPx], label, strong(fontPx))]
}

/** Returns the epoch where it must be compared with that of a transfer, and otherwise the slot's keys. */
function captionOf({ isCompact, t }: Scene, { shardId, content, epoch, transfer }: Slot): string {
  if (transfer?.direction === 'in' && epoch > 0) return isCompact ? t.shortEpoch({ epoch }) : t.epoch({ epoch })
  if (content === 'copy' || content === 'served-copy') return t.copy
  return isCompact ? '' : `${shardId}0–${shardId}9`
}

const SLOT_PAINT: { readonly [Content in Slot['content']]: Paint & { ink: BoardColor } } = {
  owned: { fill: 'accent', stroke: 'accent-ink', ink: 'on-accent' },
  'served-copy': { fill: 'accent', stroke: 'ink', dash: 'dashed', ink: 'on-accent' },
  copy: { fill: 'stage', stroke: 'accent-ink', dash: 'dashed', ink: 'accent-ink' },
  empty: { stroke: 'edge', dash: 'dotted', ink: 'ink-3' },
}

function moveHandle({ picture, layout, t }: Scene, shardId: ShardId): Handle | undefined {
  if (picture.slots.some(({ content }) => content === 'copy' || content === 'served-copy')) return undefined
  return {
    kind: 'drag',
    label: t.moveShard({ shard: shardId }),
    size: [layout.slots.width, layout.slots.height],
    targets: picture.peers.map(({ id }) => ({
      key: `shards of ${id}`,
      label: t.moveTo({ peer: id }),
      action: { kind: 'move-shard', shardId: String(shardId), to: id },
    })),
  }
}

function slotMarks(scene: Scene, slot: Slot): BoardMark[] {
  const { y, width, height, padding } = scene.layout.slots
  const { shardId, content } = slot
  const x = slotX(scene, shardId)
  const { ink, ...paint } = SLOT_PAINT[content]
  const isElsewhere = content === 'empty' && scene.picture.peers.some(({ shardIds }) => shardIds.includes(shardId))
  const shapes = [
    centredRect(width, height, { ...paint, ...(!isElsewhere && outlineOf(scene, shardId)) }, height / 8),
    ...tileText(scene, shardId, captionOf(scene, slot), ink, height),
  ]
  return [
    content === 'owned'
      ? mark(`shard ${shardId}`, [x, y], shapes, moveHandle(scene, shardId))
      : mark(`slot ${shardId}`, [x, y], shapes),
    mark(
      `load ${shardId}`,
      [x, y - height / 2 - scene.layout.queue.clientPx / 2 - padding - 1],
      loadShapes(scene, slot),
    ),
  ]
}

function routeMarks(scene: Scene, { shardId, transfer }: Slot): BoardMark[] {
  if (transfer === null || transfer.peer === null) return []
  const { peers, transfer: lane } = scene.layout
  const atPeer: Point = [peerX(scene, transfer.peer), peers.statusY + 0.9 * scene.fontPx]
  const x = slotX(scene, shardId)
  const reach = scene.layout.slots.width / 2 + 4
  const isBelowPeer = Math.abs(atPeer[0] - x) <= reach
  const atTile: Point = isBelowPeer ? [x, lane.y - lane.height / 2] : [x + Math.sign(atPeer[0] - x) * reach, lane.y]
  const [from, to] = transfer.direction === 'in' ? [atPeer, atTile] : [atTile, atPeer]
  const paint = { stroke: 'ink', dash: 'dashed', strokeWidth: 2.5 } as const
  return [mark(`route ${shardId}`, [0, 0], arrow(from, to, paint, 0.7 * scene.fontPx))]
}

function transferMarks(scene: Scene, { shardId, content, transfer }: Slot): BoardMark[] {
  if (transfer === null) return []
  const { layout, isCompact, t } = scene
  const { y, height } = layout.transfer
  const { epoch, message } = transfer
  const paint: Paint = message === undefined ? { fill: 'stage', stroke: 'ink', dash: 'dashed' } : { fill: 'ink' }
  const { width } = layout.slots
  const ink = message === undefined ? 'ink' : 'ground'
  const flap: Paint = { stroke: ink, strokeWidth: 2 }
  const tip: Point = [0, -height / 8]
  const caption = isCompact ? t.shortEpoch({ epoch }) : t.epoch({ epoch })
  const shapes = [
    centredRect(width, height, paint, 2),
    line([-width / 2, -height / 2], tip, flap),
    line(tip, [width / 2, -height / 2], flap),
    ...(transfer.direction === 'in' ? [text([0, height / 5], caption, { sizePx: scene.fontPx, color: ink })] : []),
  ]
  const slotKey = `${content === 'owned' ? 'shard' : 'slot'} ${shardId}`
  const handle: Handle | undefined =
    message === undefined
      ? undefined
      : {
          kind: 'drag',
          label: t.incomingShard({ shard: shardId }),
          size: [layout.slots.width, height],
          targets: [{ key: slotKey, label: t.takeOver, action: { kind: 'install-shard', message } }],
        }
  return [mark(`shard ${shardId}`, [slotX(scene, shardId), y], shapes, handle)]
}

/** Frames the slot of a highlighted shard, unless the highlight is on a peer. */
function highlightMarks(scene: Scene): BoardMark[] {
  const { peer, shardId } = scene.picture.highlight ?? {}
  if (shardId === undefined || peer !== undefined) return []
  const { y, width, height, padding } = scene.layout.slots
  const frame = centredRect(width + 2 * padding, height + 4 * padding, { stroke: 'ink', strokeWidth: 4 }, height / 6)
  return [mark('highlight', [slotX(scene, shardId), y], [frame])]
}

// The queue

function queueMarks(scene: Scene): BoardMark[] {
  const { picture, fontPx, t } = scene
  const { left, pitch, y, clientPx, numberDy } = scene.layout.queue
  const { queue, overloadThreshold } = picture
  const xAt = (position: number): number => left + (position + 0.5) * pitch
  const emptyPlace = [centredRect(1.44 * clientPx, clientPx, { stroke: 'edge', dash: 'dotted' })]
  const hiddenCount = queue.length - OVERLOAD_THRESHOLD_MAX
  const limit = [
    line([0, -0.6 * clientPx], [0, numberDy], { stroke: 'accent-ink', strokeWidth: 2.5 }),
    circle([0, numberDy], 0.5 * fontPx, { fill: 'accent', stroke: 'accent-ink' }),
    text([0, -0.6 * clientPx - 0.65 * fontPx], t.limit, { sizePx: fontPx, color: 'accent-ink' }),
  ]
  return [
    ...Array.from({ length: overloadThreshold }, (_, n) =>
      mark(`place ${n}`, [xAt(n), y], n < queue.length ? [] : emptyPlace),
    ),
    ...queue
      .slice(0, OVERLOAD_THRESHOLD_MAX)
      .map(({ request, shardId }, n) =>
        mark(
          `client ${request}`,
          [xAt(n), y],
          [
            ...client(clientPx, shardId === picture.hotShardId ? 'order' : 'ink'),
            text([0, numberDy], String(shardId), { sizePx: fontPx }),
          ],
        ),
      ),
    ...(hiddenCount > 0
      ? [textMark('more clients', [xAt(OVERLOAD_THRESHOLD_MAX - 0.1), y], `+${hiddenCount}`, strong(fontPx))]
      : []),
    mark('limit', [left + overloadThreshold * pitch, y], limit, {
      kind: 'slide',
      label: t.changeLimit,
      size: [pitch, 2 * numberDy],
      name: 'overloadThreshold',
      value: overloadThreshold,
      valueText: String(overloadThreshold),
      min: 1,
      max: OVERLOAD_THRESHOLD_MAX,
      step: 1,
      pxPerStep: pitch,
      sets: { action: { kind: 'set-overload-threshold' }, field: 'overloadThreshold' },
    }),
  ]
}

function ownNodeMark({ picture, context, layout, t }: Scene): BoardMark {
  const targets = picture.peers.map(({ id }) => ({
    key: `shards of ${id}`,
    label: t.offerTo({ peer: id }),
    action: { kind: 'send-offer', to: id },
  }))
  const at: Point = [layout.queue.nodeX, layout.queue.y]
  return {
    ...nodeMark(picture.ownId, at, context, { state: 'own', label: t.you }),
    handle: { kind: 'drag', label: t.offerHelp, size: [44, 44], targets },
  }
}

/** Names the rows. A harm or highlight is named at the bottom, where the compact size otherwise explains the bars. */
function labelMarks({
  picture: { harm, highlight },
  layout: { slots, queue },
  isCompact,
  fontPx,
  t,
}: Scene): BoardMark[] {
  const font = { sizePx: fontPx, anchor: 'end' } as const
  const window = t.window({ ms: LOAD_WINDOW_MS })
  if (isCompact) {
    const legend = highlight
      ? text([0, 0], highlight.label, { ...font, ...strong(fontPx, 'accent-ink') })
      : text([0, 0], `${t.bars} ${t.requests} ${window}`, font)
    return [
      mark('legend', [385, 311], [harm ? text([0, 0], harm.label, { ...font, ...strong(fontPx, 'fault') }) : legend]),
    ]
  }
  const x = slots.left - 14
  const labels = [
    text([x, slots.y - 82], t.requests, font),
    text([x, slots.y - 60], window, font),
    text([x, slots.y], t.shards, font),
    text([queue.left - 6, queue.y], t.queue, font),
    ...(harm ? [text([1296, queue.y], harm.label, { ...font, ...strong(24, 'fault') })] : []),
  ]
  return [mark('legend', [0, 0], labels)]
}

/** A duplicate MOVE has the key of a shard that is drawn elsewhere. The first of them keeps the key. */
function withUniqueKeys(marks: readonly BoardMark[]): BoardMark[] {
  const counts = new Map<string, number>()
  return marks.map(item => {
    const earlierCount = counts.get(item.key) ?? 0
    counts.set(item.key, earlierCount + 1)
    return earlierCount === 0 ? item : { ...item, key: `${item.key} copy ${earlierCount}` }
  })
}

function summaryOf(
  { slots, peers, queue, overloadThreshold, harm, highlight }: ShardPicture,
  { summary: t, status }: BoardText,
): string {
  const shards = slots.filter(({ content }) => content === 'owned').map(t.ownShard)
  return [
    t.own({ count: shards.length, shards }),
    t.queue({ count: queue.length }),
    t.limit({ limit: overloadThreshold }),
    ...slots.flatMap(({ shardId, transfer, epoch }) =>
      transfer ? [t[transfer.direction]({ shard: shardId, epoch: transfer.epoch, ownedEpoch: epoch })] : [],
    ),
    ...peers.map(peer =>
      t.peer({
        peer: peer.status === null ? peer.id : `${peer.id} (${status[peer.status]})`,
        count: peer.shardIds.length,
        shardIds: peer.shardIds,
      }),
    ),
    ...[harm, highlight].flatMap(note => (note ? [`${note.label}.`] : [])),
  ].join(' ')
}

function drawMarks(picture: ShardPicture, context: Scene['context'], t: BoardText): BoardMark[] {
  const { isCompact, fontPxMin } = context.size
  const scene: Scene = { picture, context, layout: isCompact ? COMPACT : WIDE, fontPx: fontPxMin, isCompact, t }
  return withUniqueKeys([
    ...labelMarks(scene),
    trayMark(scene),
    ...picture.slots.flatMap(slot => routeMarks(scene, slot)),
    ...picture.slots.flatMap(slot => slotMarks(scene, slot)),
    ...picture.peers.flatMap(peer => peerMarks(scene, peer)),
    ...highlightMarks(scene),
    ...cutOffPeerMarks(scene),
    ...picture.slots.flatMap(slot => transferMarks(scene, slot)),
    ...queueMarks(scene),
    ownNodeMark(scene),
  ])
}

/** Draws a picture for the coach or the debrief, without handles. */
export const drawPicture = (picture: ShardPicture, context: Scene['context'], t: BoardText): Board => ({
  summary: summaryOf(picture, t),
  marks: drawMarks(picture, context, t).map(({ handle: _handle, ...item }) => item),
})

export function drawBoard(self: Self, context: BoardContext<ShardingTypes>, t: BoardText): Board {
  const known = knownPicture(self, messageOnCard(context.situation)?.n)
  const picture = {
    ...known,
    hotShardId: context.isUnguided ? null : known.hotShardId,
    overloadThreshold: context.explored['overloadThreshold'] ?? known.overloadThreshold,
  }
  return { summary: summaryOf(picture, t), marks: drawMarks(picture, context, t) }
}
