import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, formatNodes, standardDuration, nodeFields, intParam } from '../common.ts'

/** A clock that runs fast or slow. The accumulated offset remains after the fault ends. */
export const clockDrift = {
  title: 'Clock drift',
  sentence: params =>
    `At ${formatNodes(params['nodes'])}, the clock ${intParam(params, 'msPerSecond') < 0 ? 'loses' : 'gains'} ${Math.abs(intParam(params, 'msPerSecond'))} ms a second.`,
  fields: { ...nodeFields, msPerSecond: integerField('Gain per second', 'ms', -300, 300, 50) },
  presets: [
    { title: '5% fast', params: { nodes: ['any'], msPerSecond: 50 } },
    { title: '5% slow', params: { nodes: ['any'], msPerSecond: -50 } },
  ],
  ...standardDuration,
  compositionHelp:
    'Drifts add up, to 900 ms a second at most: a clock never stops. When the fault ends, the clock keeps its offset and runs at the correct rate.',
  needs: () => 'bent-clocks',
  clock: (params, node) =>
    includesNode(params['nodes'], node) ? { driftPpm: intParam(params, 'msPerSecond') * 1_000 } : null,
} as const satisfies Fault
