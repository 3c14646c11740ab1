import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { formatNodes, includesNode, standardDuration, intParam } from '../common.ts'
import { formatSeconds } from '../../i18n/format.ts'

/** A partition that heals and returns periodically. */
export const flapping = {
  title: 'Flapping partition',
  sentence: params =>
    `The network between ${formatNodes(params['side'])} and the rest is partitioned for ${formatSeconds(intParam(params, 'everyMs'))} s, then connected for as long, repeatedly.`,
  fields: {
    side: { type: 'nodes', label: 'One side', proper: true },
    everyMs: integerField('Switches every', 'ms', 500, 60_000, 5_000, 500),
  },
  presets: [
    { title: 'The leader flaps', leaderlessTitle: 'One node flaps', params: { side: ['leader'], everyMs: 5_000 } },
    { title: 'Halves flap', params: { side: ['half'], everyMs: 8_000 } },
  ],
  ...standardDuration,
  compositionHelp: 'Acts as a partition while the links are down. They start down.',
  phaseMs: params => intParam(params, 'everyMs'),
  link: (params, from, to, { phase }) =>
    phase % 2 === 1 || includesNode(params['side'], from) === includesNode(params['side'], to)
      ? null
      : { partitioned: true },
} as const satisfies Fault
