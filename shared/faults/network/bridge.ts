import type { Fault } from '../../sim/model/fault.ts'
import { paramValidator, formatNodes, includesNode, standardDuration } from '../common.ts'

/** A partial partition: two sides cannot reach each other, but one node reaches both. */
export const bridge = {
  title: 'Bridge',
  sentence: params => `Only ${String(params['bridge'])} connects ${formatNodes(params['side'])} with the rest.`,
  fields: { bridge: { type: 'node', label: 'The bridge' }, side: { type: 'nodes', label: 'One side', proper: true } },
  presets: [
    {
      title: 'The leader is the bridge',
      leaderlessTitle: 'One node is the bridge',
      params: { bridge: 'leader', side: ['half-of-others'] },
    },
  ],
  ...standardDuration,
  compositionHelp: 'Acts as a partition between the two sides.',
  validator: paramValidator(
    {
      'bridge-on-a-side': 'The bridge cannot be on either side.',
      'bridge-to-nobody': 'At least one node must be on the other side of the bridge.',
    },
    (params, ids) =>
      includesNode(params['side'], String(params['bridge']))
        ? 'bridge-on-a-side'
        : (params['side'] as readonly unknown[]).length > ids.length - 2
          ? 'bridge-to-nobody'
          : null,
  ),
  link: (params, from, to) =>
    from === params['bridge'] ||
    to === params['bridge'] ||
    includesNode(params['side'], from) === includesNode(params['side'], to)
      ? null
      : { partitioned: true },
} as const satisfies Fault
