// Homework on a static site. No server can be asked for the exercise there, so the link contains all of it. Editing
// the link gains nothing: a homework code names its exercise's settings, and the class's server accepts only its own.

import { z } from 'zod'
import { EXERCISE_MINUTES } from '../../classroom/exercises.ts'
import type { Exercise } from '../../classroom/exercises.ts'
import { checksumHex } from '../../sim/engine/hash.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { LEVELS } from '../../sim/model/types.ts'
import { SIM_VERSION } from '../../sim/simulation.ts'
import type { HomeworkTask } from './code/solution.ts'

const SITE_URL_LENGTH_MAX = 200

/**
 * Returns a site's URL without a page name or trailing slash. Returns null unless the text is an HTTP or HTTPS URL of
 * at most 200 characters, without credentials.
 */
export function parseSiteUrl(text: string): string | null {
  if (!/^https?:\/\/\S+$/i.test(text.trim())) return null
  try {
    const { origin, pathname, username, password } = new URL(text)
    const url = origin + pathname.replace(/\/[^/]*\.html$/, '').replace(/\/+$/, '')
    return username + password === '' && url.length <= SITE_URL_LENGTH_MAX ? url : null
  } catch {
    return null
  }
}

/** Returns the versions that the site and the server must share for a homework code to be accepted. */
export const gameVersionOf = (mission: Mission): string => `${SIM_VERSION}.${mission.version}`

const integer = z
  .string()
  .regex(/^\d{1,13}$/)
  .transform(Number)
const linkSchema = z.object({
  id: z.string().regex(/^\w+$/),
  mission: z.string(),
  level: z.enum(LEVELS),
  nodes: integer,
  minutes: integer.refine(minutes => EXERCISE_MINUTES.includes(minutes)),
  seed: integer,
  role: z.string(),
  sheets: z.string(),
  due: integer,
  version: z.string(),
  title: z.string(),
})

/** Detects a truncated link before a student works on it. Ignores parameters that a mail program has added. */
const checksumOf = (params: URLSearchParams): string =>
  checksumHex(JSON.stringify(linkSchema.keyof().options.map(name => params.get(name))))

/** Returns the URL of an exercise on `site`. `title` is the class's title. The class code is not in the URL. */
export function formatSiteLink(site: string, { exercise, mission }: HomeworkTask, title: string): string {
  const params = new URLSearchParams({
    id: exercise.id,
    mission: exercise.mission,
    level: exercise.level,
    nodes: String(exercise.nodes),
    minutes: String(exercise.minutes),
    seed: String(exercise.seed),
    role: exercise.role ?? '',
    sheets: exercise.sheets.join('.'),
    due: String(exercise.dueAtMs),
    version: gameVersionOf(mission),
    title,
  })
  const query = `?${params.toString()}&check=${checksumOf(params)}`
  // The copy in the fragment survives a redirect that drops the query: see `client/boot/query-copy.ts`.
  return `${site}/homework.html${query}#${query}`
}

/** Parses the query string of a link from `formatSiteLink`. Returns null if it is incomplete or was altered. */
export function parseSiteLink(search: string): { title: string; exercise: Exercise; version: string } | null {
  const params = new URLSearchParams(search)
  const parsed = linkSchema.safeParse(Object.fromEntries(params))
  if (!parsed.success || params.get('check') !== checksumOf(params)) return null
  const { title, version, due, role, sheets, ...settings } = parsed.data
  const exercise = { ...settings, dueAtMs: due, sheets: sheets === '' ? [] : sheets.split('.') }
  return { title, version, exercise: role === '' ? exercise : { ...exercise, role } }
}
