import './time-budget/time-budget.css'
import type { ComponentChildren } from 'preact'
import { useId } from 'preact/hooks'
import { isStepUsed, requiredLateOneIn } from '#shared/lesson/sheets/time-budget/budget.ts'
import {
  CALLS_MAX,
  CHANGE_CHARS_MAX,
  EMPTY_STEP,
  NAME_CHARS_MAX,
  NUMBER_MAX,
  STEP_COUNT_RANGE,
} from '#shared/lesson/sheets/time-budget/schema.ts'
import type { Answers, BudgetStep, Prefill } from '#shared/lesson/sheets/time-budget/schema.ts'
import { timeBudgetWorksheet } from '#shared/lesson/sheets/time-budget/sheet.ts'
import type { TimeBudgetText } from '#text/lesson/sheets/time-budget'
import { sum } from '#shared/util/arithmetic.ts'
import { Button } from '../../controls.tsx'
import { TwoColumns, RuledLines, TextField, PaperCheckbox, NumberField } from '../parts/fields.tsx'
import { defineSheetView } from '../parts/view.ts'
import type { SheetFormProps, SheetPaperProps } from '../parts/view.ts'
import { NodeGlyph, PacketGlyph } from '../../stage/glyphs.tsx'
import { ReplayLink, useOwnNode } from '../parts/origin.tsx'

const NUMERIC_COLUMNS = ['limitMs', 'lateOneIn', 'calls'] as const
/** Rows in a blank table that is filled in by hand. */
const BLANK_ROWS = 5

function StepTable({ t: { columns }, children }: { t: TimeBudgetText; children: ComponentChildren }) {
  return (
    <table class="ws-table budget-steps">
      <thead>
        <tr>
          <td />
          <th class="is-words">{columns.name}</th>
          {NUMERIC_COLUMNS.map(column => (
            <th key={column}>{columns[column]}</th>
          ))}
          <th>{columns.worst}</th>
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  )
}

function Form({ problem, answers, text, onChange }: SheetFormProps<Prefill, Answers, TimeBudgetText>) {
  const group = useId()
  const { steps } = answers
  const oneIn = requiredLateOneIn(steps)
  const row = (step: BudgetStep, index: number) => {
    const change = (part: Partial<BudgetStep>) =>
      onChange({ ...answers, steps: steps.with(index, { ...step, ...part }) })
    const labelOf = (column: keyof typeof text.columns) =>
      text.ofStep({ column: text.columns[column], step: index + 1 })
    return (
      <tr key={index}>
        <th scope="row">{index + 1}</th>
        <td>
          <TextField
            label={labelOf('name')}
            isLabelHidden
            hint={index === 0 ? text.nameHint : ''}
            value={step.name}
            charsMax={NAME_CHARS_MAX}
            onInput={name => change({ name })}
          />
        </td>
        {NUMERIC_COLUMNS.map(column => (
          <td key={column}>
            <NumberField
              label={labelOf(column)}
              hint={column === 'calls' ? '1' : index === 0 ? text.numberHints[column] : ''}
              value={step[column]}
              min={1}
              max={column === 'calls' ? CALLS_MAX : NUMBER_MAX}
              onInput={value => change({ [column]: value })}
            />
          </td>
        ))}
        <td>
          <input
            type="radio"
            class="ws-check"
            name={group}
            aria-label={labelOf('worst')}
            checked={answers.worst === index}
            onChange={() => onChange({ ...answers, worst: index })}
          />
        </td>
      </tr>
    )
  }
  return (
    <TwoColumns
      problem={
        <>
          <RequestBar problem={problem} t={text} />
          <p class="budget-why">{text.why}</p>
        </>
      }
    >
      <div class="budget-objective">
        <b>{text.objective}</b>
        <NumberField
          label={`${text.objective} (ms)`}
          value={answers.objectiveMs}
          min={1}
          max={NUMBER_MAX}
          onInput={objectiveMs => onChange({ ...answers, objectiveMs })}
        />
        <b>ms</b>
        <small>{text.guess}</small>
      </div>
      <StepTable t={text}>{steps.map(row)}</StepTable>
      <div class="budget-sum">
        <BudgetBar answers={answers} t={text} />
        <Button
          icon="plus"
          disabledReason={steps.length < STEP_COUNT_RANGE.max ? null : text.stepsFull({ max: STEP_COUNT_RANGE.max })}
          onClick={() => onChange({ ...answers, steps: [...steps, EMPTY_STEP] })}
        >
          {text.addStep}
        </Button>
      </div>
      <p role="status">{oneIn !== null && text.tooOftenLate({ oneIn })}</p>
      <TextField
        label={text.change}
        hint={text.changeHint}
        value={answers.change}
        charsMax={CHANGE_CHARS_MAX}
        rows={2}
        onInput={change => onChange({ ...answers, change })}
      />
    </TwoColumns>
  )
}

