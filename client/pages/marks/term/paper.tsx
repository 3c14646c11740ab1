import { render } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import type { StudentRow } from '#shared/lesson/term/table.ts'
import type { Column } from './columns.tsx'
import { Grid } from './grid.tsx'

/** How much of the width of A4 a column takes; the names have the rest. */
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
 * The table on A4: as many columns as fit a page, and the names on each. It is drawn when the browser is about to
 * print, and at once, since the browser does not wait.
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
