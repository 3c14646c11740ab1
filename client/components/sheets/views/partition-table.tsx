import './partition-table.css'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { PartitionText } from '#shared/lesson/sheets/partition-table/en.ts'
import {
  EMPTY_ROW,
  EXPLANATION_CHARS_MAX,
  VERDICTS,
  ROWS_ADDED_MAX,
  PREFILLED_ROWS,
  STATE_CHARS_MAX,
} from '#shared/lesson/sheets/partition-table/shape.ts'
import type { Answers, Prefill, Row } from '#shared/lesson/sheets/partition-table/shape.ts'
import { partitionTable } from '#shared/lesson/sheets/partition-table/sheet.ts'
import { hasContent } from '#shared/lesson/sheets/prose.ts'
import { setTabItem, getTabItem } from '../../../link/storage/tab.ts'
import { useKeys } from '../../hooks/use-keys.ts'
import { Icon } from '../../icon.tsx'
import { Lines, TextField, Tick } from '../parts/fields.tsx'
import { viewOf } from '../parts/view.ts'
import type { FormProps, PaperProps } from '../parts/view.ts'
import { GivenState, Legend } from './partition-state.tsx'

const isDone = ({ verdict: mark, explanation: how }: Row): boolean => mark !== null && hasContent(how)

/** Returns a CSS selector for a row, or for a part of it. */
const inRow = (at: number, part: string): string => `[data-row="${at}"]${part}`
const FIELD = ' .pt-answer textarea'

/** Returns the row in which a reload interrupted typing, or null. */
function brokenOffIn(rows: readonly Row[]): number | null {
  const at = Number(getTabItem('typing-row') ?? -1)
  return hasContent(rows[at]?.explanation ?? '') ? at : null
}

interface AnswerProps {
  row: Row
  isHot: boolean
  t: PartitionText
  onMark: (mark: Row['verdict']) => void
  onHow: (how: string) => void
  onOpen: () => void
}

/** The right half of a row. A finished, inactive row is shown as plain text. */
function Answer({ row, isHot, t, onMark, onHow, onOpen }: AnswerProps) {
  if (!isHot && row.verdict !== null && isDone(row))
    return (
      <div class="pt-answer is-done">
        <p>
          <b>
            <Icon name={row.verdict === 'safe' ? 'check' : 'again'} /> {t.verdicts[row.verdict]}.
          </b>
          <bdi>{row.explanation}</bdi>
        </p>
        <button type="button" class="link" onClick={onOpen}>
          {t.change}
        </button>
      </div>
    )
  return (
    <div class="pt-answer">
      <div class="pt-marks">
        {VERDICTS.map((mark, at) => (
          <button
            key={mark}
            type="button"
            class={isHot ? 'key key-hot' : 'key'}
            aria-pressed={row.verdict === mark}
            aria-keyshortcuts={isHot ? String(at + 1) : undefined}
            onClick={() => onMark(mark)}
          >
            <span class="key-cap" aria-hidden="true">
              {row.verdict === mark ? <Icon name="check" /> : isHot && at + 1}
            </span>
            {t.verdicts[mark]}
          </button>
        ))}
      </div>
      <TextField
        label={t.how}
        isLabelHidden
        hint={t.howHint}
        value={row.explanation}
        charsMax={EXPLANATION_CHARS_MAX}
        rows={3}
        onInput={onHow}
      />
    </div>
  )
}

/**
 * One row is active. The keys 1 and 2 answer it and focus its text field, and Enter moves to the next unfinished row.
 */
