import type { Fault } from '../../sim/model/fault.ts'
import { formatNodes, includesNode, standardDuration } from '../common.ts'

/** A symmetric partition between one set of nodes and the rest. */
export const partition = {
  title: 'Partition',
  sentence: params => `A partition separates ${formatNodes(params['side'])} from the rest.`,
  fields: { side: { type: 'nodes', label: 'One side', proper: true } },
  presets: [
    { title: 'In halves', params: { side: ['half'] } },
    { title: 'Isolate the leader', leaderlessTitle: null, params: { side: ['leader'] } },
    { title: 'Isolate one node', params: { side: ['any'] } },
    { title: 'Leader in the minority', leaderlessTitle: null, params: { side: ['leaders-minority'] } },
    { title: 'Leader in the majority', leaderlessTitle: null, params: { side: ['leaders-majority'] } },
  ],
  ...standardDuration,
  compositionHelp:
    'A partition applies first: other faults do not affect a blocked message. A message already in flight is lost if the partition is still there when it would arrive.',
  link: (params, from, to) =>
    includesNode(params['side'], from) === includesNode(params['side'], to) ? null : { partitioned: true },
} as const satisfies Fault
