import type { Command, Spot } from '../types.ts'

/** What entries and commands are called in Spanish. */

export const entries = (first: number, last: number): string =>
  first === last ? `la entrada ${first}` : `las entradas ${first} a ${last}`

export const count = (length: number): string => `${length} ${length === 1 ? 'entrada' : 'entradas'}`

/** A log by its end. */
export const end = ({ index, term }: Spot): string =>
  index === 0 ? 'vacío' : `${count(index)}, último mandato ${term}`

export const command = (one: Command): string =>
  one === null ? 'una entrada vacía' : one.kind === 'write' ? `pon ${one.key}=${one.value}` : `lee ${one.key}`
