// A recording's header, which holds the round's duration, is written only once, so an extension is recorded as an
// input. The fault plan was fitted to the original duration and adds no faults for the extra time.

import { maxRoundMinutes, simulatedMs } from '#shared/classroom/round-length.ts'
import { hasRoomFor } from '../../round/cluster/replay-share.ts'
import type { Round } from '../../round/round.ts'
import type { IdempotencyKey } from '../../round/round-log.ts'

/**
 * Extends a round by one minute of wall-clock time. Resolves to null once every cluster's recording has the input, or
 * to the reason for refusal. The input holds the new end time, so two simultaneous requests add only one minute.
 */
export async function extendRound(round: Round, commandId: IdempotencyKey): Promise<string | null> {
  const { clusters } = round
  const [first] = clusters
  // All clusters share one end time, so none may continue once another has reached it.
  if (first === undefined || clusters.some(({ isEnding }) => isEnding)) return 'The round is over.'
  const { level } = first.header.settings
  const toMs = round.durationMs + Math.round(60_000 * round.speed)
  if (toMs > simulatedMs(first.mission, level, maxRoundMinutes(first.mission, level)))
    return `At ${level} a round of this mission cannot last longer.`
  if (!clusters.every(({ facts, nowMs }) => hasRoomFor({ facts: facts.length, leftMs: toMs - nowMs })))
    return 'The replay of this round has no room for one more minute.'
  await round.submit(clusters, atMs => ({ kind: 'extend', atMs, toMs }), commandId)
  return null
}
