import { z } from 'zod'
import { BOT_FAULTS } from '../classroom/bot-setup.ts'
import type { BotSetup } from '../classroom/bot-setup.ts'
import { NODE_IDS } from '../sim/model/types.ts'

const id = z.string().min(1).max(80)

/** Checks the shape of a stored set-up. Whether its mission has these values is up to `findInvalidField`. */
export const botSetupSchema = z.strictObject({
  missionId: id,
  rules: id.optional(),
  believer: id.optional(),
  faults: z.enum(BOT_FAULTS),
  nodes: z.int().min(1).max(NODE_IDS.length).optional(),
  position: id.optional(),
}) satisfies z.ZodType<BotSetup>
