import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { includes, formatNodes, lasting, someNodes, whole } from '../common.ts'
import { inSeconds } from '../../i18n/format.ts'

/** A clock that jumps ahead and back periodically. */
export const clockStrobe = {
  title: 'Strobe a clock',
  sentence: params =>
    `At ${formatNodes(params['nodes'])}, the clock jumps by ${inSeconds(whole(params, 'byMs'))} s and back again every ${inSeconds(whole(params, 'everyMs'))} s.`,
  fields: {
    ...someNodes,
    byMs: integerField('By', 'ms', 100, 60_000, 4_000, 100),
    everyMs: integerField('Turns every', 'ms', 200, 30_000, 2_000, 100),
  },
  presets: [{ title: '4 s, every 2 s', params: { nodes: ['any'], byMs: 4_000, everyMs: 2_000 } }],
  ...lasting,
  compositionHelp: 'Shifts add up. It begins ahead, and is taken back however it ends.',
  needs: () => 'bent-clocks',
  phaseMs: params => whole(params, 'everyMs'),
  clock: (params, node, { phase }) =>
    includes(params['nodes'], node)
      ? { shiftMs: phase % 2 === 0 ? whole(params, 'byMs') : 0, revertsOnEnd: true }
      : null,
} as const satisfies Fault
