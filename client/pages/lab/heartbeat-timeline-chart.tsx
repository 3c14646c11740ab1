import type { HeartbeatTimeline } from '#shared/lesson/lab/heartbeat.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { texts } from '#text/lab'

const width = 1000
const rowHeight = 40
const barHeight = 22
const axisHeight = 22
const left = 30
const right = 24
const tickS = 5

/**
 * Timeline of one run: a row per node, a tick per heartbeat and a bar for each period in which the node was suspected.
 */
export function HeartbeatTimelineChart({ strips, seconds }: { strips: readonly HeartbeatTimeline[]; seconds: number }) {
  const ids = nodeIds(strips.length)
  const x = (atS: number): number => left + (atS / seconds) * (width - left - right)
  const ticks = Array.from({ length: Math.floor(seconds / tickS) + 1 }, (_, index) => index * tickS)
  return (
    <svg
      class="strips"
      viewBox={`0 0 ${width} ${rowHeight * strips.length + axisHeight}`}
      role="img"
      aria-label={strips
        .map(({ heartbeatsS, suspectedS }, index) =>
          texts.stripSpoken({ node: ids[index] ?? '', heartbeats: heartbeatsS.length, suspicions: suspectedS.length }),
        )
        .join('. ')}
    >
      <pattern id="wrongly" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width="2.5" height="7" class="strip-hatch" />
      </pattern>
      {strips.map(({ heartbeatsS, suspectedS }, index) => {
        const middle = index * rowHeight + rowHeight / 2
        return (
          <g key={index}>
            <text class="strip-node" x={4} y={middle + 6}>
              {ids[index]}
            </text>
            <line class="curve-line" x1={left} x2={width - right} y1={middle} y2={middle} />
            {suspectedS.map(({ fromS, toS }) => (
              <rect
                key={fromS}
                class="strip-wrong"
                x={x(fromS)}
                y={middle - barHeight / 2}
                width={Math.max(2, x(toS) - x(fromS))}
                height={barHeight}
                fill="url(#wrongly)"
              />
            ))}
            {heartbeatsS.map(heartbeatS => (
              <line
                key={heartbeatS}
                class="strip-beat"
                x1={x(heartbeatS)}
                x2={x(heartbeatS)}
                y1={middle - 8}
                y2={middle + 8}
              />
            ))}
          </g>
        )
      })}
      {ticks.map(index => (
        <text key={index} x={x(index)} y={rowHeight * strips.length + axisHeight - 5} text-anchor="middle">
          {texts.seconds({ value: String(index) })}
        </text>
      ))}
    </svg>
  )
}
