// Draws one strip for each peer, on which its heartbeats move left from "now". The timeout is a line across the strips,
// so a peer with no heartbeat to the right of it has timed out.

import type { PlayText } from '#text/missions/heartbeat'
import type { ClockMs, NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardColor, BoardMark, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  centredRect,
  client,
  cross,
  line,
  mark,
  nameLengthMax,
  nodeMark,
  nodeRadius,
  partitionLine,
  polyline,
  rect,
  shortenName,
  strong,
  tag,
  text,
  textMark,
} from '../../../sim/model/view/shapes.ts'
import type { NodeStyle } from '../../../sim/model/view/shapes.ts'
import { assignmentOf } from '../jobs.ts'
import { peerState, silenceMs, suspects, timeoutMsFor } from '../protocol.ts'
import { isConfirmed, isUnconfirmed, needsSecondOpinion, othersSuspecting } from '../quorum.ts'
import type { Self } from '../state.ts'
import { heartbeatNumbersOf, wholeSeconds } from './cards.ts'
import { layoutOf } from './layout.ts'
import type { Layout, StripOptions } from './layout.ts'

/** The sign on a heartbeat. Letters would overlap when heartbeats arrive close together. */
const PULSE: Point[] = [
  [-10, 0],
  [-5, 0],
  [-2, -6],
  [2, 6],
  [5, 0],
  [10, 0],
]

/** Returns when the peer's recent heartbeats arrived, oldest first. Those that arrived together count once. */
function arrivalTimesOf(self: Self, peer: NodeId): ClockMs[] {
  const { lastHeardAtMs, gapsMs } = peerState(self, peer)
  if (lastHeardAtMs === null) return []
  let atMs = lastHeardAtMs
  return [...new Set([lastHeardAtMs, ...gapsMs.toReversed().map(gapMs => (atMs -= gapMs))])].toReversed()
}

export function pill(content: string, sizePx: number, fill: BoardColor, ink: BoardColor, stroke?: BoardColor): Shape[] {
  const width = estimateTextWidth(content, sizePx) + sizePx
  const paint = { fill, ...(stroke && { stroke, strokeWidth: 1.5 }) }
  return [centredRect(width, sizePx * 1.55, paint, stroke ? sizePx : 3), text([0, 0], content, strong(sizePx, ink))]
}

/** Draws the heartbeats, and labels each gap between them that exceeds the timeout or in which the peer restarted. */
function drawHeartbeats(
  self: Self,
  peer: NodeId,
  layout: Layout,
  { size, causes }: StripOptions,
  t: PlayText,
): BoardMark[] {
  const { spanMs, pxPerMs, labelPx, stripHeight } = layout
  const isVisible = (atMs: ClockMs): boolean => self.clockMs - atMs < spanMs - 1_000
  const placeOf = (atMs: ClockMs): Point => [layout.xOf(self.clockMs - atMs), layout.yOf(peer)]
  const { longGaps, restartGap } = peerState(self, peer)
  const tooLong = longGaps.filter(({ gapMs }) => gapMs > timeoutMsFor(self, peer))
  const gaps = [...tooLong, ...(restartGap ? [restartGap] : [])].flatMap(gap => {
    const { endedAtMs: atMs, gapMs } = gap
    if (!isVisible(atMs)) return []
    const color = gap === restartGap ? 'ink-2' : 'ask-line'
    const content = gap === restartGap ? t.board.restarted : t.board.duration({ seconds: Math.ceil(gapMs / 1_000) })
    const length = Math.min(gapMs, 1_000 * wholeSeconds(spanMs - (self.clockMs - atMs))) * pxPerMs
    const [x, y] = placeOf(atMs)
    const span = mark(`gap ${peer} ${atMs}`, [x, y], [line([-length, 0], [0, 0], { stroke: color, strokeWidth: 3 })])
    const label = pill(content, labelPx, 'ground', color, color)
    const hasRoom =
      length >= estimateTextWidth(content, labelPx) + 2 * labelPx &&
      causes?.[peer] === undefined &&
      heartbeatNumbersOf(self, peer) === null
    return hasRoom ? [span, mark(`gap length ${peer} ${atMs}`, [x - length / 2, y], label)] : [span]
  })
  const shapes = size.isCompact
    ? [centredRect(7, Math.min(20, stripHeight / 2 - 2), { fill: 'beat' }, 4)]
    : [centredRect(32, 24, { fill: 'beat', stroke: 'ground' }, 12), polyline(PULSE, { stroke: 'on-packet' })]
  const timesMs = arrivalTimesOf(self, peer).filter(isVisible)
  return [...gaps, ...timesMs.map(atMs => mark(`heartbeat ${peer} ${atMs}`, placeOf(atMs), shapes))]
}

