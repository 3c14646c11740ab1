import { z } from 'zod'
import { ROUND_MINUTES_MAX, TITLE_LENGTH_MAX } from '../../classroom/limits.ts'
import {
  CUES_MAX,
  SESSION_FAULTS,
  SESSION_FORMAT,
  STEP_KINDS,
  STEP_MINUTES_MAX,
  STEP_TEXT_LENGTH_MAX,
  STEPS_MAX,
  WHEN_LATE,
} from '../../classroom/session/plan.ts'
import type { SessionPlan } from '../../classroom/session/plan.ts'
import { RESULT_PARTS, SENTENCE_COUNT } from '../../classroom/session/shown.ts'
import type { Slide } from '../../classroom/session/shown.ts'
import { LEVELS } from '../../sim/model/types.ts'
import { line } from '../line.ts'

/** Schemas for slides and session plans. `shared/lesson` checks that the ids in them exist. */

const HOME_SHEETS_MAX = 8
const QUESTIONS_MAX = 5

const id = z.string().min(1).max(60)
const minutes = z.int().min(1).max(STEP_MINUTES_MAX)
const plain = <Kind extends string>(kind: Kind) => z.strictObject({ kind: z.literal(kind) })

const card = plain('card').extend({ card: id })
const sheet = plain('sheet').extend({ sheet: id, minutes, question: z.int().min(1).max(QUESTIONS_MAX).exactOptional() })
const home = plain('home').extend({ sheets: z.array(id).max(HOME_SHEETS_MAX) })
const result = plain('result').extend({ part: z.enum(RESULT_PARTS) })

const slide = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['code', 'blank', 'terms']) }),
  card,
  sheet,
  home,
  result,
  plain('sentences').extend({ count: z.int().min(1).max(SENTENCE_COUNT) }),
  plain('demo').extend({ scenario: id }),
]) satisfies z.ZodType<Slide>

const late = { late: z.enum(WHEN_LATE).exactOptional() }
const cue = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['code', 'blank', 'terms', 'sentences', 'demo', 'rules', 'replay', 'lab']), ...late }),
  card.extend({ isVoted: z.boolean().exactOptional(), ...late }),
  sheet.extend(late),
  home.extend(late),
  result.extend(late),
  plain('round').extend({ minutes: z.int().min(1).max(ROUND_MINUTES_MAX), position: id.exactOptional(), ...late }),
])

const step = z.strictObject({
  kind: z.enum(STEP_KINDS),
  minutes,
  cues: z.array(cue).min(1).max(CUES_MAX),
  script: id.exactOptional(),
  students: line(STEP_TEXT_LENGTH_MAX, 0).exactOptional(),
  say: line(STEP_TEXT_LENGTH_MAX, 0).exactOptional(),
})

export const sessionPlan = z.strictObject({
  format: z.literal(SESSION_FORMAT),
  ready: id,
  title: line(TITLE_LENGTH_MAX).exactOptional(),
  mission: z.strictObject({
    scenario: id,
    level: z.enum(LEVELS),
    sameLuck: z.boolean(),
    faults: z.enum(SESSION_FAULTS),
  }),
  steps: z.array(step).min(1).max(STEPS_MAX),
}) satisfies z.ZodType<SessionPlan>

const place = (length: number) =>
  z
    .int()
    .min(0)
    .max(length - 1)

/** Schemas for the variants of `SessionCommand`. */
export const sessionCommands = [
  plain('show').extend({ slide: slide.nullable() }),
  plain('blank').extend({ on: z.boolean() }),
  plain('session').extend({ plan: sessionPlan.nullable() }),
  plain('session-go').extend({ step: place(STEPS_MAX), cue: place(CUES_MAX) }),
  plain('session-shorten').extend({ step: place(STEPS_MAX), on: z.boolean() }),
] as const
