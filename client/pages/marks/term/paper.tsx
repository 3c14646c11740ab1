import { render } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import type { StudentRow } from '#shared/lesson/term/table.ts'
import type { Column } from './columns.tsx'
import { Grid } from './grid.tsx'

/** Relative column widths on an A4 page. `PAGE_WIDTH` excludes the name column. */
const WIDTH: { readonly [K in Column['kind']]: number } = { summary: 3, work: 4, round: 3 }
const PAGE_WIDTH = 27

function pagesOf(columns: readonly Column[]): Column[][] {
  const pages: Column[][] = []
  let room = 0
  for (const column of columns) {
    if (room < WIDTH[column.kind]) {
      pages.push([])
      room = PAGE_WIDTH
    }
    pages.at(-1)?.push(column)
    room -= WIDTH[column.kind]
  }
  return pages
}

interface PaperProps {
  title: string
  note: string
  columns: readonly Column[]
  rows: readonly StudentRow[]
}

/**
 * Lays out the table for A4, with as many columns as fit on each page and the names repeated. Renders synchronously on
 * `beforeprint`, because the browser does not wait.
 */
export function Paper({ title, note, columns, rows }: PaperProps) {
  const paper = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const draw = (): void => {
      const pages = pagesOf(columns).map(some => (
        <section key={some[0]?.key}>
          <h2>{title}</h2>
          <p>{note}</p>
          <Grid columns={some} rows={rows} />
        </section>
      ))
      if (paper.current !== null) render(pages, paper.current)
    }
    addEventListener('beforeprint', draw)
    return () => removeEventListener('beforeprint', draw)
  })
  return <div class="term-paper" data-theme="light" ref={paper} />
}
