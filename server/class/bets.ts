import type { Cluster } from '../round/cluster/cluster.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import type { ClassContext } from './context.ts'
import type { PlacedBet } from '#shared/sim/model/inputs.ts'
import { findBet, QUIET_MS } from '#shared/seat/bet.ts'
import { studentAuthor } from './reply.ts'

/** Number of bets that each seat has placed since this server loaded the cluster. */
const betCounts = new WeakMap<Cluster, number[]>()

/**
 * Appends a student's bet to the recording. Resolves to null once persisted, or to the reason for refusal. A seat is
 * limited to as many bets as an unmodified page could have offered, so that bets cannot fill the disk.
 */
export async function placeBet(
  { log, record, round }: Pick<ClassContext, 'log' | 'record' | 'round'>,
  id: string,
  seq: number,
  bet: PlacedBet,
): Promise<string | null> {
  const author = studentAuthor(id)
  const original = log.priorAppend(author, seq)
  if (original !== undefined) return original.then(() => null)
  const place = seatOf(record, id)
  const cluster = round?.clusters[place?.cluster ?? -1]
  if (place === null || round === null || cluster === undefined || cluster.ended) return 'No round is being played.'
  const counts = betCounts.get(cluster) ?? []
  const count = counts[place.seat] ?? 0
  if (findBet(cluster.mission, bet) === null || count * QUIET_MS > cluster.nowMs) return 'This question is closed.'
  counts[place.seat] = count + 1
  betCounts.set(cluster, counts)
  await round.submit([cluster], atMs => ({ kind: 'bet', atMs, seat: place.seat, ...bet }), { author, seq })
  return null
}
