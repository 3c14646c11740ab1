import { payments } from '../state.ts'
import type { Self, Tries } from '../types.ts'

/** What a till can know of a double charge: the bank has said “booked” of more than one key of a purchase. */

type Sent = Pick<Tries, 'keys' | 'booked'>

/** The keys of a purchase of which the till has heard “booked”, each once, in the order of hearing. */
export function bookedKeys({ inbox }: Self, { keys, booked }: Sent): string[] {
  const heard = inbox.flatMap(({ body: { kind, key } }) => (kind === 'booked' && keys.includes(key) ? key : []))
  return [...new Set(booked === null ? heard : [booked, ...heard])]
}

/** Whether the bank has booked a key after another one of the same purchase. Its customer may have left by then. */
export const isBookedOnTop = (self: Self, key: string): boolean =>
  [...payments(self).map(({ tries }) => tries), ...self.memory.told].some(
    sent => bookedKeys(self, sent).indexOf(key) > 0,
  )
