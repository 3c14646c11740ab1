import { z } from 'zod'
import { nodeIdSchema, timeMsSchema, boundedText, boundedInt } from '../field-schemas.ts'

export const STATE_COUNT_RANGE = { min: 3, max: 6 } as const
export const ARROWS_MAX = 12
export const STATE_CHARS_MAX = 20
export const ARROW_CONDITION_CHARS_MAX = 80
export const TIMELINE_CHANGES_MAX = 40
export const HEARTBEATS_MAX = 100

/** `away` means that the student's own node is crashed or paused, and so has no belief. */
const BELIEFS = ['trusted', 'suspected', 'away'] as const
const PEER_STATES = ['runs', 'crashed', 'paused'] as const
/** States of the link from the peer to the student. `loses` and `delays` may affect some messages or all. */
const LINK_STATES = ['open', 'cut', 'held', 'loses', 'delays'] as const
export type PeerState = (typeof PEER_STATES)[number]
export type LinkState = (typeof LINK_STATES)[number]

/** States in chronological order. Each lasts from `atMs` until the next. */
export type StateTimeline<State> = { atMs: number; state: State }[]
const timelineSchema = <State extends string>(states: readonly State[]): z.ZodType<StateTimeline<State>> =>
  z.array(z.strictObject({ atMs: timeMsSchema, state: z.enum(states) })).max(TIMELINE_CHANGES_MAX)

/** What `node` believed about `peer` during a window, and what was true. Each timeline starts at `fromMs`. */
export const prefillSchema = z.strictObject({
  node: nodeIdSchema,
  peer: nodeIdSchema,
  fromMs: timeMsSchema,
  toMs: timeMsSchema,
  /** Arrival times of the peer's heartbeats. */
  heartbeatTimesMs: z.array(timeMsSchema).max(HEARTBEATS_MAX),
  belief: timelineSchema(BELIEFS),
  truth: timelineSchema(PEER_STATES),
  link: timelineSchema(LINK_STATES),
})
export type Prefill = z.infer<typeof prefillSchema>

/** `from` and `to` are indices into `states`, or null if not chosen. */
const arrowSchema = z.strictObject({
  from: boundedInt(STATE_COUNT_RANGE.max - 1).nullable(),
  to: boundedInt(STATE_COUNT_RANGE.max - 1).nullable(),
  when: boundedText(ARROW_CONDITION_CHARS_MAX),
})
export type Arrow = z.infer<typeof arrowSchema>
export const EMPTY_ARROW: Arrow = { from: null, to: null, when: '' }

export const answersSchema = z.strictObject({
  /** A state with an empty name is unused. */
  states: z.array(boundedText(STATE_CHARS_MAX)).length(STATE_COUNT_RANGE.max),
  arrows: z.array(arrowSchema).max(ARROWS_MAX),
})
export type Answers = z.infer<typeof answersSchema>
