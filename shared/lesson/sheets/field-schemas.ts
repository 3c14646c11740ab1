// Bounded field schemas from which worksheets build theirs.

import { z } from 'zod'
import { NODE_IDS } from '../../sim/model/types.ts'

/** Returns a schema for possibly empty text of at most `charsMax` UTF-16 code units, as `maxlength` counts them. */
export const boundedText = (charsMax: number): z.ZodString => z.string().max(charsMax)

/** Returns a schema for an integer from 0 to `max`. */
export const boundedInt = (max: number): z.ZodNumber => z.number().int().min(0).max(max)

export const nodeIdSchema: z.ZodType<string> = z.enum(NODE_IDS)

/** A time in a round or a duration, in ms. At most one day. */
export const timeMsSchema = boundedInt(86_400_000)
