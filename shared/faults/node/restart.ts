import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, nodeFields } from '../common.ts'

/** A crash that ends before most peers detect it. Memory is still lost. */
export const restart = {
  fields: nodeFields,
  defaultDurationMs: 1_000,
  durationMsMax: 5_000,
  canLastUntilHealed: false,
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'crash' } : null),
} as const satisfies Fault
