import { unreachable } from '#shared/sim/model/assert.ts'
import type { Mark } from '#shared/sim/model/view/drawing.ts'

export const stateClasses = (base: string, ...states: (string | false | undefined)[]): string =>
  [base, ...states.flatMap(state => (state ? `is-${state}` : []))].join(' ')

/** Renders a drawing shape that needs neither a mission nor a stage. The page must load `style/shapes.css`. */
export function BasicShape({ mark }: { mark: Exclude<Mark, { kind: 'tie' | 'packet' }> }) {
  if (mark.kind === 'line')
    return (
      <polyline
        class={stateClasses('mark-line', mark.dash, mark.color)}
        points={mark.points.join(' ')}
        marker-end={mark.arrow && 'url(#mark-arrow)'}
      />
    )
  const [x, y] = mark.at
  switch (mark.kind) {
    case 'box':
      return <rect class={stateClasses('mark-box', mark.tone)} x={x} y={y} width={mark.width} height={mark.height} />
    case 'text':
      return (
        <text
          class={stateClasses('mark-text', mark.color, mark.mono && 'mono')}
          x={x}
          y={y}
          font-size={mark.sizePx ?? 13}
          text-anchor={mark.anchor ?? 'middle'}
        >
          {mark.text}
        </text>
      )
    case 'node':
      return (
        <g class={stateClasses('mark-node', mark.own && 'own')}>
          <circle cx={x} cy={y} r="19" />
          <text x={x} y={y}>
            {mark.id}
          </text>
        </g>
      )
    case 'arc': {
      const { radius, from, to } = mark
      const pointAt = (turn: number): string =>
        `${x + radius * Math.sin(2 * Math.PI * turn)} ${y - radius * Math.cos(2 * Math.PI * turn)}`
      // Draw two halves, because one SVG arc cannot form a full circle.
      const halves = [(from + to) / 2, to].map(turn => `A${radius} ${radius} 0 0 1 ${pointAt(turn)}`)
      return (
        <path
          class={stateClasses('mark-arc', mark.tone)}
          d={`M${pointAt(from)}${halves.join('')}`}
          stroke-width={mark.width}
        />
      )
    }
    case 'cross':
      return <path class="mark-line is-strong" d={`M${x - 8} ${y - 8}l16 16m0-16l-16 16`} />
    default:
      return unreachable(mark)
  }
}
