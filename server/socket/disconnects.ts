import { TokenBucket } from '../infra/rate-limits.ts'
import { journal } from '../infra/journal.ts'
import type { About } from '../infra/journal.ts'
import { linesCut } from '../infra/metrics.ts'

/** Why the server ends a line by itself: the word under which it is counted, and the sentence in the journal. */
const REASONS = {
  silent: 'it left our questions unanswered',
  chatter: 'it sent signs of life that nobody asked for',
  malformed: 'it sent something that is no message',
  flood: 'it sent too many messages',
  unread: 'it did not read what it was sent',
  'no-greeting': 'it never said that it was there',
} as const
export type CutFor = keyof typeof REASONS

/**
 * In the journal these are so many at once and so many a second after that: whoever breaks lines by the thousand shall
 * not fill the disk.
 */
const TOLD_AT_ONCE = 20
const TOLD_PER_SECOND = 0.2
const told = new TokenBucket(TOLD_AT_ONCE, TOLD_PER_SECOND, performance.now())

/** Counts a line that the server ends, and notes it. */
export function noteCut(why: CutFor, about: About = {}): void {
  linesCut.inc({ why })
  if (told.take(performance.now())) journal.info(about, `A line was ended: ${REASONS[why]}.`)
}
