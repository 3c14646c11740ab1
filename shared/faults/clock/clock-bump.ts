import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, standardDuration, nodeFields, intParam } from '../common.ts'
import { formatSeconds } from '../../i18n/format.ts'

/** A single jump of a node's clock. The offset remains after the fault ends. */
export const clockBump = {
  title: 'Clock jump',
  sentence: params =>
    `At ${formatNodes(params['nodes'])}, the clock jumps ${intParam(params, 'byMs') < 0 ? 'back' : 'ahead'} by ${formatSeconds(Math.abs(intParam(params, 'byMs')))} s.`,
  fields: { ...nodeFields, byMs: integerField('By', 'ms', -60_000, 60_000, 10_000, 100) },
  presets: [
    { title: '10 s ahead', params: { nodes: ['any'], byMs: 10_000 } },
    { title: '10 s back', params: { nodes: ['any'], byMs: -10_000 } },
  ],
  ...standardDuration,
  compositionHelp:
    'Jumps add up, and drift continues from the new time. The offset remains after the fault ends, until you undo it or set all clocks. A clock never shows less than 0.',
  needs: () => 'bent-clocks',
  clock: (params, node) => (includesNode(params['nodes'], node) ? { shiftMs: intParam(params, 'byMs') } : null),
} as const satisfies Fault
