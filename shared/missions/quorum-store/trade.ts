/**
 * What R and W cost: seconds until half of the reads are answered, and 99% of them, then the same of writes. Five
 * copies, bots that play well, nothing broken; every pair that just overlaps. Measured:
 * `test/shared/missions/quorum-store/latency.test.ts` plays those rounds again.
 */
export const TRADE: readonly (readonly [quorums: string, ...seconds: string[]])[] = [
  ['1, 5', '7', '11', '7', '10'],
  ['2, 4', '10', '13', '10', '13'],
  ['3, 3', '5', '12', '10', '13'],
  ['4, 2', '6', '12', '10', '13'],
  ['5, 1', '7', '10', '7', '10'],
]
