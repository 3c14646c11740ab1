import type { Answers } from '#shared/lesson/sheets/detector/schema.ts'
import type { DetectorText } from '#text/lesson/sheets/detector'
import { HALF_WIDTH, LINE_HEIGHT, STATE_HEIGHT, STATE_WIDTH, LABEL_X, layOutStateMachine } from './layout.ts'
import type { PlacedArrow } from './layout.ts'

const EDGE_X = STATE_WIDTH / 2
const TIP_LENGTH = 10
const CORNER = 8
/** Longer names are compressed horizontally to fit their box. */
const NAME_CHARS_UNCOMPRESSED_MAX = 17

function TransitionArrow({ arrow: { side, lines, fromY, toY, laneX, labelY } }: { arrow: PlacedArrow }) {
  const [edgeX, tipX, x, cornerX] = [EDGE_X, EDGE_X + TIP_LENGTH, laneX, laneX - CORNER].map(
    distance => side * distance,
  )
  const cornerY = Math.sign(toY - fromY) * CORNER
  // With several loops on one state, a label can lie beyond its arrow's ends.
  const anchorY = Math.max(Math.min(fromY, toY) + CORNER, Math.min(Math.max(fromY, toY) - CORNER, labelY))
  return (
    <g>
      <path
        class="detector-way"
        d={`M${edgeX} ${fromY}H${cornerX}Q${x} ${fromY} ${x} ${fromY + cornerY}V${toY - cornerY}Q${x} ${toY} ${cornerX} ${toY}H${tipX}`}
      />
      <path d={`M${edgeX} ${toY}L${tipX} ${toY - 5}v10z`} />
      {lines.length > 0 && (
        <>
          <path class="detector-way is-tie" d={`M${x} ${anchorY}L${side * (LABEL_X - 3)} ${labelY}`} />
          <circle cx={x} cy={anchorY} r="4" />
        </>
      )}
      {lines.map((line, index) => (
        <text
          key={index}
          x={side * LABEL_X}
          y={labelY + (index - (lines.length - 1) / 2) * LINE_HEIGHT + 4}
          text-anchor={side < 0 ? 'end' : 'start'}
        >
          {line}
        </text>
      ))}
    </g>
  )
}

/** Draws the student's state machine. Shows `hint` in an empty box while there are no states. */
export function StateMachineDiagram({ machine, text, hint }: { machine: Answers; text: DetectorText; hint: string }) {
  const { height, states, arrows } = layOutStateMachine(machine)
  const nameOf = (state: number): string => machine.states[state]?.trim() ?? ''
  const descriptions = [
    states.map(({ state }) => nameOf(state)).join(', '),
    ...arrows.map(({ from, to, when }) => text.arrow({ from: nameOf(from), to: nameOf(to), when })),
  ]
  if (states.length === 0) return <p class="detector-empty quiet">{hint}</p>
  return (
    <svg
      class="detector-machine"
      viewBox={`${-HALF_WIDTH} -2 ${2 * HALF_WIDTH} ${height + 4}`}
      role="img"
      aria-label={descriptions.join('. ')}
    >
      {arrows.map((arrow, index) => (
        <TransitionArrow key={index} arrow={arrow} />
      ))}
      {states.map(({ state, y }) => (
        <g key={state} class="detector-state">
          <rect x={-EDGE_X} y={y - STATE_HEIGHT / 2} width={STATE_WIDTH} height={STATE_HEIGHT} rx="6" />
          <text
            y={y + 5}
            textLength={nameOf(state).length > NAME_CHARS_UNCOMPRESSED_MAX ? STATE_WIDTH - 12 : undefined}
            lengthAdjust="spacingAndGlyphs"
          >
            {nameOf(state)}
          </text>
        </g>
      ))}
    </svg>
  )
}
