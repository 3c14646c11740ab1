import type { Fault } from '../../sim/model/fault.ts'
import { between, everyLink, lasting, LEADER_LINKS, names, formatLinks } from '../common.ts'

/** A fault that buffers messages on a link and delivers them all at once, in order, when it ends. */
export const hold = {
  title: 'Hold, then release',
  sentence: params => `Messages ${formatLinks(params)} are kept back, and all arrive at once when this is over.`,
  fields: between,
  presets: [
    { title: 'Hold everything', params: everyLink },
    { title: 'Hold what the leader says', leaderlessTitle: 'Hold what one says', params: LEADER_LINKS },
  ],
  ...lasting,
  compositionHelp:
    'On arrival, after a cut: what is cut is lost, not held. Released messages meet whatever acts on the link then. At most 512 wait on a link.',
  link: (params, from, to) => (names(params, from, to) ? { hold: true } : null),
} as const satisfies Fault
