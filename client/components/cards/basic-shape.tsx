import { unreachable } from '#shared/sim/model/assert.ts'
import type { PlainMark } from '#shared/lesson/cards/shapes.ts'

const stateClasses = (base: string, ...states: (string | false | undefined)[]): string =>
  [base, ...states.flatMap(state => (state ? `is-${state}` : []))].join(' ')

/** Renders a box, a text or a line. The page must load `style/shapes.css`. */
export function BasicShape({ mark }: { mark: PlainMark }) {
  if (mark.kind === 'line')
    return <polyline class={stateClasses('mark-line', mark.dash, mark.color)} points={mark.points.join(' ')} />
  const [x, y] = mark.at
  switch (mark.kind) {
    case 'box':
      return <rect class={stateClasses('mark-box', mark.tone)} x={x} y={y} width={mark.width} height={mark.height} />
    case 'text':
      return (
        <text
          class={stateClasses('mark-text', mark.color)}
          x={x}
          y={y}
          font-size={mark.sizePx ?? 13}
          text-anchor={mark.anchor ?? 'middle'}
        >
          {mark.text}
        </text>
      )
    default:
      return unreachable(mark)
  }
}
