// The board of `election`: the latest terms, one seat per vote, and a timeline of leases and timeouts.

import type { PlayText } from '#text/missions/election'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardMark, BoardSize, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import {
  circle,
  client,
  mark,
  nodeMark,
  pointAt,
  polygon,
  polyline,
  strong,
  text,
  textMark,
  wedge,
} from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import { majority } from '../../kit/protocol.ts'
import { isCandidate, isLeader, knowsLeader, VISIBLE_TERMS_MAX } from '../protocol.ts'
import type { ElectionTypes, Self } from '../state.ts'
import { pennant } from './cluster.ts'
import { ackAgesOf, drawTimeline, nodeStateOf, supportersOf } from './timeline.ts'

type Context = BoardContext<ElectionTypes>
type BoardText = PlayText['board']

const ORIGIN: Point = [0, 0]
/** The gap on each side of a seat, in turns. */
const SEAT_GAP = 0.004
const UNKNOWN: Paint = { fill: 'dots', stroke: 'ink-3', strokeWidth: 1.5 }

const WIDE_LAYOUT = {
  terms: { left: 110, right: 1256, y: 50, height: 42, nextWidth: 230 },
  centre: [366, 424] as Point,
  innerRadius: 136,
  outerRadius: 262,
  hubRadius: 42,
  hubRaise: 42,
  letterPx: 38,
  caption: { at: [366, 462] as Point, font: strong(24) },
  client: { at: [660, 470] as Point, sizePx: 40 },
}
const COMPACT_LAYOUT: typeof WIDE_LAYOUT = {
  terms: { left: 4, right: 386, y: 16, height: 26, nextWidth: 136 },
  centre: [195, 160] as Point,
  innerRadius: 58,
  outerRadius: 112,
  hubRadius: 17,
  hubRaise: 17,
  letterPx: 17,
  caption: { at: [6, 177] as Point, font: { ...strong(14), anchor: 'start' } },
  client: { at: [32, 70] as Point, sizePx: 28 },
}
const layoutOf = ({ isCompact }: BoardSize) => (isCompact ? COMPACT_LAYOUT : WIDE_LAYOUT)

function chevron(width: number, height: number, paint: Paint): Shape {
  const [x, y, tip] = [width / 2, height / 2, height / 3]
  return polygon(
    [
      [-x, -y],
      [x - tip, -y],
      [x, 0],
      [x - tip, y],
      [-x, y],
      [tip - x, 0],
    ],
    paint,
  )
}

/** Returns the latest terms, dotted where the node heard no leader, and the next one, which starts an election. */
function termMarks(self: Self, size: BoardSize, t: BoardText): BoardMark[] {
  const { left, right, y, height, nextWidth } = layoutOf(size).terms
  const current = self.disk.term
  // On the compact board, the button takes the room of one term.
  const count = clamp(current, 1, VISIBLE_TERMS_MAX - Number(size.isCompact && !isLeader(self)))
  const width = (right - left - (isLeader(self) ? 0 : nextWidth)) / count
  const fontPx = size.isCompact ? 13 : 20
  const terms = Array.from({ length: count }, (_, column) => {
    const term = current - count + 1 + column
    const leader = self.memory.leaderHistory.findLast(known => known.term === term)?.id
    const isCurrent = term === current
    const font = strong(fontPx, isCurrent ? 'accent-ink' : 'ink')
    const fill = isCurrent ? 'ground' : 'line'
    const label = isCurrent ? t.term({ term }) : String(term)
    // The label ends left of the pennant, so a long one moves both to the right.
    const x = (label.length - 3) * fontPx * 0.26
    return mark(
      `term ${term}`,
      [left + (column + 0.5) * width, y],
      [
        chevron(width, height, {
          ...(leader === undefined ? UNKNOWN : { fill }),
          ...(isCurrent && { stroke: 'accent-ink', strokeWidth: 2.5 }),
        }),
        ...(leader === undefined
          ? [text(ORIGIN, label, font)]
          : [
              text([x - 2, 0], label, { ...font, anchor: 'end' }),
              ...pennant([x + 0.3 * fontPx, 0.4 * fontPx], 0.8 * fontPx, font.color ?? 'ink'),
              text([x + 1.2 * fontPx, 0], leader, { ...font, anchor: 'start' }),
            ]),
      ],
    )
  })
  if (isLeader(self)) return terms
  // The compact board has no room below the button, which therefore has a second line for the page's note.
  const [nextHeight, labelY] = size.isCompact ? [32, -7] : [height, 0]
  const next = mark(
    `term ${current + 1}`,
    [right - nextWidth / 2, y],
    [
      chevron(nextWidth, nextHeight, { stroke: 'ink-2', dash: 'dashed' }),
      text([0, labelY], t.startElection, strong(fontPx, 'ink-2')),
    ],
    {
      kind: 'act',
      label: t.startTerm({ term: current + 1 }),
      size: [nextWidth, nextHeight],
      action: { kind: 'start-election' },
      noteAt: [0, size.isCompact ? 7 : 34],
    },
  )
  return [...terms, next]
}

