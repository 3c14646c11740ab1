import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, formatNodes, standardDuration, selectsLink } from '../common.ts'

/** An asymmetric partition: messages are dropped in one direction only. */
export const oneWay = {
  title: 'Cut one way',
  sentence: params =>
    `Nothing from ${formatNodes(params['from'])} reaches ${formatNodes(params['to'])}. The way back is open.`,
  fields: linkFields,
  presets: [
    {
      title: 'The leader is not heard',
      leaderlessTitle: 'One is not heard',
      params: { from: ['leader'], to: ['others'] },
    },
    {
      title: 'The leader hears nobody',
      leaderlessTitle: 'One hears nobody',
      params: { from: ['others'], to: ['leader'] },
    },
    { title: 'One link', params: { from: ['any-other'], to: ['leader'] } },
  ],
  ...standardDuration,
  compositionHelp: 'As a cut, for one direction.',
  link: (params, from, to) => (selectsLink(params, from, to) ? { partitioned: true } : null),
} as const satisfies Fault
