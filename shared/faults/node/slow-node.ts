import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, standardDuration, nodeFields, intParam } from '../common.ts'
import { formatSeconds } from '../../i18n/format.ts'

/**
 * A slow node. It handles events one at a time, each takes `workMs`, and the rest are queued. Its timers are delayed by
 * the same amount.
 */
export const slowNode = {
  title: 'Slow node',
  sentence: params =>
    `At ${formatNodes(params['nodes'])}, processing each event takes ${formatSeconds(intParam(params, 'workMs'))} s.`,
  fields: { ...nodeFields, workMs: integerField('Time per event', 'ms', 100, 20_000, 3_000, 100) },
  presets: [
    { title: 'A slow leader', leaderlessTitle: 'A slow node', params: { nodes: ['leader'], workMs: 3_000 } },
    { title: 'An overloaded node', params: { nodes: ['any'], workMs: 8_000 } },
  ],
  ...standardDuration,
  compositionHelp:
    'Links work as before. If several apply, the slowest counts. A paused node processes nothing, and its timers are delayed from when it resumes; a crash empties the queue. When the fault ends, the node catches up at once.',
  node: (params, node) => (includesNode(params['nodes'], node) ? { workMs: intParam(params, 'workMs') } : null),
} as const satisfies Fault
