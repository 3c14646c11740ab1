import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { formatNodes, includesNode, standardDuration, intParam } from '../common.ts'
import { formatSeconds } from '../../i18n/format.ts'

/** A partition that heals and returns periodically. */
export const flapping = {
  title: 'Flapping cut',
  sentence: params =>
    `The network between ${formatNodes(params['side'])} and the rest is cut for ${formatSeconds(intParam(params, 'everyMs'))} s and open for as long, over and over.`,
  fields: {
    side: { type: 'nodes', label: 'One side', proper: true },
    everyMs: integerField('Turns every', 'ms', 500, 60_000, 5_000, 500),
  },
  presets: [
    { title: 'The leader flaps', leaderlessTitle: 'One flaps', params: { side: ['leader'], everyMs: 5_000 } },
    { title: 'Halves flap', params: { side: ['half'], everyMs: 8_000 } },
  ],
  ...standardDuration,
  compositionHelp: 'As a cut while it is cut; it begins cut.',
  phaseMs: params => intParam(params, 'everyMs'),
  link: (params, from, to, { phase }) =>
    phase % 2 === 1 || includesNode(params['side'], from) === includesNode(params['side'], to)
      ? null
      : { partitioned: true },
} as const satisfies Fault
