import './timestamps.css'
import type { ComponentChildren } from 'preact'
import {
  PAIRS,
  concurrentPairs,
  hasVector,
  computeTimestamps,
  withZeros,
} from '#shared/lesson/sheets/timestamps/history.ts'
import type { EnteredTimestamp } from '#shared/lesson/sheets/timestamps/history.ts'
import { checkTimestamps, pointsOf } from '#shared/lesson/sheets/timestamps/check-answers.ts'
import { COUNTER_MAX, NOTE_CHARS_MAX } from '#shared/lesson/sheets/timestamps/schema.ts'
import type { Answers, Prefill } from '#shared/lesson/sheets/timestamps/schema.ts'
import { timestampsWorksheet } from '#shared/lesson/sheets/timestamps/sheet.ts'
import type { TimestampsText } from '#text/lesson/sheets/timestamps'
import { Icon } from '../../../icon.tsx'
import { TwoColumns, RuledLines, TextField, PaperCheckbox } from '../../parts/fields.tsx'
import { NumberField } from '../../parts/short-fields.tsx'
import { defineSheetView } from '../../parts/view.ts'
import type { SheetFormProps, SheetPaperProps } from '../../parts/view.ts'
import { RequestsDiagram, getRequestNames } from './diagram.tsx'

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
