import type { Fault } from '../../sim/model/fault.ts'
import { ALL_LINKS, integerField, linkFields, percentParamAsPpm, selectsLink, standardDuration } from '../common.ts'

/** Duplication: some messages are delivered twice, each time with an independent latency. */
export const duplicate = {
  fields: { ...linkFields, share: integerField('%', 1, 100, 30) },
  presets: [{ id: 'everywhere', params: { ...ALL_LINKS, share: 33 } }],
  ...standardDuration,
  link: (params, from, to) =>
    selectsLink(params, from, to) ? { duplicatePpm: percentParamAsPpm(params, 'share') } : null,
} as const satisfies Fault
