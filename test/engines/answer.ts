import { z } from 'zod'

/** JSON schemas of the input and output of a JavaScript engine under test, which runs in another process or page. */

/** A recording as text, identified by its seed. */
export const given = z.strictObject({ seed: z.int(), text: z.string() })
export type Given = z.infer<typeof given>

const digest = z.string().regex(/^[0-9a-f]{8,16}$/)

/** Summary of a run: its number of facts, intermediate digests by fact number, and the final digest. */
const history = z.strictObject({ facts: z.int(), digests: z.array(z.tuple([z.int(), digest])), last: digest })
export type History = z.infer<typeof history>

/** The history of a replay, or the engine's error message if the replay failed. */
const played = z.union([
  z.strictObject({ seed: z.int(), history }),
  z.strictObject({ seed: z.int(), stopped: z.string() }),
])
export type Played = z.infer<typeof played>

/** `agent` is the engine's user agent string. `tables` holds a digest of each arithmetic table, by name. */
export const answer = z.strictObject({
  agent: z.string(),
  tables: z.record(z.string(), digest),
  rounds: z.array(played),
})
export type Answer = z.infer<typeof answer>