/** Draws a peer's strip: the part within the timeout is lighter, and the current silence is dotted. */
function drawBackground(self: Self, peer: NodeId, layout: Layout, options: StripOptions): BoardMark[] {
  const { now, left, stripHeight, xOf } = layout
  const at: Point = [now, layout.yOf(peer)]
  const band = (ageMs: number, inset: number, paint: Parameters<typeof rect>[3]): Shape =>
    rect([xOf(ageMs) - now, inset - stripHeight / 2], now - xOf(ageMs), stripHeight - 2 * inset, paint)
  const silentMs = 1_000 * wholeSeconds(silenceMs(self, peer))
  const isFaulty = (options.causes?.[peer] ?? 'open') !== 'open' && options.isInstant !== true
  const silence = band(silentMs, 2, { fill: isFaulty ? 'hatch' : 'dots' })
  return [
    mark(`strip ${peer}`, at, [
      band(layout.spanMs, 0, { fill: 'ground', opacity: 0.55 }),
      band(timeoutMsFor(self, peer), 0, { fill: 'beat', opacity: 0.18 }),
      line([left - now, 0], [0, 0], { stroke: 'line' }),
    ]),
    ...(silentMs > self.timings.heartbeatIntervalMs ? [mark(`silence ${peer}`, at, [silence])] : []),
  ]
}

/** Numbers the heartbeats before and after the suspicion of a peer. */
function drawHeartbeatNumbers(self: Self, peer: NodeId, { labelPx, left, now, xOf, yOf }: Layout, t: PlayText) {
  const numbers = heartbeatNumbersOf(self, peer)
  if (numbers === null) return []
  const known = t.board.heartbeatNumber({ seq: numbers.knownSeq, restart: 'none' })
  const arrived = t.board.heartbeatNumber(numbers)
  const halfOf = (label: string): number => (estimateTextWidth(label, labelPx) + labelPx) / 2
  const apart = halfOf(known) + halfOf(arrived) + 2
  const minX = left + halfOf(known)
  const arrivedX = Math.max(minX + apart, Math.min(xOf(self.clockMs - numbers.message.atMs), now - halfOf(arrived)))
  const knownX = Math.max(minX, Math.min(xOf(self.clockMs - numbers.knownAtMs), arrivedX - apart))
  const draw = (key: string, x: number, label: string): BoardMark =>
    mark(`${key} ${peer}`, [x, yOf(peer)], pill(label, labelPx, 'beat', 'on-packet', 'ground'))
  return [
    ...(numbers.knownSeq > 0 ? [draw('known number', knownX, known)] : []),
    draw('arrived number', arrivedX, arrived),
  ]
}

/** Labels a silence with its cause if that is given, and otherwise with its length once that is no longer normal. */
function drawSilenceLabel(self: Self, peer: NodeId, layout: Layout, options: StripOptions, t: PlayText): BoardMark[] {
  if (options.isInstant === true) return drawHeartbeatNumbers(self, peer, layout, t)
  const { labelPx, now } = layout
  const cause = options.causes?.[peer]
  const place = (content: string, shapes: Shape[]): BoardMark[] => {
    const width = estimateTextWidth(content, labelPx) + labelPx
    // A cause can label a short silence, and then goes to the left of the last heartbeat instead of covering it.
    const lastX = layout.xOf(silenceMs(self, peer))
    const goesLeft = cause !== undefined && now - lastX < Math.min(width + labelPx, lastX)
    const right = goesLeft ? lastX - labelPx / 2 : now
    return [
      mark(`silence label ${peer}`, [Math.max(width / 2, right - width / 2 - labelPx / 2), layout.yOf(peer)], shapes),
    ]
  }
  if (cause !== undefined) {
    const color = cause === 'open' ? 'ink' : 'fault'
    const label = t.causes[cause]
    return place(label, pill(label, labelPx, 'ground', color, color))
  }
  const isFocus = peer === options.focus
  const { focusLabel } = options
  if (isFocus && focusLabel !== undefined) {
    const hasRoom = now - layout.xOf(silenceMs(self, peer)) >= estimateTextWidth(focusLabel, labelPx) + 2 * labelPx
    return hasRoom ? place(focusLabel, pill(focusLabel, labelPx, 'accent', 'on-accent')) : []
  }
  const numbers = drawHeartbeatNumbers(self, peer, layout, t)
  if (numbers.length > 0 || (!isFocus && silenceMs(self, peer) < self.timings.normalGapMs)) return numbers
  if (silenceMs(self, peer) <= self.timings.heartbeatIntervalMs) return []
  const seconds = wholeSeconds(silenceMs(self, peer))
  const content = isFocus && !options.size.isCompact ? t.board.silentFor({ seconds }) : t.board.duration({ seconds })
  const isQuiet = suspects(self, peer) && !isFocus
  return place(content, isQuiet ? pill(content, labelPx, 'ground', 'ink-2') : pill(content, labelPx, 'ink', 'ground'))
}

