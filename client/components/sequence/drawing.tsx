// Draws a sequence diagram that has been laid out. All lines are painted before all labels, so no line hides a text.

import { useId } from 'preact/hooks'
import { clamp } from '#shared/util/arithmetic.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { Bounds, Point } from '#shared/sim/model/view/board.ts'
import type { DiagramView, LaneMark, MessageArrow } from '#shared/sim/model/view/sequence.ts'
import { texts } from '#text/sequence'
import {
  FONT,
  LABEL_HEIGHT,
  MARK_RADIUS,
  PADDING,
  SMALL_FONT,
  boxAround,
  centerOf,
  grow,
  messageWidths,
  pointAlong,
  requestWidths,
  remarkOn,
  showsDelay,
  textWidth,
} from '../../model/sequence/geometry.ts'
import type { Segment } from '../../model/sequence/geometry.ts'
import type { Label } from '../../model/sequence/labels.ts'
import { cursorAt } from '../../model/sequence/layout.ts'
import type { PlacedArrow, PlacedFault, PlacedLane, SequenceLayout } from '../../model/sequence/layout.ts'
import type { PlacedRequest } from '../../model/sequence/requests.ts'
import type { PlacedTimerRun } from '../../model/sequence/timers.ts'
import { showsMark, stateIdOf, visibleFateOf, visibleReplyOf } from '../../model/sequence/text-form.ts'

const ZIGZAG_STEP = 8
const NAME_FONT = 19
const CROSS = 'M-6-6 6 6M-6 6 6-6'
const PERSON = 'M-5 6a5 5.5 0 0 1 10 0zM0-6.5a3 3 0 1 0 .01 0z'
const MARK_ICONS: Record<LaneMark['kind'], string> = {
  mistake: 'M0-7V1M0 6.5V7',
  related: 'M0-5V0M0 4.5V5',
  correct: 'M-6 0-2 5 6-5',
  goal: 'M-6 0-2 5 6-5',
  violation: 'M3-10-3-3 3 2-3 10',
}

const rectOf = ({ left, top, right, bottom }: Bounds) => ({
  x: left,
  y: top,
  width: right - left,
  height: bottom - top,
})
const pathOf = (points: readonly Point[]): string => `M${points.join('L')}`
const moveTo = (point: Point): string => `translate(${point.join(' ')})`

function Text({ box, text, font = FONT, class: name }: { box: Bounds; text: string; font?: number; class?: string }) {
  const [x, y] = centerOf(box)
  return (
    <text class={name} x={x} y={y + 0.34 * font} font-size={font}>
      {text}
    </text>
  )
}

/**
 * Keeps the text of a bar in view while the figure scrolls, until it reaches `right`. The lanes begin at `laneLeft`.
 */
const pinned = (text: Bounds, right: number, laneLeft: number) => ({
  class: 'seq-pinned',
  style: { '--from': `${Math.max(0, text.left - laneLeft - PADDING)}px`, '--room': `${right - text.right}px` },
})

function Arrowhead({ line: [start, end] }: { line: Segment }) {
  const degrees = (Math.atan2(end[1] - start[1], end[0] - start[0]) * 180) / Math.PI
  return <path class="seq-solid" d="M1 0-11-5-11 5z" transform={`${moveTo(end)} rotate(${degrees})`} />
}

/** Joins a label to the point that it names. It has no length if the label covers that point. */
function LeaderLine({ label: { box, anchor } }: { label: Label }) {
  const inner = grow(box, -LABEL_HEIGHT / 2)
  return <path class="seq-leader" d={pathOf([anchor, [clamp(anchor[0], inner.left, inner.right), inner.top]])} />
}

function Tag({ label, text }: { label: Label | null; text: string }) {
  return (
    label && (
      <>
        <rect class="seq-tag" {...rectOf(label.box)} rx={2} />
        <Text box={label.box} text={text} />
      </>
    )
  )
}

function Axis({ layout: { left, right, axisY, ticks, breaks } }: { layout: SequenceLayout }) {
  return (
    <g class="seq-axis">
      <path class="seq-grid" d={ticks.map(({ box }) => `M${centerOf(box)[0]} 0V${axisY}`).join('')} />
      <path
        class="seq-line"
        d={`M${left} ${axisY}H${right}${ticks.map(({ box }) => `M${centerOf(box)[0]} ${axisY}v5`).join('')}`}
      />
      {breaks.map(({ box }) => (
        <>
          <rect class="seq-paper" {...rectOf(box)} />
          <path class="seq-line" d={`M${box.left - 2} ${box.bottom}l4-13M${box.right - 2} ${box.bottom}l4-13`} />
        </>
      ))}
      {[...ticks, ...breaks].map(label => (
        <Text {...label} font={SMALL_FONT} />
      ))}
    </g>
  )
}

