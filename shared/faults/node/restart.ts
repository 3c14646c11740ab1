import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, nodeFields } from '../common.ts'

/** A crash that ends before most peers detect it. Memory is still lost. */
export const restart = {
  title: 'Restart',
  sentence: params => `Restart of ${formatNodes(params['nodes'])}: memory is lost, the disk is kept.`,
  fields: nodeFields,
  presets: [
    { title: 'Restart the leader', leaderlessTitle: 'Restart one node', params: { nodes: ['leader'] } },
    { title: 'Restart all', params: { nodes: ['all'] } },
  ],
  defaultDurationMs: 1_000,
  durationMsMax: 5_000,
  canLastUntilHealed: false,
  compositionHelp: 'Acts as a crash.',
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'crash' } : null),
} as const satisfies Fault