/**
 * Returns the node whose support the seats show, and those of its voters that this node knows of. A leader's seats
 * stand for its lease, because the votes that once elected it would suggest that it may still serve.
 */
function tallyOf(
  self: Self,
  { isUnguided }: Pick<Context, 'isUnguided'> = {},
): { candidate: NodeId | null; voters: readonly NodeId[]; isLeading: boolean } {
  const { disk, memory } = self
  if (isLeader(self))
    return { candidate: self.id, voters: isUnguided ? [self.id] : supportersOf(self), isLeading: true }
  if (isCandidate(self)) return { candidate: self.id, voters: memory.votes, isLeading: false }
  const leader = knowsLeader(self) ? (memory.leader?.id ?? null) : null
  const candidate = leader ?? (disk.votedFor === self.id ? null : disk.votedFor)
  if (candidate === null) return { candidate, voters: [], isLeading: false }
  // A candidate always votes for itself.
  return {
    candidate,
    voters: disk.votedFor === candidate ? [self.id, candidate] : [candidate],
    isLeading: leader !== null,
  }
}

/** Returns whether a peer has answered the node's candidacy with a denial, or is a rival in the same term. */
function hasRefused(self: Self, peer: NodeId): boolean {
  const answers = self.inbox.filter(({ from, body }) => from === peer && body.term === self.disk.term)
  return answers.some(({ body }) => body.kind === 'request-vote' || (body.kind === 'vote' && !body.granted))
}

/** Returns one seat per node. The voters sit on the left, so they fill the seats up to the majority line. */
function seatMarks(self: Self, context: Context, t: BoardText): BoardMark[] {
  const { size } = context
  const { centre, innerRadius, outerRadius, letterPx } = layoutOf(size)
  const { candidate, voters } = tallyOf(self, context)
  const acks = isLeader(self) ? ackAgesOf(self) : []
  const ids = [...new Set([...voters, self.id, ...self.peers])]
  const turnOf = (seat: number): number => -0.25 + seat / ids.length / 2
  const seats = ids.flatMap((id, seat) => {
    const [dx, dy] = pointAt(turnOf(seat + 0.5), (innerRadius + outerRadius) / 2)
    const at: Point = [centre[0] + dx, centre[1] + dy]
    const isOwn = id === self.id
    const hasVoted = voters.includes(id)
    const isRefusal =
      candidate !== null &&
      !hasVoted &&
      (isOwn ? self.disk.votedFor !== null : isCandidate(self) && hasRefused(self, id))
    const ack = acks.find(({ node }) => node === id)
    const emptyPaint: Paint =
      isRefusal || isOwn || ack ? { fill: 'ground', stroke: 'ink-3', strokeWidth: 1.5 } : UNKNOWN
    const paint: Paint = hasVoted ? { fill: isOwn ? 'accent' : 'ink' } : emptyPaint
    const voterInk = isOwn ? 'on-accent' : 'ground'
    const emptyLabel = isOwn ? id : '?'
    const label = hasVoted
      ? text(ORIGIN, id, strong(letterPx, voterInk))
      : text(ORIGIN, isRefusal ? t.refused({ node: id }) : emptyLabel, strong(letterPx - 10, 'ink-2'))
    const labels =
      ack === undefined || hasVoted
        ? [label]
        : [text([0, -17], id, strong(letterPx - 10)), text([0, 17], t.ackAge(ack), strong(letterPx - 14))]
    return [
      mark(`seat ${seat}`, centre, [
        wedge(turnOf(seat) + SEAT_GAP, turnOf(seat + 1) - SEAT_GAP, innerRadius, outerRadius, paint),
      ]),
      // The compact timeline has no room for the nodes, so they sit in their seats.
      ...(size.isCompact ? [nodeMark(id, at, { size, names: {} }, { state: nodeStateOf(self, id) })] : []),
      mark(`voter ${id}`, at, size.isCompact ? [] : labels),
    ]
  })
  const turn = turnOf(majority(self))
  const [x, y] = pointAt(turn, outerRadius + (size.isCompact ? 8 : 18))
  const title = (label: string) => text([x + 8, y - 2], label, { ...strong(size.fontPxMin), anchor: 'start' })
  // A follower never learns the other votes, so its leader would seem to have missed the line.
  if (knowsLeader(self)) return [...seats, mark('known votes', centre, [title(t.knownVotes)])]
  const line = mark('majority', centre, [
    polyline([pointAt(turn, innerRadius - 8), [x, y]], { stroke: 'ink', strokeWidth: size.isCompact ? 3 : 4 }),
    title(t.majority),
  ])
  // Without guidance, a leader's seats do not fill, so the line would always seem to be missed.
  return context.isUnguided && isLeader(self) ? seats : [...seats, line]
}

