import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, selectsLink, standardDuration } from '../common.ts'

/** A partial partition: the links between the nodes in `from` and those in `to` drop all messages, both ways. */
export const link = {
  fields: linkFields,
  presets: [{ id: 'leader', params: { from: ['leader'], to: ['any-other'] } }],
  ...standardDuration,
  link: (params, from, to) =>
    selectsLink(params, from, to) || selectsLink(params, to, from) ? { partitioned: true } : null,
} as const satisfies Fault
