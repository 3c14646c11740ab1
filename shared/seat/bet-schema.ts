import { z } from 'zod'
import { TIME_MS_MAX } from '../sim/model/limits.ts'

/** Schemas for the fields of an untrusted `PlacedBet`, from a browser or a recording. */
export const betFieldSchemas = {
  bet: z.string().regex(/^[a-z-]{1,24}$/),
  values: z.array(z.int().min(0)).max(3),
  answer: z.int().min(0).max(2),
  agoMs: z.int().min(0).max(TIME_MS_MAX),
}
