import type { Command, Spot } from '../types.ts'

/** What entries and commands are called, wherever the mission speaks of them. */

export const entries = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`

export const count = (length: number): string => `${length} ${length === 1 ? 'entry' : 'entries'}`

/** A log by its end. */
export const end = ({ index, term }: Spot): string => (index === 0 ? 'empty' : `${count(index)}, last term ${term}`)

export const command = (one: Command): string =>
  one === null ? 'an empty entry' : one.kind === 'write' ? `put ${one.key}=${one.value}` : `get ${one.key}`
