import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, integerField, intParam, nodeFields, standardDuration } from '../common.ts'

/** A clock that runs fast or slow. The accumulated offset remains after the fault ends. */
export const clockDrift = {
  fields: { ...nodeFields, msPerSecond: integerField('ms', -300, 300, 50) },
  sentenceValues: params => ({
    isSlow: intParam(params, 'msPerSecond') < 0,
    driftMs: Math.abs(intParam(params, 'msPerSecond')),
  }),
  presets: [
    { id: 'fast', params: { nodes: ['any'], msPerSecond: 50 } },
    { id: 'slow', params: { nodes: ['any'], msPerSecond: -50 } },
  ],
  ...standardDuration,
  needs: () => 'bent-clocks',
  clock: (params, node) =>
    includesNode(params['nodes'], node) ? { driftPpm: intParam(params, 'msPerSecond') * 1_000 } : null,
} as const satisfies Fault
