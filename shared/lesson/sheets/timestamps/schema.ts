import { z } from 'zod'
import { PURCHASE_ORDERS, VERBS } from '../../../missions/logical-clocks/state.ts'
import { nodeIdSchema, timeMsSchema, boundedText, boundedInt } from '../field-schemas.ts'
import { LANE_COUNT, PAIRS, REQUEST_COUNT } from './history.ts'

export const COUNTER_MAX = 99
export const NOTE_CHARS_MAX = 160

/** A `RequestHistory`, with the number of the shop order and the time at which each request was timestamped. */
export const prefillSchema = z
  .strictObject({
    nodes: z.array(nodeIdSchema).length(LANE_COUNT),
    verbs: z.array(z.enum(VERBS)).length(REQUEST_COUNT),
    events: z
      .array(z.strictObject({ lane: boundedInt(LANE_COUNT - 1), request: boundedInt(REQUEST_COUNT - 1) }))
      .max(LANE_COUNT * REQUEST_COUNT),
    order: boundedInt(PURCHASE_ORDERS.length),
    createdAtMs: z.array(timeMsSchema).length(REQUEST_COUNT),
  })
  .refine(({ events }) => {
    const requestOrder = [...new Set(events.map(({ request }) => request))]
    return requestOrder.length === REQUEST_COUNT && requestOrder.every((request, index) => request === index)
  }, 'expected that the four requests are stamped one after the other')
export type Prefill = z.infer<typeof prefillSchema>

const counter = boundedInt(COUNTER_MAX).nullable()

export const answersSchema = z.strictObject({
  timestamps: z
    .array(z.strictObject({ clock: counter, vector: z.array(counter).length(LANE_COUNT) }))
    .length(REQUEST_COUNT),
  /** For each of `PAIRS`, whether the student selected it. */
  concurrent: z.array(z.boolean()).length(PAIRS.length),
  note: boundedText(NOTE_CHARS_MAX),
})
export type Answers = z.infer<typeof answersSchema>

/** The correct answers for the example data, without the note. */
export const EXAMPLE_SOLUTION: Omit<Answers, 'note'> = {
  timestamps: [
    { clock: 1, vector: [1, 0, 0] },
    { clock: 3, vector: [1, 2, 0] },
    { clock: 5, vector: [1, 2, 3] },
    { clock: 2, vector: [2, 0, 0] },
  ],
  concurrent: [false, false, false, false, true, true],
}
