import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, ALL_LINKS, standardDuration, LEADER_LINKS, selectsLink, formatLinks } from '../common.ts'

/** A fault that buffers messages on a link and delivers them all at once, in order, when it ends. */
export const hold = {
  title: 'Hold, then release',
  sentence: params => `Messages ${formatLinks(params)} are kept back, and all arrive at once when this is over.`,
  fields: linkFields,
  presets: [
    { title: 'Hold everything', params: ALL_LINKS },
    { title: 'Hold what the leader says', leaderlessTitle: 'Hold what one says', params: LEADER_LINKS },
  ],
  ...standardDuration,
  compositionHelp:
    'On arrival, after a cut: what is cut is lost, not held. Released messages meet whatever acts on the link then. At most 512 wait on a link.',
  link: (params, from, to) => (selectsLink(params, from, to) ? { hold: true } : null),
} as const satisfies Fault
