import { integerField } from '../../sim/model/fields.ts'
import type { Fault, FaultParams } from '../../sim/model/fault.ts'
import type { LatencyDistribution } from '../../sim/model/types.ts'
import {
  linkFields,
  ALL_LINKS,
  standardDuration,
  LEADER_LINKS,
  selectsLink,
  percentParamAsPpm,
  formatLinks,
  intParam,
} from '../common.ts'
import { formatSeconds } from '../../i18n/format.ts'

const SHAPES = ['constant', 'uniform', 'normal', 'exponential', 'log-normal', 'pareto'] as const
type DistributionName = (typeof SHAPES)[number]

/**
 * Returns the distribution of the extra latency, with median `extraMs`. `spreadMs` is the half-width of a uniform
 * distribution; for the others it is the distance from the median to the 84th percentile.
 */
function distributionOf(params: FaultParams): LatencyDistribution {
  const medianMs = intParam(params, 'extraMs')
  const spreadMs = intParam(params, 'spreadMs')
  const shape = SHAPES.find(name => name === params['shape']) ?? ('constant' satisfies DistributionName)
  if (shape === 'constant') return { shape, ms: medianMs }
  if (shape === 'uniform')
    return { shape, minMs: Math.max(0, medianMs - spreadMs), maxMs: medianMs + Math.min(spreadMs, medianMs) }
  return { shape: 'tail', of: shape, medianMs, spreadMs }
}

const defaults = { extraMs: 2_500, spreadMs: 1_000, share: 100, shape: 'log-normal', correlation: 0 } as const

/** Extra one-way latency for some or all messages, which can make a live node look dead. */
export const latency = {
  title: 'Slow links',
  sentence: params =>
    `${intParam(params, 'share') === 100 ? `Messages ${formatLinks(params)}` : `Of the messages ${formatLinks(params)}, ${intParam(params, 'share')}%`} take about ${formatSeconds(intParam(params, 'extraMs'))} s longer, one way.`,
  fields: {
    ...linkFields,
    extraMs: integerField('Extra delay, one way', 'ms', 1, 40_000, defaults.extraMs),
    spreadMs: integerField('Jitter', 'ms', 0, 20_000, defaults.spreadMs),
    share: integerField('Share of messages', '%', 1, 100, defaults.share),
    shape: { type: 'choice', options: SHAPES, label: 'Distribution' },
    correlation: integerField('Correlation between seconds', '%', 0, 99, defaults.correlation),
  },
  presets: [
    { title: 'Slow, not dead', params: { ...LEADER_LINKS, ...defaults, extraMs: 25_000, spreadMs: 5_000, share: 30 } },
    { title: 'Slow everywhere', params: { ...ALL_LINKS, ...defaults } },
    { title: 'Heavy tail', params: { ...ALL_LINKS, ...defaults, extraMs: 500, spreadMs: 1_500, shape: 'pareto' } },
    { title: 'Bursts of delay', params: { ...ALL_LINKS, ...defaults, shape: 'exponential', correlation: 90 } },
  ],
  ...standardDuration,
  compositionHelp:
    "Extra latencies add up, on top of the link's own; each is drawn independently. The delay is one-way: choose both directions to slow replies too.",
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? {
          latency: distributionOf(params),
          latencyPpm: percentParamAsPpm(params, 'share'),
          correlationPpm: percentParamAsPpm(params, 'correlation'),
        }
      : null,
} as const satisfies Fault
