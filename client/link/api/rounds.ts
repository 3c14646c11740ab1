import type { PlayedRound, PlayedRounds, SeatedRounds } from '#shared/wire/rounds.ts'
import { askClass } from './access.ts'
import type { Access } from './access.ts'
import type { Asked } from './http.ts'

const ask = (access: Access): Promise<Asked<PlayedRounds>> => askClass(access, '/recordings')

/**
 * Fetches the rounds that an instructor key or seat token may view, latest first. Returns `deleted` if the class no
 * longer exists and `silent` on any other failure.
 */
export async function askRounds(code: string, key: string): Promise<readonly PlayedRound[] | 'silent' | 'deleted'> {
  const result = await ask({ code, key })
  return result.ok ? result.value.rounds : result.gone ? 'deleted' : 'silent'
}

/** Fetches all finished rounds with their seat assignments. Needs an instructor key. */
export const askSeatings = (access: Access): Promise<Asked<SeatedRounds>> => askClass(access, '/seatings')

/**
 * Tests whether a class has been deleted, as opposed to closed. Needs no key. Returns false if the server is
 * unreachable.
 */
export async function isDeleted(code: string): Promise<boolean> {
  const result = await ask({ code, key: '' })
  return !result.ok && result.gone
}
