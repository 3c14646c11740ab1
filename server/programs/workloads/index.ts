import { gCounter, pnCounter } from './counter.ts'
import { echo } from './echo.ts'
import { linKv } from './lin-kv.ts'
import { broadcast, gSet } from './set.ts'
import { uniqueIds } from './unique-ids.ts'
import type { Workload } from './workload.ts'

/** All workloads, by their names in Maelstrom. */
export const workloads = {
  echo,
  'unique-ids': uniqueIds,
  broadcast,
  'g-set': gSet,
  'g-counter': gCounter,
  'pn-counter': pnCounter,
  'lin-kv': linKv,
} satisfies Record<string, Workload>
