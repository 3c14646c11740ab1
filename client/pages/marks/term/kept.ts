import { config, z } from 'zod'
import type { RoundFigures } from '#shared/lesson/term/figures.ts'
import type { Choices } from '#shared/lesson/term/gradebook/match.ts'
import { USUAL_THRESHOLDS } from '#shared/lesson/term/homework-levels.ts'
import type { Thresholds } from '#shared/lesson/term/homework-levels.ts'
import { POINTS_MAX, USUAL_POINTS } from '#shared/lesson/term/points.ts'
import type { Points } from '#shared/lesson/term/points.ts'
import type { Range } from '#shared/report/par.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { MARK_LEVELS } from '#shared/wire/work.ts'
import { attempt } from '../../../link/storage/attempt.ts'
import { termKey } from '../../../link/storage/held-classes.ts'

/** How marks become points. `thresholds` null: homework rounds get no level by themselves. */
export interface Scale {
  points: Points
  thresholds: Thresholds | null
}

/**
 * What this browser remembers of a class's term: no name and no address. A round that is over never changes, so its
 * figures are worked out once; they stay right when an update changes its mission.
 */
export interface Kept extends Scale {
  figures: { readonly [recording: string]: RoundFigures }
  pars: { readonly [recording: string]: Range }
  choices: Choices
}

// Our Content-Security-Policy forbids compiling checks from text.
config({ jitless: true })

const seat = z.object({
  node: z.string(),
  played: z.int(),
  decisions: z.object({ offered: z.int(), agreed: z.int() }).nullable(),
})
/** Each part falls back alone: figures of another shape are worked out again, and the lecturer's choices stay. */
const shape = z.object({
  figures: z
    .record(z.string(), z.object({ level: z.enum(LEVELS), earned: z.number(), seats: z.array(seat) }))
    .catch({}),
  pars: z.record(z.string(), z.object({ total: z.number(), low: z.number(), high: z.number() })).catch({}),
  points: z.record(z.enum(MARK_LEVELS), z.number().min(0).max(POINTS_MAX)).catch(USUAL_POINTS),
  thresholds: z
    .object({ minimum: z.number(), target: z.number(), excellent: z.number() })
    .nullable()
    .catch(USUAL_THRESHOLDS),
  choices: z.record(z.string(), z.string()).catch({}),
})

export const keptTerm = (code: string): Kept =>
  attempt(() => shape.parse(JSON.parse(localStorage.getItem(termKey(code)) ?? '{}')), shape.parse({}))

/** A browser that keeps nothing works it all out again the next time. */
export function keepTerm(code: string, change: Partial<Kept>): void {
  attempt(() => localStorage.setItem(termKey(code), JSON.stringify({ ...keptTerm(code), ...change })), undefined)
}
