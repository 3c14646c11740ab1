import { z } from 'zod'
import { nodeId, timeMs, typed, whole } from '../shapes.ts'

export const STATES = { min: 3, max: 6 } as const
export const ARROWS_MAX = 12
export const STATE_CHARS_MAX = 20
export const WHEN_CHARS_MAX = 80
export const CHANGES_MAX = 40
export const BEATS_MAX = 100

/** `away` means that the student's own node is crashed or paused, and so has no belief. */
const BELIEFS = ['trusted', 'suspected', 'away'] as const
const PEER_STATES = ['runs', 'crashed', 'paused'] as const
/** States of the link from the peer to the student. `loses` and `delays` may affect some messages or all. */
const LINK_STATES = ['open', 'cut', 'held', 'loses', 'delays'] as const
export type Belief = (typeof BELIEFS)[number]
export type PeerState = (typeof PEER_STATES)[number]
export type LinkState = (typeof LINK_STATES)[number]

/** States in chronological order. Each lasts from `atMs` until the next. */
export type Line<State> = { atMs: number; state: State }[]
const lineShape = <State extends string>(states: readonly State[]): z.ZodType<Line<State>> =>
  z.array(z.strictObject({ atMs: timeMs, state: z.enum(states) })).max(CHANGES_MAX)

/** What `node` believed about `peer` during a window, and what was true. Each timeline starts at `fromMs`. */
export const givenShape = z.strictObject({
  node: nodeId,
  peer: nodeId,
  fromMs: timeMs,
  toMs: timeMs,
  /** Arrival times of the peer's heartbeats. */
  beatsAtMs: z.array(timeMs).max(BEATS_MAX),
  belief: lineShape(BELIEFS),
  truth: lineShape(PEER_STATES),
  link: lineShape(LINK_STATES),
})
export type Given = z.infer<typeof givenShape>

/** `from` and `to` are indices into `states`, or null if not chosen. */
const arrowShape = z.strictObject({
  from: whole(STATES.max - 1).nullable(),
  to: whole(STATES.max - 1).nullable(),
  when: typed(WHEN_CHARS_MAX),
})
export type Arrow = z.infer<typeof arrowShape>
export const EMPTY_ARROW: Arrow = { from: null, to: null, when: '' }

export const answersShape = z.strictObject({
  /** A state with an empty name is unused. */
  states: z.array(typed(STATE_CHARS_MAX)).length(STATES.max),
  arrows: z.array(arrowShape).max(ARROWS_MAX),
})
export type Answers = z.infer<typeof answersShape>

export type Code = 'ways' | 'states' | 'loose' | 'reasons' | 'time'
