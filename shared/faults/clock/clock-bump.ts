import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { includes, formatNodes, lasting, someNodes, whole } from '../common.ts'
import { inSeconds } from '../../i18n/format.ts'

/** A single jump of a node's clock. The offset remains after the fault ends. */
export const clockBump = {
  title: 'Bump a clock',
  sentence: params =>
    `At ${formatNodes(params['nodes'])}, the clock jumps ${whole(params, 'byMs') < 0 ? 'back' : 'ahead'} by ${inSeconds(Math.abs(whole(params, 'byMs')))} s.`,
  fields: { ...someNodes, byMs: integerField('By', 'ms', -60_000, 60_000, 10_000, 100) },
  presets: [
    { title: '10 s ahead', params: { nodes: ['any'], byMs: 10_000 } },
    { title: '10 s back', params: { nodes: ['any'], byMs: -10_000 } },
  ],
  ...lasting,
  compositionHelp:
    'Shifts add up, and drift goes on from there. When it ends the clock stays bent: undo bends it back, and so does setting all clocks. A clock never shows less than 0.',
  needs: () => 'bent-clocks',
  clock: (params, node) => (includes(params['nodes'], node) ? { shiftMs: whole(params, 'byMs') } : null),
} as const satisfies Fault
