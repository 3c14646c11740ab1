import type { PlayedRound, PlayedRounds, SeatedRounds } from '../../../shared/wire/rounds.ts'
import { askServer } from './http.ts'
import type { Asked } from './http.ts'
import { KEYS_HEADER } from '../../../shared/wire/headers.ts'

const answerMsMax = 8_000

const ask = (code: string, headers: Record<string, string> = {}): Promise<Asked<PlayedRounds>> =>
  askServer(`/api/classes/${encodeURIComponent(code)}/recordings`, { headers, answerMsMax })

/**
 * The rounds that a class has played, the latest first, as far as the owner of this key may watch them: an
 * instructor's, or a seat's token. `silent` when the server does not tell, `deleted` when there is no such class any
 * more.
 */
export async function askRounds(code: string, key: string): Promise<readonly PlayedRound[] | 'silent' | 'deleted'> {
  const told = await ask(code, { [KEYS_HEADER]: `Bearer ${key}` })
  return told.ok ? told.value.rounds : told.gone ? 'deleted' : 'silent'
}

/** All rounds that are over, with who sat where. `key`: an instructor's. */
export const askSeatings = (code: string, key: string): Promise<Asked<SeatedRounds>> =>
  askServer(`/api/classes/${encodeURIComponent(code)}/seatings`, {
    headers: { [KEYS_HEADER]: `Bearer ${key}` },
    answerMsMax,
  })

/**
 * Whether a class is gone with its rounds, not only over. Without a key the server tells nothing else; false when it
 * does not answer.
 */
export async function isDeleted(code: string): Promise<boolean> {
  const told = await ask(code)
  return !told.ok && told.gone
}
