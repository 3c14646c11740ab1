// Tracks the page latencies of a whole cluster, for the p99 metric. Each change of policy starts a new sample. A
// request that ends without a complete page counts with the client's whole deadline. Otherwise giving up early would
// be the best way to a low p99.

import type { Fact } from '../../sim/model/facts.ts'
import { createHistogram, percentileMs, recordDuration } from '../../sim/model/histogram.ts'
import type { RequestId } from '../../sim/model/types.ts'
import { CLIENT_DEADLINE_MS } from './state.ts'
import type { LatencyBudgetTypes } from './state.ts'

/** The number of latest pages that are kept as latency samples. Five of them are then slower than the p99. */
const SAMPLES_MAX = 500
/** With fewer pages than this, the p99 is simply the maximum. */
const P99_SAMPLES_MIN = 100

export interface LatencyTracker {
  /** Each client's pending request, if it arrived under the current policy. */
  pending: { [client: string]: RequestId }
  /** Latencies in ms, oldest first. */
  samples: number[]
}

export const createLatencyTracker = (): LatencyTracker => ({ pending: {}, samples: [] })

function addSample({ samples }: LatencyTracker, latencyMs: number): void {
  samples.push(latencyMs)
  if (samples.length > SAMPLES_MAX) samples.shift()
}

/** Updates the tracker with the next fact. */
export function trackLatency(tracker: LatencyTracker, fact: Fact<LatencyBudgetTypes>): void {
  switch (fact.kind) {
    case 'asked':
    case 'requested':
      tracker.pending[fact.client] = fact.request
      return
    case 'replied':
    case 'expired': {
      if (tracker.pending[fact.client] !== fact.request) return
      delete tracker.pending[fact.client]
      const latencyMs = fact.kind === 'replied' && fact.reply.kind === 'complete' ? fact.tookMs : CLIENT_DEADLINE_MS
      addSample(tracker, latencyMs)
      return
    }
    case 'unreachable':
      delete tracker.pending[fact.client]
      addSample(tracker, CLIENT_DEADLINE_MS)
      return
    case 'chosen':
      tracker.samples = []
      tracker.pending = {}
      return
    default:
  }
}

/** Returns the p99 latency under the current policy in ms, or null if too few pages have been measured. */
export function p99LatencyMs({ samples }: LatencyTracker): number | null {
  if (samples.length < P99_SAMPLES_MIN) return null
  const histogram = createHistogram()
  for (const latencyMs of samples) recordDuration(histogram, latencyMs)
  return percentileMs(histogram, 99)
}
