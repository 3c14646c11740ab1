import './detector/detector.css'
import { isCompleteArrow, namedStates, completeArrows } from '#shared/lesson/sheets/detector/state-machine.ts'
import {
  ARROW_CONDITION_CHARS_MAX,
  ARROWS_MAX,
  EMPTY_ARROW,
  STATE_CHARS_MAX,
} from '#shared/lesson/sheets/detector/schema.ts'
import type { Answers, Arrow, Prefill, StateTimeline } from '#shared/lesson/sheets/detector/schema.ts'
import { detectorWorksheet } from '#shared/lesson/sheets/detector/sheet.ts'
import { hasContent } from '#shared/lesson/sheets/prose.ts'
import type { DetectorText } from '#text/lesson/sheets/detector'
import { Button } from '../../controls.tsx'
import { RuledLines, TextField, ChoiceField } from '../parts/fields.tsx'
import { defineSheetView } from '../parts/view.ts'
import type { SheetFormProps, SheetPaperProps } from '../parts/view.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { CompleteArrow } from '#shared/lesson/sheets/detector/state-machine.ts'
import { NodeGlyph, PacketGlyph } from '../../stage/glyphs.tsx'
import { ReplayLink, useOwnNode } from '../parts/origin.tsx'

const TICKS = 5

/** Draws a timeline of the heartbeats that a node received and what it believed about a peer, above the true state. */
function BeliefTimeline({ problem, text }: { problem: Prefill; text: DetectorText }) {
  const { node, peer, fromMs, toMs, heartbeatTimesMs } = problem
  const ownNode = useOwnNode()
  const percent = (ms: number): string => `${Math.max(0, Math.min(100, (100 * ms) / Math.max(1, toMs - fromMs)))}%`
  const firstSuspectedAtMs = problem.belief.find(({ state }) => state === 'suspected')?.atMs ?? fromMs
  const renderSpans = (line: StateTimeline<keyof DetectorText['timelineStates']>) => (
    <dd>
      {line.map(({ atMs, state }, index) => (
        <span
          key={index}
          class={`detector-span is-${state}`}
          style={{ left: percent(atMs - fromMs), width: percent((line[index + 1]?.atMs ?? toMs) - atMs) }}
          title={`${formatClock(atMs, 'm:ss')} ${text.timelineStates[state]}`}
        >
          <span class="sr-only">{formatClock(atMs, 'm:ss')} </span>
          <small>{text.timelineStates[state]}</small>
        </span>
      ))}
    </dd>
  )
  return (
    <div class="ws-given detector-round">
      <p>
        <b>{text.about({ node, peer })}</b> <small>{text.horizon({ node })}</small>{' '}
        <ReplayLink atMs={firstSuspectedAtMs} />
      </p>
      <dl class="detector-lines">
        <dt>{text.heartbeatsReceived({ node })}</dt>
        <dd>
          <span class="sr-only">{text.heartbeatCount({ count: heartbeatTimesMs.length })}</span>
          {heartbeatTimesMs.map((atMs, index) => (
            <span key={index} class="detector-beat" style={{ left: percent(atMs - fromMs) }}>
              <PacketGlyph family="beat" sizePx={16} />
            </span>
          ))}
        </dd>
        <dt>
          {text.believed({ node })} <NodeGlyph glyph={node} isOwn={node === ownNode} sizePx={22} />
        </dt>
        {renderSpans(problem.belief)}
        <dt class="detector-horizon">
          {text.truth({ peer })} <NodeGlyph glyph={peer} sizePx={22} />
        </dt>
        {renderSpans(problem.truth)}
        <dt>{text.link({ peer, node })}</dt>
        {renderSpans(problem.link)}
      </dl>
      <div class="detector-times mono" aria-hidden="true">
        {Array.from({ length: TICKS + 1 }, (_, tick) => (
          <span key={tick}>{formatClock(fromMs + (tick * (toMs - fromMs)) / TICKS, 'm:ss')}</span>
        ))}
      </div>
    </div>
  )
}

