import { render } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import type { StudentRow } from '#shared/lesson/term/table.ts'
import type { TermColumn } from './columns.tsx'
import { TermGrid } from './grid.tsx'

/** Relative column widths on an A4 page. `PAGE_WIDTH` excludes the name column. */
const COLUMN_WIDTH: { readonly [K in TermColumn['kind']]: number } = { summary: 3, work: 4, round: 3 }
const PAGE_WIDTH = 27

function paginateColumns(columns: readonly TermColumn[]): TermColumn[][] {
  const pages: TermColumn[][] = []
  let remainingWidth = 0
  for (const column of columns) {
    if (remainingWidth < COLUMN_WIDTH[column.kind]) {
      pages.push([])
      remainingWidth = PAGE_WIDTH
    }
    pages.at(-1)?.push(column)
    remainingWidth -= COLUMN_WIDTH[column.kind]
  }
  return pages
}

interface PrintViewProps {
  title: string
  note: string
  columns: readonly TermColumn[]
  rows: readonly StudentRow[]
}

/**
 * Lays out the table for A4, with as many columns as fit on each page and the names repeated. Renders synchronously on
 * `beforeprint`, because the browser does not wait.
 */
export function PrintView({ title, note, columns, rows }: PrintViewProps) {
  const containerRef = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const draw = (): void => {
      const pages = paginateColumns(columns).map(pageColumns => (
        <section key={pageColumns[0]?.key}>
          <h2>{title}</h2>
          <p>{note}</p>
          <TermGrid columns={pageColumns} rows={rows} />
        </section>
      ))
      if (containerRef.current !== null) render(pages, containerRef.current)
    }
    addEventListener('beforeprint', draw)
    return () => removeEventListener('beforeprint', draw)
  })
  return <div class="term-paper" data-theme="light" ref={containerRef} />
}
