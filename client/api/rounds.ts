import type { RoundMetrics } from '#shared/analysis/stored-metrics.ts'
import type { ClassHistory, PlayedRound, PlayedRounds, SeatedRounds } from '#shared/wire/rounds.ts'
import { texts } from '#text/common'
import { fetchClassJson } from './http.ts'
import type { ClassAccess, ApiResult } from './http.ts'

const fetchRecordings = (access: ClassAccess): Promise<ApiResult<PlayedRounds>> => fetchClassJson(access, '/recordings')

/** `deleted`: the class no longer exists. `refused`: the key is no longer valid. `silent`: a retry may succeed. */
export type RoundsFailure = 'deleted' | 'refused' | 'silent'

/** Fetches the rounds that an instructor key or seat token may view, latest first. */
export async function fetchRounds(code: string, key: string): Promise<readonly PlayedRound[] | RoundsFailure> {
  const result = await fetchRecordings({ code, key })
  if (result.ok) return result.value.rounds
  return result.isNotFound ? 'deleted' : result.isTransient === true ? 'silent' : 'refused'
}

/** Fetches the lessons and finished rounds of a class with their summaries. Needs an instructor key. */
export async function fetchHistory(access: ClassAccess): Promise<ApiResult<ClassHistory>> {
  const result = await fetchClassJson<ClassHistory>(access, '/history')
  return !result.ok && result.isNotFound ? { ...result, reason: texts.rounds.deleted } : result
}

/** Fetches the rounds that count, with their seat assignments and results. Needs an instructor key. */
export const fetchSeatings = (access: ClassAccess): Promise<ApiResult<SeatedRounds>> =>
  fetchClassJson(access, '/seatings')

/** Includes a finished round in the class's results, or leaves it out. Needs an instructor key. */
export const saveRoundCounted = (access: ClassAccess, round: number, isCounted: boolean): Promise<ApiResult<object>> =>
  fetchClassJson(access, '/work/rounds', { method: 'PUT', body: { round, isCounted } })

/** Uploads a recording's result. The server stores it only in place of an unscored one. Needs an instructor key. */
export const uploadResult = (
  access: ClassAccess,
  id: string,
  body: RoundMetrics,
): Promise<ApiResult<{ isStored: boolean }>> =>
  fetchClassJson(access, `/results/${encodeURIComponent(id)}`, { method: 'PUT', body })

/**
 * Tests whether a class has been deleted, as opposed to closed. Needs no key. Returns false if the server is
 * unreachable.
 */
export async function isClassDeleted(code: string): Promise<boolean> {
  const result = await fetchRecordings({ code, key: '' })
  return !result.ok && result.isNotFound
}