function Form({ problem, answers, text, onChange }: SheetFormProps<Prefill, Answers, DetectorText>) {
  const { states, arrows } = answers
  const options = namedStates(answers).map(state => [state, states[state] ?? ''] as const)
  const arrowFields = (arrow: Arrow, index: number) => {
    const change = (part: Partial<Arrow>) => onChange({ states, arrows: arrows.with(index, { ...arrow, ...part }) })
    return (
      <div key={index} class="detector-arrow">
        {(['from', 'to'] as const).map(end => (
          <ChoiceField
            key={end}
            label={text.ofArrow({ field: text[end], arrow: index + 1 })}
            hint={text[end]}
            options={options}
            value={arrow[end]}
            onInput={state => change({ [end]: state })}
          />
        ))}
        <TextField
          label={text.ofArrow({ field: text.when, arrow: index + 1 })}
          isLabelHidden
          hint={text.whenHint}
          value={arrow.when}
          charsMax={ARROW_CONDITION_CHARS_MAX}
          onInput={when => change({ when })}
        />
        <Button
          kind="quiet"
          icon="cross"
          label={text.ofArrow({ field: text.removeArrow, arrow: index + 1 })}
          onClick={() => onChange({ states, arrows: arrows.toSpliced(index, 1) })}
        />
      </div>
    )
  }
  return (
    <>
      <BeliefTimeline problem={problem} text={text} />
      <div class="detector-work">
        <div class="detector-fields">
          <b>{text.states}</b>
          <div class="detector-states">
            {states.map((name, index) => (
              <TextField
                key={index}
                label={text.state({ number: index + 1 })}
                isLabelHidden
                hint={text.stateHints[index] ?? text.state({ number: index + 1 })}
                value={name}
                charsMax={STATE_CHARS_MAX}
                onInput={text => onChange({ states: states.with(index, text), arrows })}
              />
            ))}
          </div>
          <b>{text.arrows}</b>
          {arrows.map(arrowFields)}
          <Button
            icon="plus"
            disabledReason={arrows.length < ARROWS_MAX ? null : text.arrowsFull({ max: ARROWS_MAX })}
            onClick={() => onChange({ states, arrows: [...arrows, EMPTY_ARROW] })}
          >
            {text.addArrow}
          </Button>
        </div>
        <StateMachineDiagram machine={answers} text={text} hint={text.drawnHere} />
      </div>
    </>
  )
}

function Paper({ problem, answers, text }: SheetPaperProps<Prefill, Answers, DetectorText>) {
  const unfinished = answers.arrows.filter(arrow => !isCompleteArrow(answers, arrow) && hasContent(arrow.when))
  return (
    <>
      <BeliefTimeline problem={problem} text={text} />
      <StateMachineDiagram machine={answers} text={text} hint={text.drawHere} />
      {unfinished.length > 0 && (
        <RuledLines label={text.unfinished} text={unfinished.map(({ when }) => when).join(' / ')} />
      )}
    </>
  )
}

export const detectorView = defineSheetView(detectorWorksheet, { Form, Paper })

// Lays out a student's state machine, in px, with x = 0 at the centre. States form one column in the order they were
// entered, so that nothing jumps while typing. Downward arrows pass on the right and upward arrows on the left, each in
// its own vertical lane. Labels go outside the lanes.

const STATE_WIDTH = 150
const STATE_HEIGHT = 32
export const LINE_HEIGHT = 16
/** Distance of the lanes from the centre. Labels start beyond them. */
const LANES_X = { min: STATE_WIDTH / 2 + 22, max: STATE_WIDTH / 2 + 64 } as const
const LANE_GAP_MAX = 16
const LABEL_X = LANES_X.max + 12
const HALF_WIDTH = LABEL_X + 150
/** Characters of average width that fit between `LABEL_X` and the edge. */
const LINE_CHARS_MAX = 22
const LABEL_GAP = 10
const STATE_GAP_MIN = 26

interface PlacedArrow extends CompleteArrow {
  side: -1 | 1
  lines: string[]
  fromY: number
  toY: number
  /** Distance of the arrow's lane from the centre. */
  laneX: number
  /** Vertical centre of the label. */
  labelY: number
}

interface StateMachineLayout {
  height: number
  states: { state: number; y: number }[]
  arrows: PlacedArrow[]
}

const LINE_PATTERN = new RegExp(`[^ ].{0,${LINE_CHARS_MAX - 1}}(?= |$)|[^ ]{${LINE_CHARS_MAX}}`, 'gu')

