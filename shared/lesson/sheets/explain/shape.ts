import { z } from 'zod'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { timeMs, typed, whole } from '../shapes.ts'

export const PRODUCT_CHARS_MAX = 60
export const WORDS_MAX = 200
/** Room for half as many words again: who wrote too much is told so, and cuts it by themselves. */
export const TEXT_CHARS_MAX = 2_400

const nodeCount = whole(NODE_IDS.length)

export const givenShape = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('copies'),
    nodes: nodeCount,
    /** Medians over the customers who were served; null where none was. */
    readMs: timeMs.nullable(),
    writeMs: timeMs.nullable(),
    /** The cut that took most copies out of the reach of the student's node; null without one. */
    cut: z.strictObject({ atMs: timeMs, outOfReach: nodeCount }).nullable(),
  }),
  z.strictObject({
    kind: z.literal('shards'),
    nodes: nodeCount,
    ranges: whole(100),
    /** The ranges for which a customer asked in vain, and when first. */
    unserved: z.array(z.strictObject({ range: whole(100), atMs: timeMs })).max(100),
  }),
])
export type Given = z.infer<typeof givenShape>

export const answersShape = z.strictObject({ product: typed(PRODUCT_CHARS_MAX), text: typed(TEXT_CHARS_MAX) })
export type Answers = z.infer<typeof answersShape>

export type Code = 'product' | 'terms' | 'words'
