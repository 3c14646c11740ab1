/**
 * What settings come to at L3, for the runbook: ask the other after, places in a line; p50 and p99 in s, asks a page,
 * whole pages a minute. A test plays them again.
 */
export const TRADE: readonly (readonly string[])[] = []