/** Wraps text into lines. Keeps a number with the next word, and breaks words that are longer than a line. */
const wrapText = (text: string): string[] =>
  text.trim().replaceAll(/\s+/g, ' ').replaceAll(/(\d) /g, '$1\u00a0').match(LINE_PATTERN) ?? []

/** Assigns each arrow on one side the innermost lane that is free along its whole length, shortest arrows first. */
function chooseLanes(arrows: readonly PlacedArrow[]): void {
  const lanes: PlacedArrow[][] = []
  const ends = ({ fromY, toY }: PlacedArrow) => ({ top: Math.min(fromY, toY), bottom: Math.max(fromY, toY) })
  const lengthOf = ({ fromY, toY }: PlacedArrow): number => Math.abs(toY - fromY)
  for (const arrow of arrows.toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const { top, bottom } = ends(arrow)
    const free = lanes.find(lane => lane.map(ends).every(other => other.bottom < top || other.top > bottom))
    if (free === undefined) lanes.push([arrow])
    else free.push(arrow)
  }
  const gap = Math.min(LANE_GAP_MAX, (LANES_X.max - LANES_X.min) / Math.max(1, lanes.length - 1))
  for (const [index, lane] of lanes.entries())
    for (const arrow of lane) arrow.laneX = LANES_X.max - (lanes.length - 1 - index) * gap
}

const heightOf = (arrows: readonly PlacedArrow[]): number =>
  arrows.reduce((sum, { lines }) => sum + Math.max(1, lines.length) * LINE_HEIGHT + LABEL_GAP, 0)

/**
 * Lays out a state machine without overlapping labels. The column is a stack of bands: state 0, the gap below it, state
 * 1, and so on. An arrow's label goes in the emptiest gap that it passes, and a loop's label beside its state. Each
 * band is as tall as its labels need.
 */
export function layOutStateMachine(machine: Answers): StateMachineLayout {
  const labelledStates = namedStates(machine)
  const bands = Array.from({ length: Math.max(0, 2 * labelledStates.length - 1) }, (): PlacedArrow[] => [])
  const onSide = (band: number, side: number): PlacedArrow[] =>
    bands[band]?.filter(candidate => candidate.side === side) ?? []
  const bandOf = (state: number): number => 2 * labelledStates.indexOf(state)
  const lengthOf = ({ from, to }: CompleteArrow): number => Math.abs(bandOf(from) - bandOf(to))
  for (const arrow of completeArrows(machine).toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const side = arrow.to < arrow.from ? -1 : 1
    const top = Math.min(bandOf(arrow.from), bandOf(arrow.to))
    const middle = top + lengthOf(arrow) / 2
    const [band = top] = Array.from({ length: lengthOf(arrow) / 2 }, (_, gap) => top + 1 + 2 * gap).toSorted(
      (a, b) => onSide(a, side).length - onSide(b, side).length || Math.abs(a - middle) - Math.abs(b - middle),
    )
    bands[band]?.push({ ...arrow, side, lines: wrapText(arrow.when), fromY: 0, toY: 0, laneX: 0, labelY: 0 })
  }
  const middles: number[] = []
  let height = 0
  for (const band of bands.keys()) {
    const sides = [onSide(band, -1), onSide(band, 1)]
    const bandHeight = Math.max(band % 2 === 0 ? STATE_HEIGHT : STATE_GAP_MIN, ...sides.map(heightOf))
    const middle = height + bandHeight / 2
    for (const stack of sides)
      for (const [index, arrow] of stack.entries())
        arrow.labelY = middle - heightOf(stack) / 2 + heightOf(stack.slice(0, index)) + heightOf([arrow]) / 2
    middles.push(middle)
    height += bandHeight
  }
  const yOf = (state: number): number => middles[bandOf(state)] ?? 0
  const arrows = bands.flat()
  for (const arrow of arrows) {
    // Arrows start and end on the facing halves of their states, so that tails and heads never meet.
    arrow.fromY = yOf(arrow.from) + (arrow.side * STATE_HEIGHT) / 4
    arrow.toY = yOf(arrow.to) - (arrow.side * STATE_HEIGHT) / 4
  }
  for (const side of [-1, 1]) chooseLanes(arrows.filter(candidate => candidate.side === side))
  return { height, states: labelledStates.map(state => ({ state, y: yOf(state) })), arrows }
}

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
function StateMachineDiagram({ machine, text, hint }: { machine: Answers; text: DetectorText; hint: string }) {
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
