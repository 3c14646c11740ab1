import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, ALL_LINKS, standardDuration, LEADER_LINKS, selectsLink, formatLinks } from '../common.ts'

/** A fault that buffers messages on a link and delivers them all at once, in order, when it ends. */
export const hold = {
  title: 'Hold, then release',
  sentence: params => `Messages ${formatLinks(params)} are held, and all arrive at once when the fault ends.`,
  fields: linkFields,
  presets: [
    { title: 'Hold everything', params: ALL_LINKS },
    { title: "Hold the leader's messages", leaderlessTitle: "Hold one node's messages", params: LEADER_LINKS },
  ],
  ...standardDuration,
  compositionHelp:
    'Applies on arrival, after partitions: a blocked message is lost, not held. Released messages are subject to the faults active then. At most 512 wait on a link.',
  link: (params, from, to) => (selectsLink(params, from, to) ? { hold: true } : null),
} as const satisfies Fault
