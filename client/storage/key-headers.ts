import { KEYS_PER_REQUEST_MAX } from '#shared/wire/share.ts'
import { loadSavedClasses } from './saved-classes.ts'
import { listSavedSeatCodes, loadSeat } from './seats.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

/**
 * Returns an HTTP header with this browser's saved credentials (instructor keys, then seat tokens), or no header if it
 * has none. A recording's id does not identify its class, so all of them are sent. Each carries its class code, so that
 * the server does not count another class's key as a wrong guess. The server checks at most `KEYS_PER_REQUEST_MAX` per
 * request, and `batch` is the index of the group to send.
 */
export function getKeyHeaders(batch = 0): { [KEYS_HEADER]?: string } {
  const seats = listSavedSeatCodes().flatMap(code => {
    const token = loadSeat(code)?.token ?? null
    return token === null ? [] : [`${code}.${token}`]
  })
  const keys = [...loadSavedClasses().map(({ code, secret }) => `${code}.${secret}`), ...seats].slice(
    batch * KEYS_PER_REQUEST_MAX,
    (batch + 1) * KEYS_PER_REQUEST_MAX,
  )
  return keys.length === 0 ? {} : { [KEYS_HEADER]: `Bearer ${keys.join(',')}` }
}
