// Reading a list of people, for the class list and for the gradebook: the state of the list, and the form in which the
// instructor checks and corrects its columns.

import { useMemo, useState } from 'preact/hooks'
import { LIST_BYTES_MAX, parseListFile, parseListText } from '#shared/lesson/term/gradebook/parse-list.ts'
import type { ListError, ListRows, ParsedList } from '#shared/lesson/term/gradebook/parse-list.ts'
import { columnIndices, guessColumns, readRoster } from '#shared/lesson/term/gradebook/roster.ts'
import type { ColumnsError, ListColumns, Roster } from '#shared/lesson/term/gradebook/roster.ts'
import { Checkbox, FilePicker, Notice, SelectField } from '../index.ts'
import { texts as all } from '#text/students'
import './lists.css'

const texts = all.columns

/** A list that the instructor pasted or chose. It stays in the page's memory. */
export interface ListImport {
  table: { rows: ListRows; columns: ListColumns } | null
  /** Null without a table, and while `columnsError` is set. */
  roster: Roster | null
  columnsError: ColumnsError | null
  /** Why the latest text or file was not read. An earlier table then stays. */
  refusal: ListError | 'unreadable' | null
  /** Reads pasted text. Blank text clears the list. */
  readText(text: string): void
  /** Never rejects. */
  readFile(file: File): Promise<void>
  setColumns(columns: ListColumns): void
  dismissRefusal(): void
}

/** Holds a list of people and the columns from which it is read. */
export function useListImport(): ListImport {
  const [table, setTable] = useState<ListImport['table']>(null)
  const [refusal, setRefusal] = useState<ListImport['refusal']>(null)
  const result = useMemo(() => table && readRoster(table.rows, table.columns), [table])
  const accept = (parsed: ParsedList): void => {
    setRefusal(parsed.ok ? null : parsed.reason)
    if (parsed.ok) setTable({ rows: parsed.rows, columns: guessColumns(parsed.rows) })
  }
  return {
    table,
    roster: result?.ok === true ? result.roster : null,
    columnsError: result?.ok === false ? result.reason : null,
    refusal,
    readText(text) {
      setTable(null)
      if (text.trim() === '') setRefusal(null)
      else accept(parseListText(text))
    },
    async readFile(file) {
      const bytes = await file
        .slice(0, LIST_BYTES_MAX + 1)
        .arrayBuffer()
        .catch(() => null)
      if (bytes === null) setRefusal('unreadable')
      else accept(parseListFile(new Uint8Array(bytes)))
    },
    setColumns: columns => setTable(table && { ...table, columns }),
    dismissRefusal: () => setRefusal(null),
  }
}

/** A button that reads a file into `list`. */
export function ListFilePicker({ list, label, isPrimary }: { list: ListImport; label: string; isPrimary?: boolean }) {
  return (
    <FilePicker
      label={label}
      kind={`button button-${isPrimary === true ? 'primary' : 'plain'}`}
      icon="open"
      accept=".csv,.txt,.tsv"
      onFile={file => void list.readFile(file)}
    />
  )
}

function describeError(error: ColumnsError): string {
  if (error.code === 'no-names') return texts.noNames
  return error.code === 'key-missing' ? texts.keyMissing({ name: error.name }) : texts.keyShared({ name: error.name })
}

function Preview({ roster: { people, skipped }, hasKey }: { roster: Roster; hasKey: boolean }) {
  return (
    <>
      <p role="status">
        <b>{texts.people({ count: people.length })}</b>{' '}
        {skipped.nameless > 0 && texts.nameless({ count: skipped.nameless })}{' '}
        {skipped.repeated > 0 && texts.repeated({ count: skipped.repeated })} {!hasKey && texts.noKey}
      </p>
      <ul class="list-preview" aria-label={texts.preview} tabIndex={0}>
        {people.map(({ key, name }) => (
          <li key={key}>
            <bdi>{name}</bdi> {key !== name && <small>{key}</small>}
          </li>
        ))}
      </ul>
    </>
  )
}

/** Shows which columns of a list were taken and which people they give, and lets the instructor choose others. */
export function ColumnPicker({ list }: { list: ListImport }) {
  const { table, roster, columnsError } = list
  const refusal = list.refusal !== null && <Notice kind="error">{all.list.refused[list.refusal]}</Notice>
  if (table === null) return refusal || null
  const { rows, columns } = table
  const labelOf = (column: number): string =>
    rows[columns.headingRows - 1]?.[column] ||
    texts.column({ number: column + 1, example: rows[columns.headingRows]?.[column] ?? '' })
  const renderSelect = (part: Exclude<keyof ListColumns, 'headingRows'>) => (
    <SelectField
      class="compact-field"
      label={texts[part]}
      value={columns[part]}
      options={[null, ...columnIndices(rows)]}
      nameOf={column => (column === null ? texts.none : labelOf(column))}
      onChange={column => list.setColumns({ ...columns, [part]: column })}
    />
  )
  return (
    <div class="column-picker">
      {refusal}
      <div class="column-picker-fields">
        {renderSelect('name')}
        {renderSelect('family')}
        {columns.secondFamily !== null && renderSelect('secondFamily')}
        {renderSelect('key')}
      </div>
      <Checkbox
        class="list-check"
        label={texts.hasHeadings}
        checked={columns.headingRows > 0}
        onChange={checked =>
          list.setColumns(guessColumns(rows, checked ? Math.max(1, guessColumns(rows).headingRows) : 0))
        }
      />
      {columnsError !== null && <Notice kind="error">{describeError(columnsError)}</Notice>}
      {roster !== null && <Preview roster={roster} hasKey={columns.key !== null} />}
    </div>
  )
}