function Form({ given, answers: { rows }, text, onChange }: FormProps<Prefill, Answers, PartitionText>) {
  const [brokenOff] = useState(() => brokenOffIn(rows))
  const [hot, setHot] = useState(brokenOff ?? rows.findIndex(row => !isDone(row)))
  /** The element to focus after the next render. */
  const [focus, setFocus] = useState(brokenOff === null ? null : { on: inRow(brokenOff, FIELD) })
  const table = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (focus !== null) table.current?.querySelector<HTMLElement>(focus.on)?.focus()
  }, [focus])
  const set = (at: number, part: Partial<Row>): void =>
    onChange({ rows: rows.map((row, n) => (n === at ? { ...row, ...part } : row)) })
  const go = (at: number, part: string): void => {
    setTabItem('typing-row', null)
    setHot(at)
    setFocus({ on: at < 0 ? '.pt-row:last-of-type' : inRow(at, part) })
  }
  const markRow = (at: number, mark: Row['verdict']): void => {
    set(at, { verdict: mark })
    go(at, FIELD)
  }
  useKeys(event => {
    const mark = VERDICTS[Number(event.key) - 1]
    if (mark === undefined || rows[hot] === undefined) return
    event.preventDefault()
    markRow(hot, mark)
  })
  const goOn = (event: KeyboardEvent, at: number): void => {
    const isPlain = !(event.ctrlKey || event.metaKey || event.shiftKey || event.isComposing)
    if (event.key !== 'Enter' || !isPlain || !(event.target instanceof HTMLTextAreaElement)) return
    event.preventDefault()
    const open = rows.flatMap((row, n) => (isDone(row) ? [] : [n]))
    go(rows[at]?.verdict === null ? at : (open.find(n => n > at) ?? open[0] ?? -1), '')
  }
  return (
    <div class="pt-table" ref={table}>
      <Legend given={given} t={text} />
      {rows.map((row, at) => {
        const state = given.states[at]
        return (
          <section
            key={at}
            class={at === hot ? 'pt-row is-hot' : isDone(row) ? 'pt-row' : 'pt-row is-open'}
            role="group"
            aria-label={text.row(at + 1)}
            data-row={at}
            tabIndex={-1}
            onFocusIn={() => isDone(row) || setHot(at)}
            onKeyDown={event => goOn(event, at)}
          >
            <b class="pt-number">{at + 1}</b>
            {state === undefined ? (
              <div class="pt-state is-added">
                <TextField
                  label={text.state}
                  hint={text.stateHint}
                  value={row.state}
                  charsMax={STATE_CHARS_MAX}
                  onInput={text => set(at, { state: text })}
                />
                <button
                  type="button"
                  class="link"
                  onClick={() => {
                    onChange({ rows: rows.filter((_, n) => n !== at) })
                    go(-1, '')
                  }}
                >
                  {text.remove}
                </button>
              </div>
            ) : (
              <GivenState state={state} t={text} />
            )}
            <Answer
              row={row}
              isHot={at === hot}
              t={text}
              onMark={mark => markRow(at, mark)}
              onHow={how => {
                setTabItem('typing-row', String(at))
                set(at, { explanation: how })
              }}
              onOpen={() => go(at, FIELD)}
            />
          </section>
        )
      })}
      {rows.length < PREFILLED_ROWS + ROWS_ADDED_MAX && rows.every(({ verdict: mark }) => mark !== null) && (
        <button
          type="button"
          class="link"
          onClick={() => {
            onChange({ rows: [...rows, EMPTY_ROW] })
            go(rows.length, ' input')
          }}
        >
          {text.add}
        </button>
      )}
    </div>
  )
}

function Paper({
  given,
  answers,
  text,
  isMarking,
}: PaperProps<Prefill, Answers, PartitionText> & { isMarking: boolean }) {
  return (
    <div>
      <Legend given={given} t={text} />
      {answers.rows.map((row, at) => {
        const state = given.states[at]
        return (
          <div key={at} class="pt-line">
            <b class="pt-number">{at + 1}</b>
            {state === undefined ? <Lines text={row.state} lines={3} /> : <GivenState state={state} t={text} />}
            <div>
              <div class="pt-ticks">
                {VERDICTS.map(mark => (
                  <Tick key={mark} isTicked={row.verdict === mark}>
                    {text.verdicts[mark]}
                  </Tick>
                ))}
              </div>
              <Lines label={text.how} text={row.explanation} lines={4} />
              {isMarking && state !== undefined && (
                <small class="pt-model">
                  <b>{text.modelTitle}</b> {text.modelAnswers[state.kind]}
                </small>
              )}
            </div>
          </div>
        )
      })}
    </div>
  )
}

export const partitionTableView = viewOf(partitionTable, { Form, Paper })
