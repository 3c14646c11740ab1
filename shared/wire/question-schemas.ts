// Schemas for a question to the class, whether it is asked at once or prepared in a lesson.

import { z } from 'zod'
import { CLUSTERS_MAX } from '../classroom/limits.ts'
import { STORY_INDEX_MAX } from '../classroom/lesson/slides.ts'
import { EXPLANATION_LENGTH_MAX, OPTION_LENGTH_MAX, OPTIONS_MAX, QUESTION_LENGTH_MAX } from './question.ts'
import { replaceControls, singleLineTextSchema } from './single-line-text.ts'

/** Like `singleLineTextSchema`, but keeps line breaks and tabs, which code and notes need. */
const multiLineTextSchema = (maxLength: number, minLength = 1) =>
  z
    .string()
    .transform(text => text.replace(/[^\n\t]+/g, replaceControls).trim())
    .pipe(z.string().min(minLength).max(maxLength))

export const optionIndexSchema = z
  .int()
  .min(0)
  .max(OPTIONS_MAX - 1)

export const correctAnswerSchema = z.strictObject({
  option: optionIndexSchema,
  why: multiLineTextSchema(EXPLANATION_LENGTH_MAX, 0),
})

export const questionFields = {
  text: multiLineTextSchema(QUESTION_LENGTH_MAX),
  options: z.array(singleLineTextSchema(OPTION_LENGTH_MAX)).min(2).max(OPTIONS_MAX),
  right: correctAnswerSchema.exactOptional(),
}

const id = z.string().regex(/^[\w-]{1,60}$/)

export const votedStorySchema = z.strictObject({
  index: z.int().min(0).max(STORY_INDEX_MAX),
  nodes: z.array(id).max(OPTIONS_MAX - 1),
  hasTraitor: z.literal(true).exactOptional(),
  source: z.strictObject({ cluster: z.int().min(0).lt(CLUSTERS_MAX), incident: id }).nullable(),
})
