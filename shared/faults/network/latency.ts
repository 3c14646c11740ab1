import { integerField } from '../../sim/model/fields.ts'
import type { Fault, FaultParams } from '../../sim/model/fault.ts'
import type { LatencyDistribution } from '../../sim/model/types.ts'
import { between, everyLink, lasting, LEADER_LINKS, names, ppm, formatLinks, whole } from '../common.ts'
import { inSeconds } from '../../i18n/format.ts'

const SHAPES = ['constant', 'uniform', 'normal', 'exponential', 'log-normal', 'pareto'] as const
type Shape = (typeof SHAPES)[number]

/**
 * Returns the distribution of the extra latency, with median `extraMs`. `spreadMs` is the half-width of a uniform
 * distribution; for the others it is the distance from the median to the 84th percentile.
 */
function shapeOf(params: FaultParams): LatencyDistribution {
  const medianMs = whole(params, 'extraMs')
  const spreadMs = whole(params, 'spreadMs')
  const shape = SHAPES.find(one => one === params['shape']) ?? ('constant' satisfies Shape)
  if (shape === 'constant') return { shape, ms: medianMs }
  if (shape === 'uniform')
    return { shape, leastMs: Math.max(0, medianMs - spreadMs), mostMs: medianMs + Math.min(spreadMs, medianMs) }
  return { shape: 'tail', of: shape, medianMs, spreadMs }
}

const slow = { extraMs: 2_500, spreadMs: 1_000, share: 100, shape: 'log-normal', correlation: 0 } as const

/** Extra one-way latency for some or all messages, which can make a live node look dead. */
export const latency = {
  title: 'Slow links',
  sentence: params =>
    `${whole(params, 'share') === 100 ? `Messages ${formatLinks(params)}` : `Of the messages ${formatLinks(params)}, ${whole(params, 'share')}%`} take about ${inSeconds(whole(params, 'extraMs'))} s longer, one way.`,
  fields: {
    ...between,
    extraMs: integerField('Extra, one way', 'ms', 1, 40_000, slow.extraMs),
    spreadMs: integerField('Spread', 'ms', 0, 20_000, slow.spreadMs),
    share: integerField('Share of messages', '%', 1, 100, slow.share),
    shape: { type: 'choice', options: SHAPES, label: 'Shape' },
    correlation: integerField('How alike from second to second', '%', 0, 99, slow.correlation),
  },
  presets: [
    { title: 'Slow, not dead', params: { ...LEADER_LINKS, ...slow, extraMs: 25_000, spreadMs: 5_000, share: 30 } },
    { title: 'Slow everywhere', params: { ...everyLink, ...slow } },
    { title: 'Heavy tail', params: { ...everyLink, ...slow, extraMs: 500, spreadMs: 1_500, shape: 'pareto' } },
    { title: 'Spells of delay', params: { ...everyLink, ...slow, shape: 'exponential', correlation: 90 } },
  ],
  ...lasting,
  compositionHelp:
    "Extra latencies add up, on top of the link's own; each is drawn for itself. It is one way: for a slow way back choose both directions.",
  link: (params, from, to) =>
    names(params, from, to)
      ? { latency: shapeOf(params), latencyPpm: ppm(params, 'share'), correlationPpm: ppm(params, 'correlation') }
      : null,
} as const satisfies Fault
