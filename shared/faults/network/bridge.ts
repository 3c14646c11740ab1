import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, standardDuration } from '../common.ts'

/** A partial partition: two sides cannot reach each other, but one node reaches both. */
export const bridge = {
  fields: { bridge: { type: 'node' }, side: { type: 'nodes', proper: true } },
  presets: [
    { id: 'leader', params: { bridge: 'leader', side: ['half-of-others'] } },
    { id: 'follower', params: { bridge: 'any-other', side: ['leader'] } },
  ],
  ...standardDuration,
  validate: (params, ids) =>
    includesNode(params['side'], String(params['bridge']))
      ? 'bridge-on-a-side'
      : (params['side'] as readonly unknown[]).length > ids.length - 2
        ? 'bridge-to-nobody'
        : null,
  link: (params, from, to) =>
    from === params['bridge'] ||
    to === params['bridge'] ||
    includesNode(params['side'], from) === includesNode(params['side'], to)
      ? null
      : { partitioned: true },
} as const satisfies Fault
