import type { ClassRecord } from '../../shared/classroom/class-record.ts'
import { readWork } from '../../shared/lesson/sheets/sheet-work.ts'
import type { Json } from '../../shared/sim/model/types.ts'
import type { Handed, Item, ItemKind } from '../../shared/wire/work.ts'
import { checkRound } from './homework.ts'

/** What is about to be handed in. Its size and depth are within the bounds; what it says nobody has looked at yet. */
export interface Offer {
  readonly code: string
  readonly record: ClassRecord
  /** The student's id; null for a name that is put on the list once this has passed. */
  readonly student: string | null
  readonly item: Item
  readonly content: Json
  readonly by: Handed['by']
  /** In ms since 1970. */
  readonly nowMs: number
}

/** `found` stands in every list beside the piece: a few hundred bytes. `reason`: a sentence for who handed it in. */
export type Checked = { ok: true; found: Json } | { ok: false; reason: string }

/** Runs before anything is stored, for one piece of a student at a time. One that takes long must let others run. */
export type Check = (offer: Offer) => Checked | Promise<Checked>

/** A sheet is the one that its item names. What is counted on it, whoever reads it counts again. */
function checkSheet({ item, content }: Offer): Checked {
  const read = readWork(content)
  if (!read.ok) return { ok: false, reason: read.error }
  return read.work.sheet === item.name
    ? { ok: true, found: null }
    : { ok: false, reason: 'This is another worksheet than the one that was set.' }
}

/** What a hand-in has to pass, by the kind of its item. A kind without a check is taken as it comes. */
export const checks: { readonly [K in ItemKind]?: Check } = { round: checkRound, sheet: checkSheet }
