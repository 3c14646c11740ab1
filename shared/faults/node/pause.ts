import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, nodeFields } from '../common.ts'
import { PAUSE_MS_MAX } from '../../sim/model/limits.ts'

/**
 * A process pause, as from garbage collection or a suspended laptop. The node handles nothing, incoming events are
 * queued, and the node is not notified of the pause.
 */
export const pause = {
  fields: nodeFields,
  presets: [
    { id: 'garbageCollection', params: { nodes: ['leader'] }, durationMs: 45_000 },
    { id: 'holder', params: { nodes: ['holder'] }, durationMs: 45_000 },
    { id: 'bank', params: { nodes: ['bank'] }, durationMs: 30_000 },
    { id: 'stall', params: { nodes: ['any'] }, durationMs: 8_000 },
  ],
  defaultDurationMs: 30_000,
  durationMsMax: PAUSE_MS_MAX,
  canLastUntilHealed: false,
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'pause' } : null),
} as const satisfies Fault
