import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, selectsLink, standardDuration } from '../common.ts'

/** A fault that buffers messages on a link and delivers them all at once, in order, when it ends. */
export const hold = {
  fields: linkFields,
  ...standardDuration,
  link: (params, from, to) => (selectsLink(params, from, to) ? { hold: true } : null),
} as const satisfies Fault
