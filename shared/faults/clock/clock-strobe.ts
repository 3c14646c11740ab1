import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, standardDuration, nodeFields, intParam } from '../common.ts'
import { formatSeconds } from '../../i18n/format.ts'

/** A clock that jumps ahead and back periodically. */
export const clockStrobe = {
  title: 'Oscillating clock',
  sentence: params =>
    `At ${formatNodes(params['nodes'])}, the clock jumps by ${formatSeconds(intParam(params, 'byMs'))} s and back again every ${formatSeconds(intParam(params, 'everyMs'))} s.`,
  fields: {
    ...nodeFields,
    byMs: integerField('By', 'ms', 100, 60_000, 4_000, 100),
    everyMs: integerField('Switches every', 'ms', 200, 30_000, 2_000, 100),
  },
  presets: [{ title: '4 s, every 2 s', params: { nodes: ['any'], byMs: 4_000, everyMs: 2_000 } }],
  ...standardDuration,
  compositionHelp: 'Jumps add up. The clock jumps ahead first, and the offset is removed when the fault ends.',
  needs: () => 'bent-clocks',
  phaseMs: params => intParam(params, 'everyMs'),
  clock: (params, node, { phase }) =>
    includesNode(params['nodes'], node)
      ? { shiftMs: phase % 2 === 0 ? intParam(params, 'byMs') : 0, revertsOnEnd: true }
      : null,
} as const satisfies Fault
