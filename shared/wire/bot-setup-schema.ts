import { z } from 'zod'
import { boundedKeyCount, FIELDS_MAX } from '../chaos/bounded-schemas.ts'
import type { BotSetup } from '../classroom/bot-setup.ts'
import { NODE_IDS } from '../sim/model/types.ts'
import { faultChoiceSchema } from './fault-choice-schema.ts'

const id = z.string().min(1).max(80)

/** Checks the shape of a stored set-up. Whether its mission has these values is up to `findInvalidField`. */
export const botSetupSchema = z.strictObject({
  missionId: id,
  rules: id.optional(),
  believer: id.optional(),
  faults: z.union([z.literal('random'), faultChoiceSchema]),
  chosen: boundedKeyCount({ error: `must have at most ${FIELDS_MAX} fields` })
    .pipe(z.record(id, z.int()))
    .optional(),
  nodes: z.int().min(1).max(NODE_IDS.length).optional(),
  position: id.optional(),
}) satisfies z.ZodType<BotSetup>