function LaneName({ lane, box, isOwn }: PlacedLane & { isOwn: boolean }) {
  const [x, y] = centerOf({ ...box, left: 0, right: box.left })
  return (
    <g class={isOwn ? 'seq-name is-own' : 'seq-name'}>
      <rect
        {...rectOf(boxAround([x, y], isOwn ? 62 : Math.max(32, textWidth(lane.node, NAME_FONT) + 8), 32))}
        rx={16}
      />
      <Text box={boxAround([isOwn ? x - 15 : x, y], 0)} text={lane.node} font={NAME_FONT} />
      {isOwn && <Text box={boxAround([x + 10, y], 0)} text={texts.you} />}
      {lane.role !== null && (
        <Text class="seq-aside" box={boxAround([x, y + 25], 0)} text={lane.role} font={SMALL_FONT} />
      )}
    </g>
  )
}

function FaultArea({ fault, box, hatch }: { fault: PlacedFault['fault']; box: Bounds; hatch: string }) {
  if (fault.kind === 'node') return <rect class="seq-outage" {...rectOf(box)} fill={hatch} />
  if (fault.kind !== 'partition') return <rect class="seq-degraded" {...rectOf(box)} />
  // All zigzags share a grid, so that two partitions in one gap make one line.
  const corners: Point[] = []
  for (let n = Math.round(box.left / ZIGZAG_STEP); n <= Math.round(box.right / ZIGZAG_STEP); n++)
    corners.push([n * ZIGZAG_STEP, n % 2 === 0 ? box.top : box.bottom])
  return <path class="seq-line" d={pathOf(corners)} />
}

/** A timer's run is a line with a gap for its text. It ends in a triangle if the time runs out, and else in a tick. */
function TimerLine({ box: { left, top, right, bottom }, label, hasExpired }: PlacedTimerRun) {
  const y = (top + bottom) / 2
  const gap = label === null ? '' : `H${label.box.left - 2}M${label.box.right + 2} ${y}`
  return (
    <g class="seq-timer">
      <path class="seq-line" d={`M${left} ${y - 4}v8M${left} ${y}${gap}H${right}m0-4v8`} />
      {hasExpired && <path class="seq-solid" d={`M${right} ${top}l6 ${bottom - top - 2}h-12z`} />}
    </g>
  )
}

function RequestLines({
  box,
  arrivals,
  departure,
  hasEnded,
  cursorX,
}: PlacedRequest & { hasEnded: boolean; cursorX: number }) {
  const down = arrivals
    .filter((point, index) => index === 0 || point[0] <= cursorX)
    .map(point => `M${point[0]} ${box.bottom}V${point[1]}m-4-7 4 7 4-7`)
    .join('')
  if (!hasEnded || departure === null) return <path class="seq-line" d={down} />
  const [x, y] = departure
  const up = `M${x} ${y}V${box.bottom}m-4 7 4-7 4 7`
  return (
    <>
      <path class="seq-line" d={down + up} />
      <circle class="seq-solid" cx={x} cy={y - 2} r={3.5} />
    </>
  )
}

function RequestTicket({
  request,
  box,
  wanted,
  view,
  cursorX,
  laneLeft,
}: PlacedRequest & { view: DiagramView; cursorX: number; laneLeft: number }) {
  const widths = requestWidths(request)
  const labelBox = { ...box, left: box.left + widths.client, right: box.left + widths.client + widths.label }
  const replyBox = { ...box, left: box.right - widths.reply }
  const hasEnded = request.reply !== null && request.toMs <= view.untilMs
  const right = hasEnded ? box.right : clamp(cursorX, labelBox.right, box.right)
  return (
    <>
      <path class="seq-ticket" d={`M${right} ${box.top}H${box.left}V${box.bottom}H${right}${hasEnded ? 'z' : ''}`} />
      <path class="seq-aside" d={PERSON} transform={moveTo([box.left + 11, centerOf(box)[1]])} />
      <Text
        class="seq-aside"
        box={{ ...box, left: box.left + 15, right: labelBox.left }}
        text={String(request.client)}
        font={SMALL_FONT}
      />
      <g {...pinned(labelBox, Math.min(right, replyBox.left), laneLeft)}>
        <Text box={labelBox} text={request.label} />
      </g>
      {hasEnded && (
        <>
          <rect class="seq-solid" {...rectOf(replyBox)} />
          <Text class="seq-reply" box={replyBox} text={visibleReplyOf(view, request) ?? '?'} />
        </>
      )}
      {wanted && view.untilMs >= view.diagram.toMs && !view.covered.includes(request.id) && (
        <g class={request.wanted?.isMet ? 'seq-wanted is-met' : 'seq-wanted'}>
          <rect class="seq-tag" {...rectOf(wanted.box)} rx={2} />
          <Text {...wanted} />
        </g>
      )}
    </>
  )
}

