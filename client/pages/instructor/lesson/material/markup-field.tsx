import type { ComponentProps } from 'preact'
import { scanMarkup } from '#shared/lesson/markup/syntax.ts'
import './material.css'

const ROWS_MAX = 10

/** A text area that grows with its lines, and keeps their columns once it holds a code block. */
export function MarkupField({ value, rows, ...props }: ComponentProps<'textarea'> & { value: string; rows: number }) {
  const hasCode = scanMarkup(value).some(({ kind }) => kind === 'code')
  return (
    <textarea
      {...props}
      class={hasCode ? 'field material-code' : 'field'}
      value={value}
      rows={Math.min(ROWS_MAX, Math.max(rows, value.split('\n').length))}
    />
  )
}
