import type { SessionPlan } from '#shared/classroom/session/plan.ts'
import { parseSession, SESSION_TEXT_MAX } from '#shared/lesson/sessions/read-plan.ts'
import type { SessionParseResult } from '#shared/lesson/sessions/read-plan.ts'
import { attempt } from './attempt.ts'
import { fragmentOf, textInFragment } from './packed-fragment.ts'

/** Stores an instructor's session plans in the browser, one per line, and encodes them in URLs: `/host#session=...`. */

const storageKey = 'netsplit-session-plans'
const START = '#session='

const loadLines = (): string[] => attempt(() => localStorage.getItem(storageKey), null)?.split('\n') ?? []

function planIn(line: string): SessionPlan | null {
  const read = parseSession(line)
  return read.ok ? read.plan : null
}

/** Returns the saved plans that this version can parse, newest first. */
export const loadSessionPlans = (): SessionPlan[] => loadLines().flatMap(line => planIn(line) ?? [])

/**
 * Replaces the plans called `title` with `added`. Preserves lines that this version cannot parse, because another
 * version may.
 */
function rewrite(title: string | undefined, ...added: SessionPlan[]): boolean {
  const others = loadLines().filter(line => line !== '' && (planIn(line) ?? { title: null }).title !== title)
  return attempt(() => {
    localStorage.setItem(storageKey, [...added.map(plan => JSON.stringify(plan)), ...others].join('\n'))
    return true
  }, false)
}

/** Saves a plan, replacing any with the same title. Returns false if storage is unavailable. */
export const saveSessionPlan = (plan: SessionPlan): boolean => rewrite(plan.title, plan)

export const dropPlan = ({ title }: SessionPlan): boolean => rewrite(title)

/** Returns a plan's URL fragment, or null if it is too long for a link. */
export const sessionFragment = (plan: SessionPlan): Promise<string | null> => fragmentOf(START, JSON.stringify(plan))

/** Parses the plan in a `#session=` fragment. Returns null if the fragment cannot be decoded. Never rejects. */
export async function sessionInFragment(hash: string): Promise<SessionParseResult | null> {
  const text = await textInFragment(START, hash)
  return text === null ? null : parseSession(text)
}

/** Parses the plan in a local file. Returns null if the file cannot be read. Never rejects. */
export async function sessionInFile(file: Blob): Promise<SessionParseResult | null> {
  // One byte over the limit is enough to detect that the file is too large.
  const text = await file
    .slice(0, 4 * SESSION_TEXT_MAX + 1)
    .text()
    .catch(() => null)
  return text === null ? null : parseSession(text)
}
