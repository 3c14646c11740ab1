import { z } from 'zod'
import type { FaultChoice } from '../chaos/fault-choice.ts'
import { planSchema } from '../chaos/plan-schema.ts'
import { outages } from '../outages/index.ts'

/** Checks the shape of a choice. Whether a plan fits its mission is up to `validatePlan`. */
export const faultChoiceSchema: z.ZodType<FaultChoice> = z.union([
  z.enum(['mission', 'none']),
  z.strictObject({ outage: z.enum(outages.map(({ id }) => id)) }),
  z.strictObject({ plan: planSchema }),
])
