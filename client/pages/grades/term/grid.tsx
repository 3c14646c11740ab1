import type { StudentRow } from '#shared/lesson/term/table.ts'
import { texts as termText } from '#text/lesson/term'
import { texts } from '#text/term'
import { StudentName } from '../../../components/roster/student-name.tsx'
import type { TermColumn } from './columns.tsx'
import { readKey } from '../../../model/read-key.ts'

/** `key` is the key of the column to sort by, or `NAME_COLUMN_KEY` to sort by student name. */
export interface SortOrder {
  key: string
  descending: boolean
}
export const NAME_COLUMN_KEY = 'name'

const ARROW_DELTAS: { readonly [key: string]: readonly [rows: number, columns: number] } = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
}

/**
 * Moves the focus with the arrow keys to the next cell that has a link or button. The whole table is a single tab stop.
 */
function moveFocus(event: KeyboardEvent): void {
  const step = event.altKey || event.metaKey ? undefined : ARROW_DELTAS[readKey(event)]
  const currentCell = event.target instanceof Element ? event.target.closest<HTMLTableCellElement>('th, td') : null
  const rows = currentCell?.closest('table')?.rows
  if (step === undefined || !currentCell || rows === undefined) return
  event.preventDefault()
  const [down, right] = step
  const row = currentCell.closest('tr')?.rowIndex ?? 0
  for (let n = 1; ; n++) {
    const cell = rows[row + n * down]?.cells[currentCell.cellIndex + n * right]
    const next = cell?.querySelector<HTMLElement>('a, button')
    if (cell === undefined) return
    if (!next) continue
    next.focus({ preventScroll: true })
    return cell.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }
}

interface GridProps {
  columns: readonly TermColumn[]
  rows: readonly StudentRow[]
  /** Omitted when printing. */
  sorting?: { order: SortOrder; onOrder: (order: SortOrder) => void }
}

/** Table with one row per student. Clicking a heading sorts by its column, and clicking again reverses the order. */
export function TermGrid({ columns, rows, sorting }: GridProps) {
  const heading = ({ key, title, subtitle }: Pick<TermColumn, 'key' | 'title' | 'subtitle'>, classes?: string) => {
    const order = sorting?.order.key === key ? sorting.order : null
    const content = (
      <>
        <b>
          {title}
          {order !== null && <span aria-hidden="true">{order.descending ? '\u00a0↓' : '\u00a0↑'}</span>}
        </b>{' '}
        <small>{subtitle}</small>
      </>
    )
    return (
      <th
        key={key}
        scope="col"
        class={classes}
        aria-sort={order === null ? undefined : order.descending ? 'descending' : 'ascending'}
      >
        {sorting === undefined ? (
          content
        ) : (
          <button
            type="button"
            tabIndex={key === NAME_COLUMN_KEY ? 0 : -1}
            onClick={() =>
              sorting.onOrder({ key, descending: order === null ? key !== NAME_COLUMN_KEY : !order.descending })
            }
          >
            {content}
          </button>
        )}
      </th>
    )
  }
  const classes = columns.map(
    ({ kind }, index) => `term-${kind}${columns[index - 1]?.kind === kind ? '' : ' term-first'}`,
  )
  return (
    <table class="term-grid" aria-label={texts.title} onKeyDown={moveFocus}>
      <thead>
        <tr>
          {heading({ key: NAME_COLUMN_KEY, title: termText.student })}
          {columns.map((column, index) => heading(column, classes[index]))}
        </tr>
      </thead>
      <tbody>
        {rows.map(row => (
          <tr key={row.id}>
            <th scope="row">
              <StudentName student={row} among={rows} />
            </th>
            {columns.map(({ key, cell }, index) => (
              <td key={key} class={classes[index]}>
                {cell(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
