import type { Fault } from '../../sim/model/fault.ts'
import { formatNodes, includesNode, standardDuration } from '../common.ts'

/** A symmetric partition between one set of nodes and the rest. */
export const partition = {
  title: 'Cut the network',
  sentence: params => `Nothing passes between ${formatNodes(params['side'])} and the rest.`,
  fields: { side: { type: 'nodes', label: 'One side', proper: true } },
  presets: [
    { title: 'In halves', params: { side: ['half'] } },
    { title: 'Isolate the leader', leaderlessTitle: null, params: { side: ['leader'] } },
    { title: 'Isolate one', params: { side: ['any'] } },
    { title: 'Leader in the minority', leaderlessTitle: null, params: { side: ['leaders-minority'] } },
    { title: 'Leader in the majority', leaderlessTitle: null, params: { side: ['leaders-majority'] } },
  ],
  ...standardDuration,
  compositionHelp:
    'A cut comes first: what is cut is neither lost again, nor copied, nor delayed. What is under way when the cut begins is lost if it is still cut when it would arrive.',
  link: (params, from, to) =>
    includesNode(params['side'], from) === includesNode(params['side'], to) ? null : { partitioned: true },
} as const satisfies Fault
