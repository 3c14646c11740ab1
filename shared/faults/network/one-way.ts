import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, formatNodes, standardDuration, selectsLink } from '../common.ts'

/** An asymmetric partition: messages are dropped in one direction only. */
export const oneWay = {
  title: 'One-way partition',
  sentence: params =>
    `Nothing from ${formatNodes(params['from'])} reaches ${formatNodes(params['to'])}. The reverse direction works.`,
  fields: linkFields,
  presets: [
    {
      title: 'The leader cannot send',
      leaderlessTitle: 'One node cannot send',
      params: { from: ['leader'], to: ['others'] },
    },
    {
      title: 'The leader cannot receive',
      leaderlessTitle: 'One node cannot receive',
      params: { from: ['others'], to: ['leader'] },
    },
    { title: 'One link', params: { from: ['any-other'], to: ['leader'] } },
  ],
  ...standardDuration,
  compositionHelp: 'Acts as a partition in one direction.',
  link: (params, from, to) => (selectsLink(params, from, to) ? { partitioned: true } : null),
} as const satisfies Fault
