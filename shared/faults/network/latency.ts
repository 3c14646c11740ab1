import type { Fault, FaultParams } from '../../sim/model/fault.ts'
import type { LatencyDistribution } from '../../sim/model/types.ts'
import {
  ALL_LINKS,
  integerField,
  intParam,
  LEADER_LINKS,
  linkFields,
  percentParamAsPpm,
  selectsLink,
  standardDuration,
} from '../common.ts'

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
  fields: {
    ...linkFields,
    extraMs: integerField('ms', 1, 40_000, defaults.extraMs),
    spreadMs: integerField('ms', 0, 20_000, defaults.spreadMs),
    share: integerField('%', 1, 100, defaults.share),
    shape: { type: 'choice', options: SHAPES },
    correlation: integerField('%', 0, 99, defaults.correlation),
  },
  presets: [
    { id: 'slowNotDead', params: { ...LEADER_LINKS, ...defaults, extraMs: 35_000, spreadMs: 2_000 } },
    { id: 'everywhere', params: { ...ALL_LINKS, ...defaults, extraMs: 4_000 } },
    { id: 'heavyTail', params: { ...ALL_LINKS, ...defaults, extraMs: 1_000, spreadMs: 5_000, shape: 'pareto' } },
    {
      id: 'bursts',
      params: { ...ALL_LINKS, ...defaults, extraMs: 4_000, spreadMs: 4_000, shape: 'exponential', correlation: 90 },
    },
  ],
  fixedInForm: { shape: defaults.shape, correlation: defaults.correlation },
  ...standardDuration,
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? {
          latency: distributionOf(params),
          latencyPpm: percentParamAsPpm(params, 'share'),
          correlationPpm: percentParamAsPpm(params, 'correlation'),
        }
      : null,
} as const satisfies Fault
