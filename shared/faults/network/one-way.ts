import type { Fault } from '../../sim/model/fault.ts'
import { includesNode, linkFields, selectsLink, standardDuration, toNodeList } from '../common.ts'

/** An asymmetric partition: messages are dropped in one direction only. */
export const oneWay = {
  fields: linkFields,
  sentenceValues: params => ({ isOneWay: !toNodeList(params['from']).some(node => includesNode(params['to'], node)) }),
  presets: [
    { id: 'cannotSend', params: { from: ['leader'], to: ['others'] } },
    { id: 'cannotReceive', params: { from: ['others'], to: ['leader'] } },
    { id: 'oneLink', params: { from: ['leader'], to: ['any-other'] } },
    { id: 'holder', params: { from: ['holder'], to: ['all'] } },
    { id: 'bank', params: { from: ['bank'], to: ['all'] } },
    { id: 'timeMasters', params: { from: ['bot-only'], to: ['all'] } },
  ],
  ...standardDuration,
  link: (params, from, to) => (selectsLink(params, from, to) ? { partitioned: true } : null),
} as const satisfies Fault
