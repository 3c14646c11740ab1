import { attempt } from './attempt.ts'

/** The row of a form in which somebody is in the middle of a sentence. It belongs to this tab, and outlives a reload. */

const key = (): string => `netsplit-typing-${location.pathname}${location.search}`

/** Null where nobody was typing, or the browser keeps nothing. */
export function keptTypingRow(): number | null {
  const kept = attempt(() => sessionStorage.getItem(key()), null)
  return kept === null ? null : Number(kept)
}

/** Null forgets it. */
export function keepTypingRow(row: number | null): void {
  attempt(() => (row === null ? sessionStorage.removeItem(key()) : sessionStorage.setItem(key(), `${row}`)), undefined)
}
