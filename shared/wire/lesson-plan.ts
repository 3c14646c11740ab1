// Schemas for slides and lesson plans. `shared/lesson` checks that the ids in them exist.

import { z } from 'zod'
import { CLUSTER_SIZE_MAX, CLUSTER_SIZE_MIN, TITLE_LENGTH_MAX } from '../classroom/limits.ts'
import {
  CUES_MAX,
  LESSON_FORMAT,
  MOMENT_FRAGMENT_LENGTH_MAX,
  STEP_KINDS,
  STEP_MINUTES_MAX,
  STEP_MINUTES_UNIT,
  STEP_TEXT_LENGTH_MAX,
  STEPS_MAX,
  LATE_CUE_POLICIES,
} from '../classroom/lesson/plan.ts'
import type { LessonPlan } from '../classroom/lesson/plan.ts'
import {
  RESULT_PARTS,
  SCREENS_PARTS,
  SLIDE_MARKDOWN_LENGTH_MAX,
  SLIDE_TITLE_LENGTH_MAX,
  STORY_FRAME_MAX,
  STORY_INDEX_MAX,
  SUMMARY_SENTENCE_COUNT,
} from '../classroom/lesson/slides.ts'
import type { Slide } from '../classroom/lesson/slides.ts'
import { LEVELS, STAGES } from '../sim/model/types.ts'
import { botSetupSchema } from './bot-setup-schema.ts'
import { faultChoiceSchema } from './fault-choice-schema.ts'
import { questionFields } from './question-schemas.ts'
import { singleLineTextSchema } from './single-line-text.ts'

const HOME_SHEETS_MAX = 8
const QUESTIONS_MAX = 5

const id = z.string().min(1).max(60)
const minutes = z.int().min(1).max(STEP_MINUTES_MAX)
const indexBelow = (length: number) =>
  z
    .int()
    .min(0)
    .max(length - 1)
const variant = <Kind extends string>(kind: Kind) => z.strictObject({ kind: z.literal(kind) })

const card = variant('card').extend({ card: id })
const sheet = variant('sheet').extend({
  sheet: id,
  minutes,
  question: z.int().min(1).max(QUESTIONS_MAX).exactOptional(),
})
const home = variant('home').extend({ sheets: z.array(id).max(HOME_SHEETS_MAX) })
const result = variant('result').extend({ part: z.enum(RESULT_PARTS) })
const frame = z.int().min(0).max(STORY_FRAME_MAX).exactOptional()

const slide = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['code', 'blank', 'terms', 'home']) }),
  card,
  sheet,
  result.extend({ story: z.int().min(0).max(STORY_INDEX_MAX).exactOptional(), frame }),
  variant('challenge').extend({ missionId: id, frame }),
  variant('sentences').extend({ count: z.int().min(1).max(SUMMARY_SENTENCE_COUNT) }),
  variant('demo').extend({ missionId: id }),
]) satisfies z.ZodType<Slide>

const late = { late: z.enum(LATE_CUE_POLICIES).exactOptional() }
const text = variant('text')
  .extend({
    title: singleLineTextSchema(SLIDE_TITLE_LENGTH_MAX, 0),
    markdown: z
      .string()
      .max(SLIDE_MARKDOWN_LENGTH_MAX)
      .transform(markdown => markdown.replace(/(?![\n\t])\p{Cc}/gu, '')),
    ...late,
  })
  .superRefine(({ title, markdown }, context) => {
    if (title === '' && markdown.trim() === '')
      context.addIssue({ code: 'too_small', path: ['title'], origin: 'string', minimum: 1 })
  })
const moment = z.strictObject({ recording: id, fragment: z.string().max(MOMENT_FRAGMENT_LENGTH_MAX) })
const question = variant('question')
  .extend({ ...questionFields, moment: moment.exactOptional(), ...late })
  .superRefine(({ options, right }, context) => {
    if (new Set(options).size < options.length)
      context.addIssue({ code: 'custom', path: ['options'], message: 'must differ from each other' })
    if (right !== undefined && right.option >= options.length)
      context.addIssue({ code: 'too_big', path: ['right', 'option'], origin: 'number', maximum: options.length - 1 })
  })
const cue = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.enum(['code', 'blank', 'terms', 'sentences', 'mistakes', 'rules', 'lab']),
    ...late,
  }),
  card.extend({ isVoted: z.boolean().exactOptional(), ...late }),
  sheet.extend(late),
  variant('demo').extend({ bots: botSetupSchema.exactOptional(), ...late }),
  home.extend(late),
  variant('puzzle').extend({ puzzle: id, ...late }),
  variant('screens').extend({ part: z.enum(SCREENS_PARTS), ...late }),
  result.extend(late),
  text,
  question,
  variant('round').extend({
    // An older lesson may have a round above the limit, which `roundMinutesOf` shortens.
    minutes,
    missionId: id.exactOptional(),
    clusterSize: z.int().min(CLUSTER_SIZE_MIN).max(CLUSTER_SIZE_MAX).exactOptional(),
    chosen: z.record(id, z.int()).exactOptional(),
    faults: faultChoiceSchema.exactOptional(),
    stage: z.enum(STAGES).exactOptional(),
    position: id.exactOptional(),
    isPractice: z.boolean().exactOptional(),
    isVoted: z.boolean().exactOptional(),
    ...late,
  }),
])

const step = z.strictObject({
  kind: z.enum(STEP_KINDS),
  minutes: z.number().min(1).max(STEP_MINUTES_MAX).multipleOf(STEP_MINUTES_UNIT),
  cues: z.array(cue).min(1).max(CUES_MAX),
  students: singleLineTextSchema(STEP_TEXT_LENGTH_MAX, 0).exactOptional(),
  say: singleLineTextSchema(STEP_TEXT_LENGTH_MAX, 0).exactOptional(),
})

export const lessonPlanSchema = z.strictObject({
  format: z.literal(LESSON_FORMAT),
  ready: id,
  title: singleLineTextSchema(TITLE_LENGTH_MAX).exactOptional(),
  mission: z.strictObject({
    missionId: id,
    level: z.enum(LEVELS).exactOptional(),
  }),
  steps: z.array(step).min(1).max(STEPS_MAX),
}) satisfies z.ZodType<LessonPlan>

/** Schemas for the variants of `LessonCommand`. */
export const lessonCommandSchemas = [
  variant('show').extend({ slide: slide.nullable() }),
  variant('blank').extend({ on: z.boolean() }),
  variant('session').extend({
    plan: lessonPlanSchema.nullable(),
    isChange: z.literal(true).optional(),
    replaces: z.number().nullish(),
  }),
  variant('session-edit').extend({
    plan: lessonPlanSchema,
    origins: z.array(indexBelow(STEPS_MAX * CUES_MAX).nullable()).max(STEPS_MAX * CUES_MAX),
  }),
  variant('session-go').extend({ step: indexBelow(STEPS_MAX), cue: indexBelow(CUES_MAX) }),
  variant('session-repeat'),
  variant('show-attack'),
  variant('predict-attack'),
  variant('session-shorten').extend({ step: indexBelow(STEPS_MAX), on: z.boolean() }),
] as const
