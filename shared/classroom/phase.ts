/** Where a class stands in its lesson. */
export const PHASES = ['lobby', 'briefing', 'round', 'debrief', 'closed'] as const
export type Phase = (typeof PHASES)[number]
