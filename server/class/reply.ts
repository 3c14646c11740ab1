import { HOST } from '#shared/classroom/class-record.ts'
import type { Refused } from '#shared/wire/refused.ts'
import { NotStored } from '../round/class-log.ts'
import { inputs } from '../infra/metrics.ts'
import type { Page } from '../round/page.ts'

/** Who asked for something, as the log has it, and how they are answered. */

/** The author of a student's inputs in the log: the same in whichever seat. */
export function authorOf(student: string): string {
  return `student:${student}`
}

/** The author of commands from one of an instructor's pages. */
export function hostAuthor(device: string): string {
  return device === '' ? HOST : `${HOST}:${device}`
}

/** Does what was asked and answers: done, or why not. */
export async function answer(page: Page, seq: number, work: () => Promise<string | Refused | null>): Promise<void> {
  let reason: string | Refused | null
  try {
    reason = await work()
  } catch (error) {
    if (!(error instanceof NotStored)) {
      inputs.inc({ outcome: 'failed' })
      page.send('nack', {
        seq,
        reason: 'Netsplit made a mistake, and cannot say whether this was done. Look before you try again.',
      })
      throw error
    }
    reason = error.message
  }
  inputs.inc({ outcome: reason === null ? 'acknowledged' : 'refused' })
  if (reason === null) page.send('ack', { seq })
  else page.send('nack', { seq, reason })
}
