import './partition-table.css'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { describeState, formatVersion } from '#shared/lesson/sheets/partition-table/describe.ts'
import {
  EMPTY_ROW,
  EXPLANATION_CHARS_MAX,
  PREFILLED_ROWS,
  ROWS_ADDED_MAX,
  STATE_CHARS_MAX,
  VERDICTS,
} from '#shared/lesson/sheets/partition-table/schema.ts'
import type { Answers, Prefill, ReplicaState, Row } from '#shared/lesson/sheets/partition-table/schema.ts'
import { partitionTableWorksheet } from '#shared/lesson/sheets/partition-table/sheet.ts'
import { hasContent } from '#shared/lesson/sheets/prose.ts'
import type { PartitionTableText } from '#text/lesson/sheets/partition-table'
import { getTabItem, setTabItem } from '../../../storage/tab-storage.ts'
import { useShortcutKeys } from '../../hooks/use-keys.ts'
import { Icon } from '../../icon.tsx'
import { PaperCheckbox, RuledLines, TextField } from '../parts/fields.tsx'
import { defineSheetView } from '../parts/view.ts'
import type { SheetFormProps, SheetPaperProps } from '../parts/view.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { PartitionGlyph } from '../../stage/partition-glyph.tsx'
import { ExampleBadge, ReplayLink, useOwnNode } from '../parts/origin.tsx'
import { readKey } from '../../../model/read-key.ts'
import { LinkButton } from '../../controls.tsx'

/** One state of the partition table: its time, the replicas on each side of the partition, and what had happened. */
function PartitionStatePicture({ id, state, t }: { id?: string; state: ReplicaState; t: PartitionTableText }) {
  const node = useOwnNode()
  const ownNode = state.isExample ? null : node
  const isNewest = (value: string | null): boolean => value !== null && value === state.newest
  const renderSide = (replicas: ReplicaState['far']) =>
    replicas.map(replica => (
      <span
        key={replica.node}
        class="pt-copy"
        role="img"
        aria-label={[t.replica(replica), formatVersion(state, replica), isNewest(replica.value) && t.newest]
          .filter(Boolean)
          .join(', ')}
      >
        <NodeGlyph glyph={replica.node} isOwn={replica.node === ownNode} sizePx={58} />
        <span class={isNewest(replica.value) ? 'mono is-newest' : 'mono'}>{replica.value ?? '–'}</span>
        <span class="pt-version">{formatVersion(state, replica)}</span>
      </span>
    ))
  return (
    <div class="pt-state" id={id}>
      <div class="pt-picture">
        <p class="pt-when">
          <small class="mono">{formatClock(state.atMs, 'm:ss')}</small>
          <small>
            {t.valuesOf} <b class="mono">{state.key}</b>
          </small>
          <small>{`R ${state.readQuorum}, W ${state.writeQuorum}`}</small>
          {state.isExample ? node !== null && <ExampleBadge /> : <ReplayLink atMs={state.atMs} />}
        </p>
        <div class="pt-copies">
          {renderSide(state.far)}
          {state.kind === 'healed' ? <span class="pt-seam" /> : <PartitionGlyph heightPx={60} label={t.partition} />}
          {renderSide(state.near)}
        </div>
      </div>
      <p class="pt-told">
        {describeState(state, ownNode)
          .split('*')
          .map((part, index) => (index % 2 === 0 ? part : <b key={index}>{part}</b>))}
      </p>
    </div>
  )
}

/** Explains how to read the pictures, and why some rows of a student's worksheet are examples. */
function PartitionLegend({ problem: { states }, t }: { problem: Prefill; t: PartitionTableText }) {
  const ownRowCount = states.filter(({ isExample }) => !isExample).length
  return (
    <small class="pt-legend">
      {t.legend} {ownRowCount > 0 && ownRowCount < states.length && t.tooFew({ count: ownRowCount })}
    </small>
  )
}

const isDone = ({ verdict, explanation }: Row): boolean => verdict !== null && hasContent(explanation)

/** Returns a CSS selector for a row, or for a part of it. */
const rowSelector = (index: number, part: string): string => `[data-row="${index}"]${part}`
const FIELD_SELECTOR = ' .pt-answer textarea'

/** Returns the index of the row that the student was typing in before the page reloaded, or null. */
function findInterruptedRow(rows: readonly Row[]): number | null {
  const index = Number(getTabItem('typing-row') ?? -1)
  return hasContent(rows[index]?.explanation ?? '') ? index : null
}

interface AnswerProps {
  row: Row
  /** The id of the row's picture, which names the buttons. They are in a toolbar for the reason in `KeyedOptions`. */
  stateId: string | undefined
  isActive: boolean
  t: PartitionTableText
  onChoose: (mark: Row['verdict']) => void
  onExplain: (how: string) => void
  onOpen: () => void
}