/** Returns the node in the middle of the seats, with a pennant if it leads. */
function candidateMark(self: Self, size: BoardSize): BoardMark {
  const { centre, hubRadius, hubRaise, letterPx } = layoutOf(size)
  const { candidate, isLeading } = tallyOf(self)
  const isOwn = candidate === self.id
  const shapes =
    candidate === null
      ? [
          circle(ORIGIN, hubRadius, { stroke: 'ink-3', dash: 'dotted', strokeWidth: 3 }),
          text(ORIGIN, '?', strong(letterPx, 'ink-3')),
        ]
      : [
          ...(isLeading ? pennant([0, -hubRadius], size.isCompact ? 17 : 34, isOwn ? 'accent-ink' : 'ink') : []),
          circle(ORIGIN, hubRadius, isOwn ? { fill: 'accent', stroke: 'accent-ink' } : { fill: 'ink' }),
          text(ORIGIN, candidate, strong(letterPx, isOwn ? 'on-accent' : 'ground')),
        ]
  return mark('candidate', [centre[0], centre[1] - hubRaise], shapes)
}

function captionOf(self: Self, { isUnguided }: Context, t: BoardText): string {
  const { disk, memory } = self
  const total = self.peers.length + 1
  if (isLeader(self)) return isUnguided ? t.latestAcks : t.support({ count: supportersOf(self).length, total })
  if (isCandidate(self)) return t.votes({ count: memory.votes.length, total })
  return disk.votedFor === null ? t.notVoted : t.votedFor({ node: disk.votedFor, term: disk.term })
}

/** Returns the client on the decision card, which can be dragged onto the node itself or onto a peer. */
function clientMarks(self: Self, { size, situation }: Context, t: BoardText): BoardMark[] {
  if (situation?.event.on !== 'request') return []
  const request = situation.event.request.n
  const { at, sizePx } = layoutOf(size).client
  const targets = [
    { key: `node ${self.id}`, label: t.serve, action: { kind: 'serve', request } },
    ...self.peers.map(to => ({
      key: `node ${to}`,
      label: t.redirectTo({ node: to }),
      action: { kind: 'redirect', request, to },
    })),
  ]
  return [mark('client', at, client(sizePx), { kind: 'drag', label: t.client, size: [1.5 * sizePx, sizePx], targets })]
}

export function drawBoard(self: Self, context: Context, { board: t }: PlayText): Board {
  const { size } = context
  const { caption } = layoutOf(size)
  const timeline = drawTimeline(self, context, t)
  const { candidate, isLeading } = tallyOf(self)
  return {
    summary: [
      t.role[self.memory.role]({ term: self.disk.term }),
      ...(isLeading && candidate !== null && !isLeader(self) ? [t.leaderIs({ node: candidate })] : []),
      ...(isLeading || isCandidate(self) ? [] : [t.noLeader]),
      `${captionOf(self, context, t)}.`,
      timeline.summary,
    ].join(' '),
    marks: [
      ...termMarks(self, size, t),
      ...seatMarks(self, context, t),
      candidateMark(self, size),
      textMark('caption', caption.at, captionOf(self, context, t), caption.font),
      ...timeline.marks,
      ...clientMarks(self, context, t),
    ],
  }
}
