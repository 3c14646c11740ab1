import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, nodeFields } from '../common.ts'

/** A process crash. Memory and inbox are lost. The machine stays up, so even unsynced writes reach the disk. */
export const crash = {
  fields: nodeFields,
  presets: [
    { id: 'leader', params: { nodes: ['leader'] } },
    { id: 'minority', params: { nodes: ['minority'] } },
    { id: 'short', params: { nodes: ['leader'] }, durationMs: 1_000 },
  ],
  // Long enough for the rules to detect the crash.
  defaultDurationMs: 30_000,
  // Limited because the student is idle while the node is down.
  durationMsMax: 30_000,
  canLastUntilHealed: false,
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'crash' } : null),
} as const satisfies Fault