/** The right half of a row. A finished, inactive row is shown as plain text. */
function Answer({ row, stateId, isActive, t, onChoose, onExplain, onOpen }: AnswerProps) {
  if (!isActive && row.verdict !== null && isDone(row))
    return (
      <div class="pt-answer is-done">
        <p>
          <b>
            <Icon name={row.verdict === 'safe' ? 'check' : 'again'} /> {t.verdicts[row.verdict]}.
          </b>
          <bdi>{row.explanation}</bdi>
        </p>
        <LinkButton onClick={onOpen}>{t.change}</LinkButton>
      </div>
    )
  return (
    <div class="pt-answer">
      <div class="pt-marks" role="toolbar" aria-labelledby={stateId}>
        {VERDICTS.map((verdict, index) => (
          <button
            key={verdict}
            type="button"
            class={isActive ? 'key key-hot' : 'key'}
            aria-pressed={row.verdict === verdict}
            aria-keyshortcuts={isActive ? String(index + 1) : undefined}
            onClick={() => onChoose(verdict)}
          >
            <span class="key-cap" aria-hidden="true">
              {row.verdict === verdict ? <Icon name="check" /> : isActive && index + 1}
            </span>
            {t.verdicts[verdict]}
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
        onInput={onExplain}
      />
    </div>
  )
}

/**
 * One row is active. The keys 1 and 2 answer it and focus its text field, and Enter moves to the next unfinished row.
 */
function Form({ problem, answers: { rows }, text, onChange }: SheetFormProps<Prefill, Answers, PartitionTableText>) {
  const [interruptedRow] = useState(() => findInterruptedRow(rows))
  const [activeRow, setActiveRow] = useState(interruptedRow ?? rows.findIndex(row => !isDone(row)))
  /** The element to focus after the next render. */
  const [focus, setFocus] = useState(
    interruptedRow === null ? null : { selector: rowSelector(interruptedRow, FIELD_SELECTOR) },
  )
  const table = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (focus !== null) table.current?.querySelector<HTMLElement>(focus.selector)?.focus()
  }, [focus])
  const updateRow = (index: number, part: Partial<Row>): void =>
    onChange({ rows: rows.map((row, n) => (n === index ? { ...row, ...part } : row)) })
  const focusRow = (index: number, part: string): void => {
    setTabItem('typing-row', null)
    setActiveRow(index)
    setFocus({ selector: index < 0 ? '.pt-row:last-of-type' : rowSelector(index, part) })
  }
  const chooseInRow = (index: number, verdict: Row['verdict']): void => {
    updateRow(index, { verdict })
    focusRow(index, FIELD_SELECTOR)
  }
  useShortcutKeys(event => {
    const mark = VERDICTS[Number(readKey(event)) - 1]
    if (mark === undefined || rows[activeRow] === undefined) return
    event.preventDefault()
    chooseInRow(activeRow, mark)
  })
  const handleEnter = (event: KeyboardEvent, index: number): void => {
    const isPlain = !(event.ctrlKey || event.metaKey || event.shiftKey)
    if (readKey(event) !== 'Enter' || !isPlain || !(event.target instanceof HTMLTextAreaElement)) return
    event.preventDefault()
    const unfinished = rows.flatMap((row, n) => (isDone(row) ? [] : [n]))
    focusRow(rows[index]?.verdict === null ? index : (unfinished.find(n => n > index) ?? unfinished[0] ?? -1), '')
  }
  return (
    <div class="pt-table" ref={table}>
      <PartitionLegend problem={problem} t={text} />
      {rows.map((row, index) => {
        const state = problem.states[index]
        return (
          <section
            key={index}
            class={index === activeRow ? 'pt-row is-hot' : isDone(row) ? 'pt-row' : 'pt-row is-open'}
            role="group"
            aria-label={text.row({ number: index + 1 })}
            data-row={index}
            tabIndex={-1}
            onFocusIn={() => isDone(row) || setActiveRow(index)}
            onKeyDown={event => handleEnter(event, index)}
          >
            <b class="pt-number">{index + 1}</b>
            {state === undefined ? (
              <div class="pt-state is-added">
                <TextField
                  label={text.state}
                  hint={text.stateHint}
                  value={row.state}
                  charsMax={STATE_CHARS_MAX}
                  onInput={text => updateRow(index, { state: text })}
                />
                <LinkButton
                  onClick={() => {
                    onChange({ rows: rows.filter((_, n) => n !== index) })
                    focusRow(-1, '')
                  }}
                >
                  {text.remove}
                </LinkButton>
              </div>
            ) : (
              <PartitionStatePicture id={`pt-state-${index}`} state={state} t={text} />
            )}
            <Answer
              stateId={state && `pt-state-${index}`}
              row={row}
              isActive={index === activeRow}
              t={text}
              onChoose={mark => chooseInRow(index, mark)}
              onExplain={explanation => {
                setTabItem('typing-row', String(index))
                updateRow(index, { explanation })
              }}
              onOpen={() => focusRow(index, FIELD_SELECTOR)}
            />
          </section>
        )
      })}
      {rows.length < PREFILLED_ROWS + ROWS_ADDED_MAX && rows.every(({ verdict }) => verdict !== null) && (
        <LinkButton
          onClick={() => {
            onChange({ rows: [...rows, EMPTY_ROW] })
            focusRow(rows.length, ' input')
          }}
        >
          {text.add}
        </LinkButton>
      )}
    </div>
  )
}

function Paper({
  problem,
  answers,
  text,
  isGrading,
}: SheetPaperProps<Prefill, Answers, PartitionTableText> & { isGrading: boolean }) {
  return (
    <div>
      <PartitionLegend problem={problem} t={text} />
      {answers.rows.map((row, index) => {
        const state = problem.states[index]
        return (
          <div key={index} class="pt-line">
            <b class="pt-number">{index + 1}</b>
            {state === undefined ? (
              <RuledLines text={row.state} lines={3} />
            ) : (
              <PartitionStatePicture state={state} t={text} />
            )}
            <div>
              <div class="pt-ticks">
                {VERDICTS.map(verdict => (
                  <PaperCheckbox key={verdict} isTicked={row.verdict === verdict}>
                    {text.verdicts[verdict]}
                  </PaperCheckbox>
                ))}
              </div>
              <RuledLines label={text.how} text={row.explanation} lines={4} />
              {isGrading && state !== undefined && (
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

export const partitionTableView = defineSheetView(partitionTableWorksheet, { Form, Paper })
