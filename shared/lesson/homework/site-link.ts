// Homework on a static site. No server can be asked for the exercise there, so the link contains all of it. Editing
// the link gains nothing: a homework code names its exercise's settings, and the class's server accepts only its own.

import { z } from 'zod'
import type { GradingScale } from '../../classroom/grading-scale.ts'
import { checksumHex } from '../../sim/engine/hash.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { LEVELS } from '../../sim/model/types.ts'
import { SIM_VERSION } from '../../sim/simulation.ts'
import type { PublicExercise } from '../../wire/homework.ts'
import { GRADE_LEVELS } from '../../wire/work.ts'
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

/** Writes a scale as its four point values, followed by its three thresholds if it has any. */
const formatScale = ({ points, thresholds }: GradingScale): string =>
  [
    ...GRADE_LEVELS.map(level => points[level]),
    ...(thresholds === null ? [] : [thresholds.minimum, thresholds.target, thresholds.excellent]),
  ].join('_')

function parseScale(text: string): GradingScale {
  const [notYet = 0, ...numbers] = text.split('_').map(Number)
  const byLevel = ([minimum = 0, target = 0, excellent = 0]: number[]) => ({ minimum, target, excellent })
  return {
    points: { 'not-yet': notYet, ...byLevel(numbers) },
    thresholds: numbers.length > 3 ? byLevel(numbers.slice(3)) : null,
  }
}

const integer = z
  .string()
  .regex(/^\d{1,13}$/)
  .transform(Number)
const linkSchema = z.object({
  id: z.string().regex(/^\w+$/),
  mission: z.string(),
  level: z.enum(LEVELS),
  nodes: integer,
  // Links of version 2.0 have these two in their checksum. They are read so that the page can ask for a new link.
  minutes: integer.optional(),
  seed: integer.optional(),
  role: z.string(),
  sheets: z.string(),
  due: integer,
  version: z.string(),
  title: z.string(),
  scale: z.string().transform(parseScale).optional(),
})

/** Detects a truncated link before a student works on it. Ignores parameters that a mail program has added. */
const checksumOf = (params: URLSearchParams): string =>
  checksumHex(JSON.stringify(linkSchema.keyof().options.flatMap(name => params.get(name) ?? [])))

/** Returns the URL of an exercise on `site`. It has the class's `title` and own `scale`, but not its code. */
export function formatSiteLink(
  site: string,
  { exercise, mission }: HomeworkTask,
  title: string,
  scale?: GradingScale,
): string {
  const params = new URLSearchParams({
    id: exercise.id,
    mission: exercise.mission,
    level: exercise.level,
    nodes: String(exercise.nodes),
    role: exercise.role ?? '',
    sheets: exercise.sheets.join('.'),
    due: String(exercise.dueAtMs),
    version: gameVersionOf(mission),
    title,
    ...(scale && { scale: formatScale(scale) }),
  })
  const query = `?${params.toString()}&check=${checksumOf(params)}`
  // The copy in the fragment survives a redirect that drops the query: see `client/boot/query-copy.ts`.
  return `${site}/homework.html${query}#${query}`
}

/** Parses the query string of a link from `formatSiteLink`. Returns null if it is incomplete or was altered. */
export function parseSiteLink(search: string): (PublicExercise & { version: string }) | null {
  const params = new URLSearchParams(search)
  const parsed = linkSchema.safeParse(Object.fromEntries(params))
  if (!parsed.success || params.get('check') !== checksumOf(params)) return null
  const { title, scale, version, due, role, sheets, id, mission, level, nodes } = parsed.data
  const exercise = { id, mission, level, nodes, dueAtMs: due, sheets: sheets === '' ? [] : sheets.split('.') }
  return { title, scale, version, exercise: role === '' ? exercise : { ...exercise, role } }
}
