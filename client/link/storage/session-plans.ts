import type { SessionPlan } from '#shared/classroom/session/plan.ts'
import { readSession, SESSION_TEXT_MAX } from '#shared/lesson/sessions/read-plan.ts'
import type { ReadSession } from '#shared/lesson/sessions/read-plan.ts'
import { attempt } from './attempt.ts'
import { fragmentOf, textInFragment } from './packed-fragment.ts'

/** An instructor's own session plans: in this browser, one a line, and in an address: `/host#session=...`. */

const storageKey = 'netsplit-session-plans'
const START = '#session='

const keptLines = (): string[] => attempt(() => localStorage.getItem(storageKey), null)?.split('\n') ?? []

function planIn(line: string): SessionPlan | null {
  const read = readSession(line)
  return read.ok ? read.plan : null
}

/** The saved plans that this version can read, the newest first. */
export const keptPlans = (): SessionPlan[] => keptLines().flatMap(line => planIn(line) ?? [])

/** Lines that this version cannot read stay as they are: another one may. */
function rewrite(title: string | undefined, ...added: SessionPlan[]): boolean {
  const others = keptLines().filter(line => line !== '' && (planIn(line) ?? { title: null }).title !== title)
  return attempt(() => {
    localStorage.setItem(storageKey, [...added.map(plan => JSON.stringify(plan)), ...others].join('\n'))
    return true
  }, false)
}

/** Saves a plan in place of one with the same title. False when the browser keeps nothing. */
export const keepPlan = (plan: SessionPlan): boolean => rewrite(plan.title, plan)

export const dropPlan = ({ title }: SessionPlan): boolean => rewrite(title)

/** Null for a plan that is too long for a link. */
export const sessionFragment = (plan: SessionPlan): Promise<string | null> => fragmentOf(START, JSON.stringify(plan))

/** The plan in a fragment that begins with `#session=`; null where it cannot be unpacked. Never throws. */
export async function sessionInFragment(hash: string): Promise<ReadSession | null> {
  const text = await textInFragment(START, hash)
  return text === null ? null : readSession(text)
}

/** The plan in a file of this computer; null where it cannot be read at all. Never throws. */
export async function sessionInFile(file: Blob): Promise<ReadSession | null> {
  // One byte more than may be read is enough to tell that it is too large.
  const text = await file
    .slice(0, 4 * SESSION_TEXT_MAX + 1)
    .text()
    .catch(() => null)
  return text === null ? null : readSession(text)
}
