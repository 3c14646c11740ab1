import './stamps.css'
import type { ComponentChildren } from 'preact'
import type { TimestampsText } from '#shared/lesson/sheets/stamps/en.ts'
import {
  PAIRS,
  concurrentPairs,
  hasVector,
  computeTimestamps,
  withZeros,
} from '#shared/lesson/sheets/stamps/history.ts'
import type { EnteredTimestamp } from '#shared/lesson/sheets/stamps/history.ts'
import { checkTimestamps, pointsOf } from '#shared/lesson/sheets/stamps/judge.ts'
import { COUNTER_MAX, NOTE_CHARS_MAX } from '#shared/lesson/sheets/stamps/shape.ts'
import type { Answers, Prefill } from '#shared/lesson/sheets/stamps/shape.ts'
import { timestamps } from '#shared/lesson/sheets/stamps/sheet.ts'
import { Icon } from '../../../icon.tsx'
import { Halves, Lines, TextField, Tick } from '../../parts/fields.tsx'
import { NumberField } from '../../parts/short-fields.tsx'
import { viewOf } from '../../parts/view.ts'
import type { FormProps, PaperProps } from '../../parts/view.ts'
import { Diagram, namesOf } from './diagram.tsx'

type Props = PaperProps<Prefill, Answers, TimestampsText>
/** Renders the four cells of a request's timestamp. */
type Cells = (stamp: EnteredTimestamp, request: number, name: string) => ComponentChildren

function Table({ given, answers, text, cells }: Props & { cells: Cells }) {
  const names = namesOf(given, text)
  return (
    <table class="ws-table stamps-table">
      <thead>
        <tr>
          <th class="is-words">{text.request}</th>
          <th>{text.clock}</th>
          {given.nodes.map((node, lane) => (
            <th key={lane}>
              {text.vector}: <b>{node}</b>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {answers.timestamps.map((stamp, request) => (
          <tr key={request}>
            <th scope="row" class="is-words">
              <b>{names[request]}</b>
            </th>
            {cells(stamp, request, names[request] ?? '')}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Pairs({ given, text, box }: Props & { box: (pair: number, name: string) => ComponentChildren }) {
  const names = namesOf(given, text)
  return (
    <fieldset class="stamps-pairs">
      <legend>{text.concurrent}</legend>
      <div>{PAIRS.map(([first, second], pair) => box(pair, text.pair(names[first] ?? '', names[second] ?? '')))}</div>
    </fieldset>
  )
}

function Form(props: FormProps<Prefill, Answers, TimestampsText>) {
  const { given, answers, text, onChange } = props
  const cells: Cells = (stamp, request, name) => {
    const change = (part: Partial<EnteredTimestamp>) =>
      onChange({ ...answers, timestamps: answers.timestamps.with(request, { ...stamp, ...part }) })
    return (
      <>
        <td>
          <NumberField
            label={text.clockOf(name)}
            value={stamp.clock}
            max={COUNTER_MAX}
            onInput={clock => change({ clock })}
          />
        </td>
        {stamp.vector.map((count, lane) => (
          <td key={lane}>
            <NumberField
              label={text.vectorOf(name, given.nodes[lane] ?? '')}
              hint={hasVector(stamp) ? '0' : ''}
              value={count}
              max={COUNTER_MAX}
              onInput={value => change({ vector: stamp.vector.with(lane, value) })}
            />
          </td>
        ))}
      </>
    )
  }
  const box = (pair: number, name: string) => (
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
      <Halves given={<Diagram given={given} t={text} />}>
        <Table {...props} cells={cells} />
        <Pairs {...props} box={box} />
        <TextField
          label={text.note}
          hint={text.noteHint}
          value={answers.note}
          charsMax={NOTE_CHARS_MAX}
          rows={2}
          onInput={note => onChange({ ...answers, note })}
        />
      </Halves>
    </div>
  )
}

/** Shows the correct value beside a wrong answer, and whether the answer still gets its point. */
function Correction({ hasPoint, right, t }: { hasPoint: boolean; right: string | number; t: TimestampsText }) {
  return (
    <small class={hasPoint ? 'stamps-correction' : 'stamps-correction is-wrong'}>
      <Icon name={hasPoint ? 'right' : 'cross'} />
      <span class="sr-only">{hasPoint ? t.carried : t.wrong} </span>
      {right}
    </small>
  )
}

function Paper(props: Props & { isMarking: boolean }) {
  const { given, answers, text, isMarking } = props
  const right = computeTimestamps(given)
  const truly = concurrentPairs(right)
  const judged = checkTimestamps(given, answers.timestamps, answers.concurrent)
  const { earned, of } = pointsOf(judged)
  const cell = (written: number | null, expected: number | undefined, hasPoint: boolean | undefined) => (
    <td>
      <span class="mono">{written}</span>
      {isMarking && written !== expected && <Correction hasPoint={hasPoint === true} right={expected ?? 0} t={text} />}
    </td>
  )
  const cells: Cells = (stamp, request) => (
    <>
      {cell(stamp.clock, right[request]?.clock, judged.clocks[request])}
      {withZeros(stamp).vector.map((count, lane) => cell(count, right[request]?.vector[lane], judged.vectors[request]))}
    </>
  )
  const box = (pair: number, name: string) => (
    <Tick key={pair} isTicked={answers.concurrent[pair] === true}>
      {name}
      {isMarking && answers.concurrent[pair] !== truly[pair] && (
        <Correction
          hasPoint={judged.pairs[pair] === true}
          right={text.relations[truly[pair] === true ? 'concurrent' : 'ordered']}
          t={text}
        />
      )}
    </Tick>
  )
  return (
    <div class="stamps">
      <Halves given={<Diagram given={given} t={text} />}>
        <Table {...props} cells={cells} />
        <Pairs {...props} box={box} />
        {isMarking && earned < of && (
          <p>
            <small class="stamps-correction is-wrong">
              <Icon name="cross" /> {text.wrong} ...
            </small>{' '}
            <small class="stamps-correction">
              <Icon name="right" /> {text.carried} ...
            </small>
          </p>
        )}
        <Lines label={text.noteHint} text={answers.note} lines={3} />
      </Halves>
    </div>
  )
}

export const stampsView = viewOf(timestamps, { Form, Paper })
