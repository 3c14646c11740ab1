/** The phases of a class. */
export const PHASES = ['lobby', 'briefing', 'round', 'debrief', 'closed'] as const
export type Phase = (typeof PHASES)[number]

/**
 * Why the server cannot show a class's round: it is still loading from the recordings, there is not enough memory at
 * the moment, or this version cannot replay it. '' if the round is available.
 */
export const ROUND_LOAD_STATES = ['', 'reading', 'no-room', 'unreadable'] as const
export type RoundLoadState = (typeof ROUND_LOAD_STATES)[number]
