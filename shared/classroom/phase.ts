/** Where a class stands in its lesson. */
export const PHASES = ['lobby', 'briefing', 'round', 'debrief', 'closed'] as const
export type Phase = (typeof PHASES)[number]

/**
 * Why the server cannot show the round of a class: it is being read from its recordings, there is no memory for it at
 * the moment, or this version cannot play it. '' when it can.
 */
export const READBACKS = ['', 'reading', 'no-room', 'unreadable'] as const
export type Readback = (typeof READBACKS)[number]
