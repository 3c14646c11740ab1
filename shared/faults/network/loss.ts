import type { Fault } from '../../sim/model/fault.ts'
import {
  ALL_LINKS,
  integerField,
  LEADER_LINKS,
  linkFields,
  percentParamAsPpm,
  selectsLink,
  standardDuration,
} from '../common.ts'

/** Message loss with a fixed probability, independently for each message. */
export const loss = {
  fields: { ...linkFields, share: integerField('%', 1, 100, 20) },
  presets: [
    { id: 'everywhere', params: { ...ALL_LINKS, share: 10 } },
    { id: 'leader', params: { ...LEADER_LINKS, share: 50 } },
  ],
  ...standardDuration,
  link: (params, from, to) => (selectsLink(params, from, to) ? { lossPpm: percentParamAsPpm(params, 'share') } : null),
} as const satisfies Fault
