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
    `At ${formatNodes(params['nodes'])}, each thing that comes takes ${formatSeconds(intParam(params, 'workMs'))} s.`,
  fields: { ...nodeFields, workMs: integerField('Each thing takes', 'ms', 100, 20_000, 3_000, 100) },
  presets: [
    { title: 'A slow leader', leaderlessTitle: 'A slow node', params: { nodes: ['leader'], workMs: 3_000 } },
    { title: 'One sinks', params: { nodes: ['any'], workMs: 8_000 } },
  ],
  ...standardDuration,
  compositionHelp:
    'Links work as before. Of several, the longest counts. While the node is paused nothing is done, and its timers are late from its waking; a crash empties the queue. When it ends, the node catches up at once.',
  node: (params, node) => (includesNode(params['nodes'], node) ? { workMs: intParam(params, 'workMs') } : null),
} as const satisfies Fault
