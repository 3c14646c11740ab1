import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, nodeFields } from '../common.ts'

/** A power failure: a crash that also loses the writes that were not yet synced to disk. */
export const powerCut = {
  fields: nodeFields,
  presets: [
    { id: 'leader', params: { nodes: ['leader'] } },
    { id: 'all', params: { nodes: ['all'] }, durationMs: 10_000 },
  ],
  defaultDurationMs: 20_000,
  durationMsMax: 30_000,
  canLastUntilHealed: false,
  needs: () => 'lost-writes',
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'power-cut' } : null),
} as const satisfies Fault
