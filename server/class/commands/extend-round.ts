// A recording's header, which holds the round's duration, is written only once, so an extension is recorded as an
// input. The fault plan was fitted to the original duration and adds no faults for the extra time.

import { minutesMost, simulatedMs } from '#shared/classroom/round-length.ts'
import { hasRoomFor } from '../../round/cluster/replay-share.ts'
import type { Round } from '../../round/round.ts'
import type { Asked } from '../../round/round-log.ts'

/**
 * Gives a round one more minute by the wall's clock; null when that is in the recording of every cluster, else why
 * not. The input names the new end, so two instructors who ask at the same moment add one minute together.
 */
export async function extend(round: Round, asked: Asked): Promise<string | null> {
  const { clusters } = round
  const [first] = clusters
  // One timer holds for the class: no cluster plays on when another has reached its end.
  if (first === undefined || clusters.some(({ isEnding }) => isEnding)) return 'The round is over.'
  const { level } = first.header.settings
  const toMs = round.durationMs + Math.round(60_000 * round.speed)
  if (toMs > simulatedMs(first.scenario, level, minutesMost(first.scenario, level)))
    return `At ${level} a round of this mission cannot last longer.`
  if (!clusters.every(({ facts, nowMs }) => hasRoomFor({ facts: facts.length, leftMs: toMs - nowMs })))
    return 'The replay of this round has no room for one more minute.'
  await round.enter(clusters, atMs => ({ kind: 'extend', atMs, toMs }), asked)
  return null
}
