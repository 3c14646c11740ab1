/**
 * What settings come to in 30 min at L3, for the runbook: ask the other after so many s, places in a line; then the
 * p99 in s, asks a page, and whole pages a minute. A test plays them again.
 */
export const TRADE: readonly (readonly string[])[] = [
  ['40', '12', '45', '3.1', '20'],
  ['20', '12', '38', '3.4', '23'],
  ['9', '5', '28', '4', '28'],
  ['9', '1', '45', '5.2', '20'],
  ['2', '5', '45', '11.9', '24'],
]
