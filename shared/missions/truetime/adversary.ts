// The network that looks for mistakes in `truetime`. With symmetric delays true time stays near the middle of every
// interval, and a guess is as good as a bound. Here a fast clock's polls are slow on their way out, which puts its
// `latest` far ahead, and a slow clock's on their way back, which leaves its `earliest` far behind. An early commit
// shows at the first kind of node, and a low timestamp at the second. Every interval still contains true time.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import { delayBy, observeNode } from '../kit/stages.ts'
import type { TrueTimeTypes } from './state.ts'

const REPLY_DELAY_MS = 5_000
/** A request is delayed for as long as its reply still arrives before the node polls again. */
const RETRY_MARGIN_MS = 7_000

/** Delays one direction of each poll, so that true time lies near one end of the node's interval. */
export function adversary(arrival: AdversaryContext<TrueTimeTypes>): AdversaryVerdict {
  const { body, from, to, cluster } = arrival
  const { self, clock } = observeNode(cluster, body.kind === 'time-request' ? from : to)
  if (body.kind === 'time-request' && clock.driftPpm > 0)
    return delayBy(arrival, self.timings.retryMs - RETRY_MARGIN_MS)
  return delayBy(arrival, body.kind === 'time-reply' && clock.driftPpm < 0 ? REPLY_DELAY_MS : 0)
}
