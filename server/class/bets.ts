import type { Cluster } from '../round/cluster/cluster.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import type { ClassContext } from './context.ts'
import type { PlacedBet } from '#shared/sim/model/inputs.ts'
import { findBet, QUIET_MS } from '#shared/seat/bet.ts'
import { authorOf } from './reply.ts'

/** Number of bets that each seat has placed since this server loaded the cluster. */
const placedAt = new WeakMap<Cluster, number[]>()

/**
 * Appends a student's bet to the recording. Resolves to null once persisted, or to the reason for refusal. A seat is
 * limited to as many bets as an unmodified page could have offered, so that bets cannot fill the disk.
 */
export async function placeBet(
  { log, record, round }: Pick<ClassContext, 'log' | 'record' | 'round'>,
  id: string,
  seq: number,
  placed: PlacedBet,
): Promise<string | null> {
  const author = authorOf(id)
  const before = log.sent(author, seq)
  if (before !== undefined) return before.then(() => null)
  const at = seatOf(record, id)
  const cluster = round?.clusters[at?.cluster ?? -1]
  if (at === null || round === null || cluster === undefined || cluster.ended) return 'No round is being played.'
  const counts = placedAt.get(cluster) ?? []
  const count = counts[at.seat] ?? 0
  if (findBet(cluster.mission, placed) === null || count * QUIET_MS > cluster.nowMs) return 'This question is closed.'
  counts[at.seat] = count + 1
  placedAt.set(cluster, counts)
  await round.enter([cluster], atMs => ({ kind: 'bet', atMs, seat: at.seat, ...placed }), { author, seq })
  return null
}