/** Returns four corners around the origin, which mark the peer that a card is about. */
const corners = (halfSide: number): Shape[] =>
  [-halfSide, halfSide].flatMap(x =>
    [-halfSide, halfSide].map(y =>
      polyline(
        [
          [0.6 * x, y],
          [x, y],
          [x, 0.6 * y],
        ],
        { stroke: 'accent-ink', strokeWidth: 2.5 },
      ),
    ),
  )

function drawPeer(self: Self, peer: NodeId, layout: Layout, options: StripOptions): BoardMark[] {
  const { size, focus, causes } = options
  const at: Point = [layout.nodeX, layout.yOf(peer)]
  const cause = causes?.[peer]
  const belief: NodeStyle['state'] = suspects(self, peer) ? 'suspected' : 'known'
  const state = cause === 'crashed' || cause === 'paused' ? 'faulty' : belief
  return [
    ...(cause === 'cut' ? [mark(`partition ${peer}`, [layout.now, at[1]], partitionLine(layout.pitch))] : []),
    ...(peer === focus ? [mark('focus', at, corners(nodeRadius(size) + (size.isCompact ? 2 : 3)))] : []),
    nodeMark(peer, at, options, { state, nameSide: 'right' }),
  ]
}

/** Returns the points of the timeout line within the strips. It has a step wherever two peers' timeouts differ. */
const timeoutLineOf = (self: Self, { xOf, yOf, pitch }: Layout): Point[] =>
  self.peers.flatMap(peer =>
    [-0.5, 0.5].map((side): Point => [xOf(timeoutMsFor(self, peer)), yOf(peer) + side * pitch]),
  )

/** Labels each peer's timeout above its heartbeats, unless all peers have the same. */
function drawPeerTimeouts(self: Self, { xOf, yOf, labelPx }: Layout, { size }: StripOptions, t: PlayText): BoardMark[] {
  const secondsOf = (peer: NodeId): number => wholeSeconds(timeoutMsFor(self, peer))
  if (new Set(self.peers.map(secondsOf)).size === 1) return []
  return self.peers.map(peer => {
    const seconds = secondsOf(peer)
    const label = size.isCompact ? t.board.duration({ seconds }) : t.board.timeout({ seconds: String(seconds) })
    return mark(
      `timeout label ${peer}`,
      [xOf(timeoutMsFor(self, peer)), yOf(peer) - (size.isCompact ? 18 : 24)],
      [
        centredRect(estimateTextWidth(label, labelPx) + 6, labelPx + 2, { fill: 'accent' }, 4),
        text([0, 0], label, strong(labelPx, 'on-accent')),
      ],
    )
  })
}

function describeOpinions(self: Self, peer: NodeId, { board: t }: PlayText): string[] {
  const others = othersSuspecting(self, peer)
  if (others.length > 0) return [t.describeOpinions({ peer, others })]
  return isUnconfirmed(self, peer) ? [t.describeUnconfirmed({ peer })] : []
}

