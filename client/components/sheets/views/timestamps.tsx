import './timestamps/timestamps.css'
import type { ComponentChildren } from 'preact'
import { useId } from 'preact/hooks'
import {
  PAIRS,
  concurrentPairs,
  hasVector,
  computeTimestamps,
  withZeros,
  creationIndexOf,
} from '#shared/lesson/sheets/timestamps/history.ts'
import type { EnteredTimestamp } from '#shared/lesson/sheets/timestamps/history.ts'
import { checkTimestamps, pointsOf } from '#shared/lesson/sheets/timestamps/check-answers.ts'
import { COUNTER_MAX, NOTE_CHARS_MAX } from '#shared/lesson/sheets/timestamps/schema.ts'
import type { Answers, Prefill } from '#shared/lesson/sheets/timestamps/schema.ts'
import { timestampsWorksheet } from '#shared/lesson/sheets/timestamps/sheet.ts'
import type { TimestampsText } from '#text/lesson/sheets/timestamps'
import { Icon } from '../../icon.tsx'
import { TwoColumns, RuledLines, TextField, PaperCheckbox, NumberField } from '../parts/fields.tsx'
import { defineSheetView } from '../parts/view.ts'
import type { SheetFormProps, SheetPaperProps } from '../parts/view.ts'
import { NodeGlyph, PacketGlyph } from '../../stage/glyphs.tsx'
import { ReplayLink, useOwnNode } from '../parts/origin.tsx'

type Props = SheetPaperProps<Prefill, Answers, TimestampsText>
/** Renders the four cells of a request's timestamp. */
type CellRenderer = (timestamp: EnteredTimestamp, request: number, name: string) => ComponentChildren

