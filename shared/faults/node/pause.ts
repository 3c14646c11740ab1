import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, nodeFields } from '../common.ts'
import { PAUSE_MS_MAX } from '../../sim/model/limits.ts'

/**
 * A process pause, as from garbage collection or a suspended laptop. The node handles nothing, incoming events are
 * queued, and the node is not notified of the pause.
 */
export const pause = {
  title: 'Pause',
  sentence: params => `Pause of ${formatNodes(params['nodes'])}: execution stops, and a paused node does not notice.`,
  fields: nodeFields,
  presets: [
    { title: 'A 45 s GC pause', params: { nodes: ['leader'] }, durationMs: 45_000 },
    { title: 'A short stall', params: { nodes: ['any'] }, durationMs: 10_000 },
  ],
  defaultDurationMs: 30_000,
  durationMsMax: PAUSE_MS_MAX,
  canLastUntilHealed: false,
  compositionHelp: 'Links work as before. On resuming, the node handles its queue in order, then its timers.',
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'pause' } : null),
} as const satisfies Fault
