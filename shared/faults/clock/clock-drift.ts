import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { includes, formatNodes, lasting, someNodes, whole } from '../common.ts'

/** A clock that runs fast or slow. The accumulated offset remains after the fault ends. */
export const clockDrift = {
  title: 'Let a clock drift',
  sentence: params =>
    `At ${formatNodes(params['nodes'])}, the clock ${whole(params, 'msPerSecond') < 0 ? 'loses' : 'gains'} ${Math.abs(whole(params, 'msPerSecond'))} ms a second.`,
  fields: { ...someNodes, msPerSecond: integerField('Gains, each second', 'ms', -300, 300, 50) },
  presets: [
    { title: '5% fast', params: { nodes: ['any'], msPerSecond: 50 } },
    { title: '5% slow', params: { nodes: ['any'], msPerSecond: -50 } },
  ],
  ...lasting,
  compositionHelp:
    'Drifts add up, to 900 ms a second at most: a clock never stops. When it ends the clock runs true again, from where it is.',
  needs: () => 'bent-clocks',
  clock: (params, node) =>
    includes(params['nodes'], node) ? { driftPpm: whole(params, 'msPerSecond') * 1_000 } : null,
} as const satisfies Fault
