import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, integerField, intParam, standardDuration } from '../common.ts'

/** A partition that heals and returns periodically. */
export const flapping = {
  fields: {
    side: { type: 'nodes', proper: true },
    everyMs: integerField('ms', 500, 60_000, 5_000, 500),
  },
  presets: [
    { id: 'fast', params: { side: ['leader'], everyMs: 5_000 } },
    { id: 'slow', params: { side: ['leader'], everyMs: 25_000 } },
  ],
  ...standardDuration,
  phaseMs: params => intParam(params, 'everyMs'),
  link: (params, from, to, { phase }) =>
    phase % 2 === 1 || includesNode(params['side'], from) === includesNode(params['side'], to)
      ? null
      : { partitioned: true },
} as const satisfies Fault
