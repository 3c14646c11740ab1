// Stores an instructor's session plans in the browser, one per line, and encodes them in URLs:
// `/instructor#session=...`.

import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import type { SessionPlan } from '#shared/classroom/session/plan.ts'
import { parseSessionPlan, SESSION_TEXT_MAX } from '#shared/lesson/sessions/plan-file.ts'
import type { SessionParseResult } from '#shared/lesson/sessions/plan-file.ts'
import { isDeepEqual } from '#shared/sim/engine/disk.ts'
import { tryOr } from './safe-storage.ts'
import { encodeFragment, decodeFragment } from './packed-fragment.ts'

const storageKey = 'netsplit-session-plans'
const PREFIX = '#session='

const loadLines = (): string[] => tryOr(() => localStorage.getItem(storageKey), null)?.split('\n') ?? []

function parsePlanLine(line: string): SessionPlan | null {
  const parsed = parseSessionPlan(line)
  return parsed.ok ? parsed.plan : null
}

/** Returns the saved plans that this version can parse, newest first. */
export const loadSessionPlans = (): SessionPlan[] => loadLines().flatMap(line => parsePlanLine(line) ?? [])

/**
 * Replaces the plans called `title` with `added`. Preserves lines that this version cannot parse, because another
 * version may.
 */
function rewrite(title: string | undefined, ...added: SessionPlan[]): boolean {
  const others = loadLines().filter(line => line !== '' && (parsePlanLine(line) ?? { title: null }).title !== title)
  return tryOr(() => {
    localStorage.setItem(storageKey, [...added.map(plan => JSON.stringify(plan)), ...others].join('\n'))
    return true
  }, false)
}

/** Saves a plan, replacing any with the same title. Returns false if storage is unavailable. */
export const saveSessionPlan = (plan: SessionPlan): boolean => rewrite(plan.title, plan)

/** Returns `plan`, with a number after its title if saving it would replace any plan other than itself or `base`. */
export function withFreeTitle(plan: SessionPlan, base: SessionPlan): SessionPlan {
  const others = loadSessionPlans().filter(saved => !isDeepEqual(saved, base) && !isDeepEqual(saved, plan))
  const taken = new Set(others.map(({ title }) => title))
  const wanted = plan.title ?? ''
  let title = wanted
  for (let n = 2; taken.has(title); n++) title = `${wanted.slice(0, TITLE_LENGTH_MAX - ` ${n}`.length)} ${n}`
  return { ...plan, title }
}

export const deleteSessionPlan = ({ title }: SessionPlan): boolean => rewrite(title)

/** Returns a plan's URL fragment, or null if it is too long for a link. */
export const encodeSessionFragment = (plan: SessionPlan): Promise<string | null> =>
  encodeFragment(PREFIX, JSON.stringify(plan))

/** Parses the plan in a `#session=` fragment. Returns null if the fragment cannot be decoded. Never rejects. */
export async function decodeSessionFragment(hash: string): Promise<SessionParseResult | null> {
  const text = await decodeFragment(PREFIX, hash)
  return text === null ? null : parseSessionPlan(text)
}

/** Parses the plan in a local file. Returns null if the file cannot be read. Never rejects. */
export async function readSessionFile(file: Blob): Promise<SessionParseResult | null> {
  // One byte over the limit is enough to detect that the file is too large.
  const text = await file
    .slice(0, 4 * SESSION_TEXT_MAX + 1)
    .text()
    .catch(() => null)
  return text === null ? null : parseSessionPlan(text)
}
