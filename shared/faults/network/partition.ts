import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, standardDuration } from '../common.ts'

/** A symmetric partition between one set of nodes and the rest. */
export const partition = {
  fields: { side: { type: 'nodes', proper: true } },
  ...standardDuration,
  link: (params, from, to) =>
    includesNode(params['side'], from) === includesNode(params['side'], to) ? null : { partitioned: true },
} as const satisfies Fault