/** A message that is still on its way is drawn as far as `reachX`, and faintly beyond, so that it ends on no lane. */
function Arrow(props: PlacedArrow & { view: DiagramView; reachX: number }) {
  const { message, line, tail, receiverBox, view, reachX } = props
  const rest = tail ? [tail[1]] : []
  const [start, end] = line
  const fate = visibleFateOf(view, message)
  const tip =
    message.endMs <= view.untilMs ? end : pointAlong(line, clamp((reachX - start[0]) / (end[0] - start[0]), 0.1, 0.9))
  return (
    <>
      <path
        class="seq-line"
        d={pathOf(tip === end ? [start, end, ...rest] : [start, tip])}
        stroke-dasharray={showsDelay(message) ? '7 5' : undefined}
      />
      {tip !== end && <path class="seq-line" d={pathOf([tip, end, ...rest])} stroke-dasharray="2 4" opacity={0.45} />}
      <circle class="seq-solid" cx={start[0]} cy={start[1]} r={4} />
      {fate === 'delivered' && <Arrowhead line={tail ?? line} />}
      {fate === 'lost' && (
        <>
          <circle class="seq-paper" cx={end[0]} cy={end[1]} r={9} />
          <path class="seq-cross" d={CROSS} transform={moveTo(end)} />
          {receiverBox && <Text class="seq-remark" box={receiverBox} text={message.to} font={SMALL_FONT} />}
        </>
      )}
    </>
  )
}

/** Returns the outline of a family's packet on the stage, stretched to hold a text. */
function outlineOf(family: MessageArrow['family'], { left, top, right, bottom }: Bounds): string {
  const half = (bottom - top) / 2
  const outlines = {
    beat: `M${left + half} ${top}H${right - half}a1 1 0 0 1 0 ${2 * half}H${left + half}a1 1 0 0 1 0 ${-2 * half}z`,
    ask: `M${left + 10} ${top}H${right - 10}l10 ${half}-10 ${half}H${left + 10}l-10 ${-half}z`,
    answer: `M${left} ${top}H${right - 8}l8 ${half}-8 ${half}H${left}z`,
    order: `M${left + 4} ${top}H${right - 4}l4 ${half}-4 ${half}H${left + 4}l-4 ${-half}z`,
  }
  return outlines[family]
}

const messageClassOf = ({ isLie, family }: MessageArrow): string => (isLie ? 'seq-lie' : `seq-${family}`)

function MessageLabel({ message, box }: { message: MessageArrow; box: Bounds }) {
  const content = { ...box, right: box.left + messageWidths(message).content }
  const remark = remarkOn(message)
  return (
    <>
      <path class="seq-tag" d={outlineOf(message.family, content)} />
      <Text box={content} text={message.label} />
      {remark !== null && (
        <Text class="seq-remark" box={{ ...box, left: content.right }} text={remark} font={SMALL_FONT} />
      )}
    </>
  )
}

interface SequenceDrawingProps {
  layout: SequenceLayout
  view: DiagramView
  ownNode: NodeId | null
}