/** Draws the column that says who suspects each peer, as far as the node has heard. Those without room are counted. */
function drawOpinions(self: Self, layout: Layout, { size, names }: StripOptions, { board: t }: PlayText): BoardMark[] {
  const { labelPx, opinionsX, top, bottom, yOf } = layout
  const left = opinionsX + labelPx / 2
  const nameOf = (node: NodeId): string => (!size.isCompact && shortenName(names[node], nameLengthMax(size))) || node
  const cells = self.peers.flatMap(peer => {
    const all = [
      ...(suspects(self, peer) ? [t.you || nameOf(self.id)] : []),
      ...othersSuspecting(self, peer).map(nameOf),
    ]
    const labels = all.map((_, hiddenCount) => {
      const listed = all.slice(0, all.length - hiddenCount).join(size.isCompact ? ' ' : ', ')
      return hiddenCount === 0 ? listed : `${listed} +${hiddenCount}`
    })
    const label = labels.find(one => left + estimateTextWidth(one, labelPx) <= size.width) ?? labels.at(-1)
    if (label === undefined) return []
    return textMark(`suspected by ${peer}`, [left, yOf(peer)], label, { ...strong(labelPx), anchor: 'start' })
  })
  const titleX = Math.min(left, size.width - estimateTextWidth(t.suspectedBy, labelPx))
  const heading = [
    text([titleX, top - labelPx / 2], t.suspectedBy, { sizePx: labelPx, anchor: 'start' }),
    line([opinionsX + 2, top + 4], [opinionsX + 2, bottom], { stroke: 'line' }),
  ]
  return [mark('opinions', [0, 0], heading), ...cells]
}

/** Draws the strips, the nodes and the clients. `timeoutMarks` go above the heartbeats, but below the labels. */
export function drawStrips(
  self: Self,
  layout: Layout,
  options: StripOptions,
  timeoutMarks: readonly BoardMark[],
  t: PlayText,
): Board {
  const { size, causes, focus } = options
  const { now, top, bottom, labelPx } = layout
  const describe = (peer: NodeId): string =>
    t.board.describePeer({
      isSuspected: suspects(self, peer),
      peer,
      silenceS: wholeSeconds(silenceMs(self, peer)),
      timeoutS: wholeSeconds(timeoutMsFor(self, peer)),
    }) + (causes?.[peer] === undefined ? '' : ` ${peer}: ${t.causes[causes[peer]]}.`)
  const numbers = focus === null ? null : heartbeatNumbersOf(self, focus)
  return {
    summary: [
      ...self.peers.map(describe),
      ...self.peers.flatMap(peer => describeOpinions(self, peer, t)),
      ...self.peers.flatMap(peer => heartbeatNumbersOf(self, peer) ?? []).map(t.cards.heardAgain),
    ].join(' '),
    decidingFacts: focus === null ? '' : numbers === null ? describe(focus) : t.cards.heardAgain(numbers),
    marks: [
      ...self.peers.flatMap(peer => drawBackground(self, peer, layout, options)),
      mark(
        'now',
        [now, top],
        [
          line([0, 0], [0, bottom - top], { stroke: 'ink', strokeWidth: 2.5 }),
          text([0, -labelPx / 1.6], t.board.now, strong(labelPx)),
        ],
      ),
      ...timeoutMarks,
      ...self.peers.flatMap(peer => drawHeartbeats(self, peer, layout, options, t)),
      ...self.peers.flatMap(peer => drawSilenceLabel(self, peer, layout, options, t)),
      ...drawPeerTimeouts(self, layout, options, t),
      ...self.peers.flatMap(peer => drawPeer(self, peer, layout, options)),
      nodeMark(self.id, [layout.ownX, layout.ownY], options, {
        state: 'own',
        label: t.board.you,
        nameSide: size.isCompact ? 'below' : 'right',
      }),
      ...drawClients(self, layout, options, t),
      ...(needsSecondOpinion(self) ? drawOpinions(self, layout, options, t) : []),
    ],
  }
}

/** Returns the label of the timeout line, which gives a range if the peers' timeouts differ. */
function timeoutLabelOf(self: Self, t: PlayText): string {
  const seconds = self.peers.map(peer => wholeSeconds(timeoutMsFor(self, peer)))
  return t.board.timeout({ seconds: [...new Set([Math.min(...seconds), Math.max(...seconds)])].join('-') })
}

/** Draws the timeout line and its label. */
export function drawTimeout(self: Self, layout: Layout, t: PlayText): BoardMark[] {
  const steps = timeoutLineOf(self, layout)
  const label = timeoutLabelOf(self, t)
  const font = strong(layout.labelPx + 2, 'accent-ink')
  const x = layout.xOf(timeoutMsFor(self, self.peers[0] ?? ''))
  const labelAt: Point = [Math.max(x, estimateTextWidth(label, font.sizePx) / 2 + 8), layout.top - 2.4 * layout.labelPx]
  return [
    mark('timeout line', [0, 0], [polyline([[x, labelAt[1]], ...steps], { stroke: 'accent-ink', strokeWidth: 3 })]),
    mark('timeout', labelAt, tag(label, font)),
  ]
}

