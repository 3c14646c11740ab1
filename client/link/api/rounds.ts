import type { PlayedRound, PlayedRounds, SeatedRounds } from '#shared/wire/rounds.ts'
import { askClass } from './access.ts'
import type { Access } from './access.ts'
import type { Asked } from './http.ts'

const ask = (access: Access): Promise<Asked<PlayedRounds>> => askClass(access, '/recordings')

/**
 * The rounds that a class has played, the latest first, as far as the owner of this key may watch them: an
 * instructor's, or a seat's token. `silent` when the server does not tell, `deleted` when there is no such class any
 * more.
 */
export async function askRounds(code: string, key: string): Promise<readonly PlayedRound[] | 'silent' | 'deleted'> {
  const told = await ask({ code, key })
  return told.ok ? told.value.rounds : told.gone ? 'deleted' : 'silent'
}

/** All rounds that are over, with who sat where, for an instructor. */
export const askSeatings = (access: Access): Promise<Asked<SeatedRounds>> => askClass(access, '/seatings')

/**
 * Whether a class is gone with its rounds, not only over. Without a key the server tells nothing else; false when it
 * does not answer.
 */
export async function isDeleted(code: string): Promise<boolean> {
  const told = await ask({ code, key: '' })
  return !told.ok && told.gone
}
