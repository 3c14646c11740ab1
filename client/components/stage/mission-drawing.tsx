import { useRef } from 'preact/hooks'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import type { Mark, Point } from '#shared/sim/model/view/drawing.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Json, InboxMessage, PendingRequest, Self } from '#shared/sim/model/types.ts'
import { useSize } from '../hooks/use-size.ts'
import { PacketGlyph } from './glyphs.tsx'
import { stateClasses, BasicShape } from './basic-shape.tsx'
import { computeDrawingFrame, layoutNodes } from '../../stage/layout.ts'
import type { NodePosition } from '../../stage/scene.ts'

/** Limits a drawing's size on large screens, relative to the surrounding text. */
const SCALE_MAX = 1.5
/**
 * Gap between a connector's end and its node. A connector to a node above the drawing ends below that node's labels.
 */
const CONNECTOR_GAP_PX = 14

interface Props {
  mission: Mission
  self: Self
  /** The selected client request. */
  request: PendingRequest | null
  /** The selected inbox message. */
  message: InboxMessage | undefined
  /** Data for the mission's chart, if the viewer may see it. The chart replaces the node's own drawing. */
  chartData?: Json | undefined
}

/** Renders the mission's drawing on top of the stage, between the nodes. */
export function MissionDrawing({ mission, self, request, message, chartData }: Props) {
  const ref = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(ref)
  const area = computeDrawingFrame(width, height).drawing
  const canvas =
    CANVASES.find(candidate => candidate.width <= area.width && candidate.height <= area.height) ?? CANVASES[1]
  const scale = Math.min(SCALE_MAX, area.width / canvas.width, area.height / canvas.height)
  const left = (width - canvas.width * scale) / 2
  const top = area.top + (area.height - canvas.height * scale) / 2
  const drawing =
    scale <= 0
      ? undefined
      : chartData === undefined
        ? mission.view.drawing?.(self, canvas, request, message)
        : mission.view.chart?.draw(chartData, canvas)
  const nodes = [self.id, ...self.peers].map(id => ({ id, own: id === self.id }))
  const positions = layoutNodes({ viewport: 'student', hasDrawing: true, nodes }, width, height)
  const connectorEnd = ({ x, y, r }: NodePosition): Point => [
    (x - left) / scale,
    ((y < area.top ? area.top : y - r - CONNECTOR_GAP_PX) - top) / scale,
  ]
  const renderShape = (mark: Mark) => {
    if (mark.kind !== 'tie') return <MissionShape mark={mark} mission={mission} />
    const position = positions[mark.to]
    return (
      position && (
        <polyline
          class={stateClasses('mark-line', 'dotted', mark.to === self.id && 'own')}
          points={[mark.at, connectorEnd(position)].join(' ')}
        />
      )
    )
  }
  return (
    <div class="drawing" ref={ref}>
      {drawing && (
        <svg width={width} height={height} role="img" aria-label={drawing.summary}>
          <defs>
            <pattern id="mark-dots" width="7" height="7" patternUnits="userSpaceOnUse">
              <circle cx="3.5" cy="3.5" r="1.4" fill="var(--fog-dot)" />
            </pattern>
            <marker id="mark-arrow" orient="auto" overflow="visible" markerUnits="userSpaceOnUse">
              <path class="mark-line" d="M-7-5L0 0L-7 5" />
            </marker>
          </defs>
          <g transform={`translate(${left} ${top}) scale(${scale})`}>{drawing.marks.map(renderShape)}</g>
        </svg>
      )}
    </div>
  )
}

function MissionShape({ mark, mission }: { mark: Exclude<Mark, { kind: 'tie' }>; mission: Mission }) {
  if (mark.kind !== 'packet') return <BasicShape mark={mark} />
  const [x, y] = mark.at
  const spec = mission.protocol.messages[mark.message]
  return spec === undefined ? null : (
    <g transform={`translate(${x - 18} ${y - 18})`}>
      <PacketGlyph family={spec.family} glyph={spec.glyph} hollow={mark.hollow === true} dim={mark.dim === true} />
    </g>
  )
}
