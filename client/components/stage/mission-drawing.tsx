import { useRef } from 'preact/hooks'
import { CANVASES } from '#shared/sim/model/shown/drawing.ts'
import type { Mark, Point } from '#shared/sim/model/shown/drawing.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { Json, InboxMessage, PendingRequest, Self } from '#shared/sim/model/types.ts'
import { useSize } from '../hooks/use-size.ts'
import { PacketGlyph } from './glyphs.tsx'
import { classes, Marked } from './marked.tsx'
import { frameOf, layoutNodes } from '../../stage/layout.ts'
import type { Spot } from '../../stage/scene.ts'

/** Limits a drawing's size on large screens, relative to the surrounding text. */
const SCALE_MAX = 1.5
/**
 * Gap between a connector's end and its node. A connector to a node above the drawing ends below that node's labels.
 */
const TIE_GAP_PX = 14

interface Props {
  mission: Mission
  self: Self
  /** The selected client request. */
  request: PendingRequest | null
  /** The selected inbox message. */
  letter: InboxMessage | undefined
  /** Data for the mission's chart, if the viewer may see it. The chart replaces the node's own drawing. */
  charted?: Json | undefined
}

/** Renders the mission's drawing on top of the stage, between the nodes. */
export function MissionDrawing({ mission, self, request, letter: message, charted }: Props) {
  const place = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(place)
  const room = frameOf(width, height).drawing
  const canvas = CANVASES.find(one => one.width <= room.width && one.height <= room.height) ?? CANVASES[1]
  const scale = Math.min(SCALE_MAX, room.width / canvas.width, room.height / canvas.height)
  const left = (width - canvas.width * scale) / 2
  const top = room.top + (room.height - canvas.height * scale) / 2
  const drawing =
    scale <= 0
      ? undefined
      : charted === undefined
        ? mission.drawing?.(self, canvas, request, message)
        : mission.chart?.draw(charted, canvas)
  const nodes = [self.id, ...self.peers].map(id => ({ id, own: id === self.id }))
  const spots = layoutNodes({ viewport: 'student', framed: true, nodes }, width, height)
  const endAt = ({ x, y, r }: Spot): Point => [
    (x - left) / scale,
    ((y < room.top ? room.top : y - r - TIE_GAP_PX) - top) / scale,
  ]
  const drawn = (mark: Mark) => {
    if (mark.kind !== 'tie') return <MissionMarked mark={mark} mission={mission} />
    const spot = spots[mark.to]
    return (
      spot && (
        <polyline
          class={classes('mark-line', 'dotted', mark.to === self.id && 'own')}
          points={[mark.at, endAt(spot)].join(' ')}
        />
      )
    )
  }
  return (
    <div class="drawing" ref={place}>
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
          <g transform={`translate(${left} ${top}) scale(${scale})`}>{drawing.marks.map(drawn)}</g>
        </svg>
      )}
    </div>
  )
}

function MissionMarked({ mark, mission }: { mark: Exclude<Mark, { kind: 'tie' }>; mission: Mission }) {
  if (mark.kind !== 'packet') return <Marked mark={mark} />
  const [x, y] = mark.at
  const spec = mission.messages[mark.message]
  return spec === undefined ? null : (
    <g transform={`translate(${x - 18} ${y - 18})`}>
      <PacketGlyph family={spec.family} letter={spec.letter} hollow={mark.hollow === true} dim={mark.dim === true} />
    </g>
  )
}
