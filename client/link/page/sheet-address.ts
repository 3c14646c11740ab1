import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import type { Occasion } from '#shared/wire/work.ts'
import { pathTo } from './paths.ts'

/** What the address of `/sheet` says. */
export interface SheetAddress {
  /** Without it, nothing can be handed in. */
  code?: string | undefined
  /** Without it, the list of all. */
  sheet?: SheetId | undefined
  /** Without it, the one that the student has begun, or else now. */
  occasion?: Occasion | undefined
  /** The round is the one that this tab has handed over (`handOver`). */
  isHanded?: boolean
  /** Which of its questions the class is to answer, from 1. */
  question?: number | undefined
  /** When the time for it is over, by the server's clock, in ms since 1970. It is shown; nothing closes then. */
  untilMs?: number | undefined
}

export function sheetPath({ code, sheet, occasion, isHanded = false, question, untilMs }: SheetAddress): string {
  const asked = Object.entries({
    class: code,
    sheet,
    ...occasion,
    question,
    until: untilMs,
    handed: isHanded ? '' : undefined,
  })
  const search = new URLSearchParams(
    asked.flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  )
  return pathTo(`/sheet?${search.toString()}`.replace(/\?$/, ''))
}
