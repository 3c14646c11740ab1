import type { Example } from '../example.ts'
import { causal } from './causal-delivery.ts'
import { clocks } from './clocks.ts'
import { convergence } from './convergence.ts'
import { fencing } from './fencing-monotonic.ts'
import { linearizability } from './linearizability.ts'
import { mutualExclusion } from './mutual-exclusion.ts'
import { raft } from './raft.ts'
import { sessions } from './sessions.ts'

/**
 * Examples of every shared invariant. To add one, create a file in this directory and list it here;
 * `../contract.test.ts` then checks it.
 */
export const examples: readonly Example[] = [
  ...causal,
  ...clocks,
  ...convergence,
  ...fencing,
  ...linearizability,
  ...mutualExclusion,
  ...raft,
  ...sessions,
]
