import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, integerField, intParam, nodeFields, standardDuration } from '../common.ts'

/** A single jump of a node's clock. The offset remains after the fault ends. */
export const clockBump = {
  fields: { ...nodeFields, byMs: integerField('ms', -60_000, 60_000, 10_000, 100) },
  sentenceValues: params => ({ isBack: intParam(params, 'byMs') < 0, jumpMs: Math.abs(intParam(params, 'byMs')) }),
  presets: [
    { id: 'ahead', params: { nodes: ['any'], byMs: 30_000 } },
    { id: 'back', params: { nodes: ['any'], byMs: -30_000 } },
    { id: 'half', params: { nodes: ['half'], byMs: -30_000 } },
  ],
  ...standardDuration,
  needs: () => 'bent-clocks',
  clock: (params, node) => (includesNode(params['nodes'], node) ? { shiftMs: intParam(params, 'byMs') } : null),
} as const satisfies Fault
