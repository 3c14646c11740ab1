import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, nodeFields } from '../common.ts'

/** A power failure: a crash that also loses the writes that were not yet synced to disk. */
export const powerCut = {
  title: 'Power failure',
  sentence: params =>
    `Power failure at ${formatNodes(params['nodes'])}: memory and writes not yet synced to disk are lost.`,
  fields: nodeFields,
  presets: [
    { title: 'The leader loses power', leaderlessTitle: 'One node loses power', params: { nodes: ['leader'] } },
    { title: 'All lose power', params: { nodes: ['all'] } },
  ],
  defaultDurationMs: 20_000,
  durationMsMax: 30_000,
  canLastUntilHealed: false,
  needs: () => 'lost-writes',
  compositionHelp:
    'Acts as a crash. If a crash and a power failure overlap, the first counts: a node that is already down loses nothing more.',
  node: (params, node) => (includesNode(params['nodes'], node) ? { power: 'power-cut' } : null),
} as const satisfies Fault