/** Draws the strips alone and without handles, for the coach and the debrief. */
export function drawStill(self: Self, options: StripOptions, t: PlayText): Board {
  const layout = layoutOf(self, options, options.size.height - 24)
  return drawStrips(self, layout, options, drawTimeout(self, layout, t), t)
}

// Draws each client beside the peer that runs its job, above a bar for the time that the job has run. A suspicion moves
// the clients to other peers, and empties their bars.

/** A job's progress is drawn in this many steps, so that its mark seldom changes. */
const PROGRESS_STEPS = 10

const widthOf = ({ clientPx }: Layout): number => 1.44 * clientPx

function clientShapes(layout: Layout, progress: number): Shape[] {
  const { clientPx } = layout
  const width = widthOf(layout)
  const steps = Math.min(PROGRESS_STEPS, Math.floor(progress * PROGRESS_STEPS))
  const bar = (share: number, fill: BoardColor): Shape =>
    rect([-width / 2, clientPx / 2 + 1], width * share, clientPx / 6, { fill }, 1)
  return [...client(clientPx), bar(1, 'line'), ...(steps > 0 ? [bar(steps / PROGRESS_STEPS, 'answer')] : [])]
}

/** Draws a crossed-out place for a client, because a confirmed suspect gets none. */
function drawSuspicion(
  self: Self,
  peer: NodeId,
  layout: Layout,
  { size, focus }: StripOptions,
  t: PlayText,
): BoardMark {
  const width = widthOf(layout)
  // The label is omitted while the card is about another peer, to keep the screen within its word limit.
  const hasLabel = !size.isCompact && !needsSecondOpinion(self) && (focus === null || focus === peer)
  const label = text([width / 2 + 10, 0], t.board.suspected, { sizePx: layout.labelPx, anchor: 'start' })
  return mark(
    `suspected ${peer}`,
    [layout.clientsXOf(peer) + width / 2, layout.yOf(peer)],
    [
      centredRect(width, layout.clientPx, { stroke: 'ink-2', dash: 'dashed', strokeWidth: 1.5 }),
      ...cross([0, 0], layout.clientPx / 4, { stroke: 'ink-2', strokeWidth: 2.5 }),
      ...(hasLabel ? [label] : []),
    ],
  )
}

/** Draws the clients at each node. An unassigned job is at the student's node. Those without room are counted. */
function drawClients(self: Self, layout: Layout, options: StripOptions, t: PlayText): BoardMark[] {
  const { clientPx, labelPx, opinionsX } = layout
  const width = widthOf(layout)
  const spacing = width + clientPx / 6
  const jobs = self.requests.map(request => {
    const assignment = assignmentOf(self, request)
    const attempt = assignment?.state === 'cancelled' ? undefined : assignment
    const ranMs = attempt === undefined ? 0 : self.clockMs - attempt.sentAtMs
    return { n: request.n, node: attempt?.worker ?? self.id, progress: ranMs / self.timings.jobMs }
  })
  return [self.id, ...self.peers].flatMap(node => {
    if (isConfirmed(self, node)) return [drawSuspicion(self, node, layout, options, t)]
    const left = layout.clientsXOf(node)
    const y = node === self.id ? layout.ownY - clientPx / 4 : layout.yOf(node) - clientPx / 10
    const places = Math.max(1, Math.floor((opinionsX - left - estimateTextWidth('+9', labelPx)) / spacing))
    const queue = jobs.filter(job => job.node === node)
    const visible = queue
      .slice(0, places)
      .map(({ n, progress }, index) =>
        mark(`client ${n}`, [left + width / 2 + index * spacing, y], clientShapes(layout, progress)),
      )
    if (queue.length <= places) return visible
    const more = `+${queue.length - places}`
    const x = Math.min(left + places * spacing, opinionsX - estimateTextWidth(more, labelPx))
    return [...visible, textMark(`more clients ${node}`, [x, y], more, { ...strong(labelPx), anchor: 'start' })]
  })
}
