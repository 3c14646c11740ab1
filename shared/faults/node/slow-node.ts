import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, integerField, intParam, nodeFields, standardDuration } from '../common.ts'

/**
 * A slow node. It handles events one at a time, each takes `workMs`, and the rest are queued. Its timers are delayed by
 * the same amount.
 */
export const slowNode = {
  fields: { ...nodeFields, workMs: integerField('ms', 100, 20_000, 3_000, 100) },
  presets: [
    { id: 'leader', params: { nodes: ['leader'], workMs: 3_000 } },
    { id: 'overloaded', params: { nodes: ['any'], workMs: 15_000 }, durationMs: 60_000 },
  ],
  ...standardDuration,
  node: (params, node) => (includesNode(params['nodes'], node) ? { workMs: intParam(params, 'workMs') } : null),
} as const satisfies Fault
