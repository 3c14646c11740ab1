import { z } from 'zod'
import { NODE_IDS } from '../../sim/model/types.ts'

/** Bounded shapes from which the sheets make theirs. */

/** What somebody typed, of at most so many UTF-16 units, as `maxlength` counts them. It may be empty. */
export const typed = (charsMax: number): z.ZodString => z.string().max(charsMax)

/** A whole number from 0. */
export const whole = (most: number): z.ZodNumber => z.number().int().min(0).max(most)

export const nodeId: z.ZodType<string> = z.enum(NODE_IDS)

/** A moment of a round or a length of time, in ms: at most a day. */
export const timeMs = whole(86_400_000)
