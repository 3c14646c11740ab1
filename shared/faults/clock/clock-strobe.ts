import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, integerField, intParam, nodeFields, standardDuration } from '../common.ts'

/** A clock that jumps ahead and back periodically. */
export const clockStrobe = {
  fields: {
    ...nodeFields,
    byMs: integerField('ms', 100, 60_000, 4_000, 100),
    everyMs: integerField('ms', 200, 30_000, 2_000, 100),
  },
  ...standardDuration,
  needs: () => 'bent-clocks',
  phaseMs: params => intParam(params, 'everyMs'),
  clock: (params, node, { phase }) =>
    includesNode(params['nodes'], node)
      ? { shiftMs: phase % 2 === 0 ? intParam(params, 'byMs') : 0, revertsOnEnd: true }
      : null,
} as const satisfies Fault
