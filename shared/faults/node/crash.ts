import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, nodeFields } from '../common.ts'

/** A process crash. Memory and inbox are lost. The machine stays up, so even unsynced writes reach the disk. */
export const crash = {
  title: 'Crash',
  sentence: params => `Crash of ${formatNodes(params['nodes'])}: memory is lost, the disk is kept.`,
  fields: nodeFields,
  presets: [
    { title: 'Crash the leader', leaderlessTitle: 'Crash one node', params: { nodes: ['leader'] } },
    { title: 'Crash a minority', params: { nodes: ['minority'] } },
  ],
  // Long enough for the rules to detect the crash. A shorter one would not test them.
  defaultDurationMs: 30_000,
  // Limited because the student is idle while the node is down.
  durationMsMax: 30_000,
  canLastUntilHealed: false,
  compositionHelp:
    'A crash overrides a pause. Messages to a crashed node are lost. The node restarts when its last crash ends.',
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'crash' } : null),
} as const satisfies Fault
