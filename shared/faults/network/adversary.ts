import type { Fault } from '../../sim/model/fault.ts'
import { ALL_LINKS, linkFields, selectsLink, standardDuration } from '../common.ts'

/** A fault that lets the mission's adversary delay or drop each message. See `shared/sim/model/adversary.ts`. */
export const adversary = {
  fields: linkFields,
  presets: [{ id: 'everywhere', params: ALL_LINKS }],
  ...standardDuration,
  link: (params, from, to) => (selectsLink(params, from, to) ? { adversarial: true } : null),
} as const satisfies Fault