/** Renders the uncovered part of a diagram as SVG. */
export function SequenceDrawing({ layout, view, ownNode }: SequenceDrawingProps) {
  const hatchId = useId()
  const { width, height, scale } = layout
  const { untilMs, focus } = view
  const cursorX = cursorAt(layout, untilMs)
  const emphasisOf = (...ids: string[]): string =>
    ids.some(id => focus.includes(id)) ? 'is-focus' : focus.length > 0 ? 'is-muted' : ''

  const states = layout.lanes.flatMap(({ lane, states: all }) =>
    all.filter(({ fromMs }) => fromMs <= untilMs).map(state => ({ ...state, id: stateIdOf(lane.node, state.fromMs) })),
  )
  const timerRuns = layout.lanes.flatMap(lane => lane.timerRuns).filter(({ box }) => box.right <= cursorX)
  const faults = layout.faults.filter(({ fault }) => fault.fromMs <= untilMs)
  const requests = layout.requests.filter(({ request }) => request.fromMs <= untilMs)
  const broadcasts = layout.broadcasts.filter(({ message }) => message.sentMs <= untilMs)
  const marks = layout.marks.filter(({ mark }) => showsMark(view, mark))
  const requestClassOf = ({ request }: PlacedRequest): string =>
    `seq-request ${emphasisOf(request.id)} ${request.isWrong && visibleReplyOf(view, request) !== null ? 'seq-wrong' : ''}`
  const topRequest = layout.requests.toSorted((a, b) => a.box.top - b.box.top)[0]

  return (
    <svg
      class="seq-drawing"
      viewBox={`0 0 ${width} ${height}`}
      width={Math.floor(width * scale)}
      height={Math.floor(height * scale)}
      aria-hidden="true"
    >
      <pattern id={hatchId} width={8} height={8} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect class="seq-hatch" width={2} height={8} />
      </pattern>
      <rect class="seq-paper" width={width} height={height} />
      <Axis layout={layout} />
      <g>
        {requests.map(placed => (
          <g key={placed.request.id} class={requestClassOf(placed)}>
            <RequestLines {...placed} cursorX={cursorX} hasEnded={visibleReplyOf(view, placed.request) !== null} />
          </g>
        ))}
      </g>
      {layout.lanes.map(({ box }) => (
        <rect class="seq-future" {...rectOf(box)} />
      ))}
      <g>
        {states.map(({ id, tone, box, labelBox }) => (
          <rect
            key={id}
            class={`seq-state seq-${tone} ${emphasisOf(id)}`}
            {...rectOf({ ...box, right: clamp(cursorX, (labelBox?.right ?? box.left) + 4, box.right) })}
          />
        ))}
      </g>
      <g>
        {timerRuns.map(run => (
          <TimerLine {...run} />
        ))}
      </g>
      <g class="seq-omission">
        {layout.omissions
          .filter(({ atMs }) => atMs <= untilMs)
          .map(({ line, label }) => (
            <>
              <path class="seq-line" d={pathOf(line)} />
              <Arrowhead line={line} />
              {label && <Text {...label} class="seq-timer-text seq-aside" font={SMALL_FONT} />}
            </>
          ))}
      </g>
      <g>
        {faults.map(({ fault, boxes, label }) => (
          <g key={fault.id} class={`seq-fault ${emphasisOf(fault.id)}`}>
            {boxes.map(box => (
              <FaultArea fault={fault} box={box} hatch={`url(#${hatchId})`} />
            ))}
            {label && <LeaderLine label={label} />}
          </g>
        ))}
        {broadcasts.map(({ message, arrows, label }) => (
          <g key={message.id} class={messageClassOf(message)}>
            {label && <LeaderLine label={label} />}
            {arrows.map(arrow => (
              <g class={`seq-message ${emphasisOf(arrow.message.id)}`}>
                <Arrow {...arrow} view={view} reachX={Math.max(cursorX, label?.anchor[0] ?? 0)} />
              </g>
            ))}
          </g>
        ))}
        {marks.map(({ mark, label }) => (
          <g key={mark.id} class={`seq-${mark.kind}`}>
            {label && <LeaderLine label={label} />}
          </g>
        ))}
      </g>
      <g>
        {states.map(
          ({ id, tone, label, font, box, labelBox }) =>
            labelBox && (
              <g key={id} {...pinned(labelBox, Math.min(box.right, cursorX) - PADDING, layout.left)}>
                <Text class={`seq-state-text seq-${tone}`} box={labelBox} text={label} font={font} />
              </g>
            ),
        )}
        {timerRuns.map(
          ({ label, hasExpired }) =>
            label && (
              <Text {...label} class={hasExpired ? 'seq-timer-text' : 'seq-timer-text seq-aside'} font={SMALL_FONT} />
            ),
        )}
        {requests.map(placed => (
          <g key={placed.request.id} class={requestClassOf(placed)}>
            <RequestTicket {...placed} view={view} cursorX={cursorX} laneLeft={layout.left} />
          </g>
        ))}
        {faults.map(({ fault, label }) => (
          <g key={fault.id} class={`seq-label seq-fault ${emphasisOf(fault.id)}`}>
            <Tag label={label} text={fault.label} />
          </g>
        ))}
        {broadcasts.map(({ message, arrows, label }) => (
          <g
            key={message.id}
            class={`seq-label ${messageClassOf(message)} ${emphasisOf(...arrows.map(arrow => arrow.message.id))}`}
          >
            {label && <MessageLabel message={message} box={label.box} />}
          </g>
        ))}
        {marks.map(({ mark, box, label }) => (
          <g key={mark.id} class={`seq-label seq-${mark.kind} ${emphasisOf(mark.id)}`}>
            <Tag label={label} text={mark.label} />
            <g transform={moveTo(centerOf(box))}>
              <circle class="seq-badge" r={mark.kind === 'related' ? MARK_RADIUS - 2 : MARK_RADIUS} />
              <path class="seq-icon" d={MARK_ICONS[mark.kind]} />
            </g>
          </g>
        ))}
      </g>
      <g class="seq-gutter">
        <rect class="seq-paper" x={-1} width={layout.left - 4} height={layout.axisY + 6} />
        {topRequest && (
          <Text
            class="seq-aside"
            box={{ ...topRequest.box, left: 0, right: layout.left }}
            text={texts.clients}
            font={SMALL_FONT}
          />
        )}
        {layout.lanes.map(placed => (
          <LaneName {...placed} isOwn={placed.lane.node === ownNode} />
        ))}
      </g>
    </svg>
  )
}