function Paper({ problem, answers, text }: SheetPaperProps<Prefill, Answers, TimeBudgetText>) {
  const steps = answers.steps.some(isStepUsed) ? answers.steps : Array.from({ length: BLANK_ROWS }, () => EMPTY_STEP)
  return (
    <TwoColumns problem={<RequestBar problem={problem} t={text} />}>
      <p>
        {text.objective} <b class="budget-blank mono">{answers.objectiveMs}</b> ms
      </p>
      <StepTable t={text}>
        {steps.map((step, index) => (
          <tr key={index}>
            <th scope="row">{index + 1}</th>
            <td class="is-words">
              <bdi>{step.name}</bdi>
            </td>
            {NUMERIC_COLUMNS.map(column => (
              <td key={column} class="mono">
                {step[column] ?? (column === 'calls' && isStepUsed(step) && 1)}
              </td>
            ))}
            <td>
              <PaperCheckbox isTicked={answers.worst === index}>{null}</PaperCheckbox>
            </td>
          </tr>
        ))}
      </StepTable>
      <small>{text.why}</small>
      <BudgetBar answers={answers} t={text} />
      <RuledLines label={`${text.change}:`} text={answers.change} lines={2} />
    </TwoColumns>
  )
}

export const timeBudgetView = defineSheetView(timeBudgetWorksheet, { Form, Paper })

const percent = (part: number, total: number): string => `${(100 * part) / Math.max(1, total)}%`

/** Draws a request as a trace: one bar for the total time, and below it a span for each step. */
function RequestBar({ problem: { node, atMs, steps }, t }: { problem: Prefill; t: TimeBudgetText }) {
  const ownNode = useOwnNode()
  const times = steps.map(({ ms }) => ms)
  const totalMs = sum(times)
  const renderSegment = ({ kind, ms, node: stepNode, packet }: Prefill['steps'][number], index: number) => (
    <i
      key={index}
      class={`budget-piece is-${kind === 'wait' && stepNode === ownNode ? 'own' : (packet?.family ?? kind)}`}
      style={{ left: percent(sum(times.slice(0, index)), totalMs), width: percent(ms, totalMs) }}
    />
  )
  return (
    <>
      <p>
        <b>{t.slowest({ node, ms: totalMs })}</b> <ReplayLink atMs={atMs} />
      </p>
      <ol class="budget-trace">
        <li class="is-whole" aria-hidden="true">
          <span class="budget-track">{steps.map(renderSegment)}</span>
        </li>
        {steps.map((step, index) => (
          <li key={index}>
            {step.packet === undefined ? (
              <NodeGlyph glyph={step.node} isOwn={step.node === ownNode} sizePx={20} />
            ) : (
              <PacketGlyph {...step.packet} sizePx={15} />
            )}
            <span>{t.stepKinds[step.kind](step)}</span>
            <span class="budget-track">{renderSegment(step, index)}</span>
            <span class="mono">{t.seconds({ ms: step.ms, isShort: step.ms < 100 })}</span>
          </li>
        ))}
      </ol>
      <small>{t.gameTime}</small>
    </>
  )
}

/**
 * Draws the student's per-step timeouts end to end, compared with the latency objective. The part that exceeds the
 * objective is hatched.
 */
function BudgetBar({ answers: { objectiveMs, steps }, t }: { answers: Answers; t: TimeBudgetText }) {
  const limits = steps.map(step => (isStepUsed(step) ? (step.limitMs ?? 0) : 0))
  const sumMs = sum(limits)
  const totalMs = Math.max(sumMs, objectiveMs ?? 0)
  return (
    <div class="budget-own">
      <div class="budget-track" aria-hidden="true">
        {limits.map(
          (limitMs, index) =>
            limitMs > 0 && (
              <i
                key={index}
                class="budget-piece is-limit"
                style={{ left: percent(sum(limits.slice(0, index)), totalMs), width: percent(limitMs, totalMs) }}
              >
                {limitMs / totalMs > 0.03 && index + 1}
              </i>
            ),
        )}
        {objectiveMs !== null && <i class="budget-beyond" style={{ left: percent(objectiveMs, totalMs) }} />}
      </div>
      <small>
        {objectiveMs !== null && t.budget({ sumMs, objectiveMs, excessMs: Math.max(0, sumMs - objectiveMs) })}
      </small>
    </div>
  )
}
