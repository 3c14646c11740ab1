import { z } from 'zod'
import { ORDERS, VERBS } from '../../../missions/logical-clocks/types.ts'
import { nodeId, timeMs, typed, whole } from '../shapes.ts'
import { LANES, PAIRS, REQUESTS } from './history.ts'

export const COUNTER_MAX = 99
export const NOTE_CHARS_MAX = 160

/** A `History`, with the number of the shop order and the time at which each request was timestamped. */
export const givenShape = z
  .strictObject({
    nodes: z.array(nodeId).length(LANES),
    verbs: z.array(z.enum(VERBS)).length(REQUESTS),
    events: z.array(z.strictObject({ lane: whole(LANES - 1), request: whole(REQUESTS - 1) })).max(LANES * REQUESTS),
    order: whole(ORDERS.length),
    stampedAtMs: z.array(timeMs).length(REQUESTS),
  })
  .refine(({ events }) => {
    const stamped = [...new Set(events.map(({ request }) => request))]
    return stamped.length === REQUESTS && stamped.every((request, place) => request === place)
  }, 'expected that the four requests are stamped one after the other')
export type Given = z.infer<typeof givenShape>

const counter = whole(COUNTER_MAX).nullable()

export const answersShape = z.strictObject({
  stamps: z.array(z.strictObject({ clock: counter, vector: z.array(counter).length(LANES) })).length(REQUESTS),
  /** For each of `PAIRS`, whether the student selected it. */
  concurrent: z.array(z.boolean()).length(PAIRS.length),
  note: typed(NOTE_CHARS_MAX),
})
export type Answers = z.infer<typeof answersShape>

/** The last two are shown only to graders. */
export type Code = 'clocks' | 'vectors' | 'pairs' | 'note' | 'grow' | 'points'

/** The correct answers for the example data, without the note. */
export const EXAMPLE_SOLVED: Omit<Answers, 'note'> = {
  stamps: [
    { clock: 1, vector: [1, 0, 0] },
    { clock: 3, vector: [1, 2, 0] },
    { clock: 5, vector: [1, 2, 3] },
    { clock: 2, vector: [2, 0, 0] },
  ],
  concurrent: [false, false, false, false, true, true],
}
