import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, nodeFields } from '../common.ts'

/** A power failure: a crash that also loses the writes that were not yet synced to disk. */
export const powerCut = {
  title: 'Crash, last write lost',
  sentence: params =>
    `Power cut at ${formatNodes(params['nodes'])}: memory is lost, and what was not yet synced to the disk.`,
  fields: nodeFields,
  presets: [
    { title: 'The leader loses power', leaderlessTitle: 'One loses power', params: { nodes: ['leader'] } },
    { title: 'All lose power', params: { nodes: ['all'] } },
  ],
  defaultDurationMs: 20_000,
  durationMsMax: 30_000,
  canLastUntilHealed: false,
  needs: () => 'lost-writes',
  compositionHelp:
    'As a crash. Of a crash and a power cut the first one counts: a node that is down already has nothing left to lose.',
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'power-cut' } : null),
} as const satisfies Fault
