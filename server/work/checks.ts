import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { readWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { readOccasion } from '#shared/wire/work.ts'
import type { Item, ItemKind } from '#shared/wire/work.ts'
import { checkRound } from './homework.ts'

/** What is about to be handed in. Its size and depth are within the bounds; what it says nobody has looked at yet. */
interface Offer {
  readonly record: ClassRecord
  readonly item: Item
  readonly content: Json
  /** Takes the steps of long work, so that others run meanwhile. */
  readonly replay: <R>(steps: Iterator<unknown, R>) => Promise<R>
}

/** `found` stands in every list beside the piece: a few hundred bytes. `reason`: a sentence for who handed it in. */
type Checked = { ok: true; found: Json } | { ok: false; reason: string }

/** Runs before anything is stored. */
export type Check = (offer: Offer) => Checked | Promise<Checked>

/** Whether the class has had the occasion of a sheet. Each item that is handed in is a column of the term's table. */
function wasSet({ round, exercises = [] }: ClassRecord, { name, occasion }: Item): boolean {
  const when = readOccasion(occasion)
  if (when === null) return false
  return 'round' in when
    ? when.round <= round
    : exercises.some(({ id, sheets }) => id === when.homework && sheets.includes(name))
}

/** A sheet is the one that its item names. What is counted on it, whoever reads it counts again. */
function checkSheet({ record, item, content }: Offer): Checked {
  const read = readWork(content)
  if (!read.ok) return { ok: false, reason: read.error }
  return read.work.sheet === item.name && wasSet(record, item)
    ? { ok: true, found: null }
    : { ok: false, reason: 'This is another worksheet than the one that was set.' }
}

/** What a hand-in has to pass, by the kind of its item. */
export const checks: { readonly [K in ItemKind]: Check } = { round: checkRound, sheet: checkSheet }