function Table({ problem, answers, text, renderCells }: Props & { renderCells: CellRenderer }) {
  const names = getRequestNames(problem, text)
  return (
    <table class="ws-table stamps-table">
      <thead>
        <tr>
          <th class="is-words">{text.request}</th>
          <th>{text.clock}</th>
          {problem.nodes.map((node, lane) => (
            <th key={lane}>
              {text.vector}: <b>{node}</b>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {answers.timestamps.map((timestamp, request) => (
          <tr key={request}>
            <th scope="row" class="is-words">
              <b>{names[request]}</b>
            </th>
            {renderCells(timestamp, request, names[request] ?? '')}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Pairs({
  problem,
  text,
  renderCheckbox,
}: Props & { renderCheckbox: (pair: number, name: string) => ComponentChildren }) {
  const names = getRequestNames(problem, text)
  return (
    <fieldset class="stamps-pairs">
      <legend>{text.concurrent}</legend>
      <div>
        {PAIRS.map(([first, second], pair) =>
          renderCheckbox(pair, text.pair({ first: names[first] ?? '', second: names[second] ?? '' })),
        )}
      </div>
    </fieldset>
  )
}

function Form(props: SheetFormProps<Prefill, Answers, TimestampsText>) {
  const { problem, answers, text, onChange } = props
  const renderCells: CellRenderer = (timestamp, request, name) => {
    const change = (part: Partial<EnteredTimestamp>) =>
      onChange({ ...answers, timestamps: answers.timestamps.with(request, { ...timestamp, ...part }) })
    return (
      <>
        <td>
          <NumberField
            label={text.clockOf({ request: name })}
            value={timestamp.clock}
            max={COUNTER_MAX}
            onInput={clock => change({ clock })}
          />
        </td>
        {timestamp.vector.map((count, lane) => (
          <td key={lane}>
            <NumberField
              label={text.vectorOf({ request: name, node: problem.nodes[lane] ?? '' })}
              hint={hasVector(timestamp) ? '0' : ''}
              value={count}
              max={COUNTER_MAX}
              onInput={value => change({ vector: timestamp.vector.with(lane, value) })}
            />
          </td>
        ))}
      </>
    )
  }
  const renderCheckbox = (pair: number, name: string) => (
    <label key={pair}>
      <input
        type="checkbox"
        class="ws-check"
        checked={answers.concurrent[pair]}
        onChange={({ currentTarget }) =>
          onChange({ ...answers, concurrent: answers.concurrent.with(pair, currentTarget.checked) })
        }
      />
      {name}
    </label>
  )
  return (
    <div class="stamps">
      <TwoColumns problem={<RequestsDiagram problem={problem} t={text} />}>
        <Table {...props} renderCells={renderCells} />
        <Pairs {...props} renderCheckbox={renderCheckbox} />
        <TextField
          label={text.note}
          hint={text.noteHint}
          value={answers.note}
          charsMax={NOTE_CHARS_MAX}
          rows={2}
          onInput={note => onChange({ ...answers, note })}
        />
      </TwoColumns>
    </div>
  )
}

/** Shows the correct value beside a wrong answer, and whether the answer still gets its point. */
function Correction({ hasPoint, correct, t }: { hasPoint: boolean; correct: string | number; t: TimestampsText }) {
  return (
    <small class={hasPoint ? 'stamps-correction' : 'stamps-correction is-wrong'}>
      <Icon name={hasPoint ? 'right' : 'cross'} />
      <span class="sr-only">{hasPoint ? t.carried : t.wrong} </span>
      {correct}
    </small>
  )
}

function Paper(props: Props & { isGrading: boolean }) {
  const { problem, answers, text, isGrading } = props
  const correct = computeTimestamps(problem)
  const isConcurrent = concurrentPairs(correct)
  const result = checkTimestamps(problem, answers.timestamps, answers.concurrent)
  const { earned, of } = pointsOf(result)
  const cell = (answer: number | null, expected: number | undefined, hasPoint: boolean | undefined) => (
    <td>
      <span class="mono">{answer}</span>
      {isGrading && answer !== expected && <Correction hasPoint={hasPoint === true} correct={expected ?? 0} t={text} />}
    </td>
  )
  const renderCells: CellRenderer = (timestamp, request) => (
    <>
      {cell(timestamp.clock, correct[request]?.clock, result.clocks[request])}
      {withZeros(timestamp).vector.map((count, lane) =>
        cell(count, correct[request]?.vector[lane], result.vectors[request]),
      )}
    </>
  )
  const renderCheckbox = (pair: number, name: string) => (
    <PaperCheckbox key={pair} isTicked={answers.concurrent[pair] === true}>
      {name}
      {isGrading && answers.concurrent[pair] !== isConcurrent[pair] && (
        <Correction
          hasPoint={result.pairs[pair] === true}
          correct={text.relations[isConcurrent[pair] === true ? 'concurrent' : 'ordered']}
          t={text}
        />
      )}
    </PaperCheckbox>
  )
  return (
    <div class="stamps">
      <TwoColumns problem={<RequestsDiagram problem={problem} t={text} />}>
        <Table {...props} renderCells={renderCells} />
        <Pairs {...props} renderCheckbox={renderCheckbox} />
        {isGrading && earned < of && (
          <p>
            <small class="stamps-correction is-wrong">
              <Icon name="cross" /> {text.wrong} ...
            </small>{' '}
            <small class="stamps-correction">
              <Icon name="right" /> {text.carried} ...
            </small>
          </p>
        )}
        <RuledLines label={text.noteHint} text={answers.note} lines={3} />
      </TwoColumns>
    </div>
  )
}

export const timestampsView = defineSheetView(timestampsWorksheet, { Form, Paper })

/**
 * This and the following lengths are in px. Each event has its own column, in time order, because arranging the columns
 * by causal depth would reveal the clock values that the student has to work out.
 */
const LANES_LEFT = 44
const LANES_TOP = 44
const LANE_HEIGHT = 76
const TIMESTAMP_WIDTH = 72
const APPLY_WIDTH = 38

/** Names the four requests by their verbs, and numbers repeated verbs. */
const getRequestNames = ({ verbs }: Prefill, t: TimestampsText): string[] =>
  verbs.map((verb, request) => {
    const nth = verbs.slice(0, request + 1).filter(other => other === verb).length
    return nth === 1 ? t.verbs[verb] : t.again({ verb: t.verbs[verb], nth })
  })

interface EventPosition {
  lane: number
  request: number
  isOrigin: boolean
  x: number
  y: number
  right: number
}

function layOutEvents(problem: Prefill): EventPosition[] {
  let right = LANES_LEFT
  return problem.events.map(({ lane, request }, index) => {
    const isOrigin = creationIndexOf(problem, request) === index
    const width = isOrigin ? TIMESTAMP_WIDTH : APPLY_WIDTH
    right += width
    return { lane, request, isOrigin, x: right - width / 2, y: LANES_TOP + lane * LANE_HEIGHT, right }
  })
}

/** Returns a message's SVG path. It crosses the middle lane between two columns, where there is no event. */
function messagePath(from: EventPosition, to: EventPosition, positions: readonly EventPosition[]): string {
  const middleX = (from.x + to.x) / 2
  const [gapX = middleX] = positions
    .map(({ right }) => right)
    .toSorted((a, b) => Math.abs(a - middleX) - Math.abs(b - middleX))
  const bendX = Math.abs(from.lane - to.lane) < 2 ? middleX : 2 * gapX - middleX
  return `M${from.x} ${from.y}Q${bendX} ${(from.y + to.y) / 2} ${to.x} ${to.y}`
}

const OriginGlyph = () => <PacketGlyph family="order" sizePx={20} />

/** Draws the four requests as a space-time diagram without clock values, with a legend. */
function RequestsDiagram({ problem, t }: { problem: Prefill; t: TimestampsText }) {
  const ownNode = useOwnNode()
  const arrowheadId = useId()
  const names = getRequestNames(problem, t)
  const positions = layOutEvents(problem)
  const origins = positions.filter(({ isOrigin }) => isOrigin)
  const width = (positions.at(-1)?.right ?? 0) + 12
  const descriptions = positions.map(({ lane, request, isOrigin }) =>
    t[isOrigin ? 'stamped' : 'applied']({ node: problem.nodes[lane] ?? '', request: names[request] ?? '' }),
  )
  return (
    <>
      <p>
        <b>{t.about({ order: problem.order })}</b> <ReplayLink atMs={problem.createdAtMs.at(-1) ?? 0} />
      </p>
      <svg
        class="stamps-diagram"
        viewBox={`0 0 ${width} ${2 * (LANES_TOP + LANE_HEIGHT)}`}
        style={{ maxWidth: 1.25 * width }}
        role="img"
        aria-label={descriptions.join(' ')}
      >
        <marker id={arrowheadId} orient="auto" overflow="visible" markerUnits="userSpaceOnUse">
          <path class="stamps-tip" d="M-18-5L-6 0L-18 5z" />
        </marker>
        {problem.nodes.map((node, lane) => (
          <g key={lane} transform={`translate(0 ${LANES_TOP + lane * LANE_HEIGHT})`}>
            <path class="stamps-lane" d={`M36 0H${width - 1}m-6-4l6 4l-6 4`} />
            <g transform="translate(0 -15)">
              <NodeGlyph glyph={node} isOwn={node === ownNode} sizePx={30} />
            </g>
          </g>
        ))}
        {positions.map((position, index) => {
          const from = origins[position.request]
          return (
            from !== undefined &&
            !position.isOrigin && (
              <g key={index}>
                <path
                  class="stamps-way"
                  d={messagePath(from, position, positions)}
                  marker-end={`url(#${arrowheadId})`}
                />
                <circle cx={position.x} cy={position.y} r="6" />
              </g>
            )
          )
        })}
        {origins.map(({ x, y, lane, request }) => (
          <g key={request} transform={`translate(${x - 15} ${y - 15})`}>
            <OriginGlyph />
            <text x={lane === 1 ? 20 : 15} y={lane === 2 ? 46 : -5} text-anchor={lane === 1 ? 'end' : 'middle'}>
              {names[request]}
            </text>
          </g>
        ))}
      </svg>
      <p class="stamps-legend">
        <OriginGlyph /> {t.timestampsIt} <i /> {t.appliesIt}
      </p>
      <small>{t.rule}</small>
    </>
  )
}
