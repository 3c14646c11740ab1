import { KEYS_PER_REQUEST_MAX } from '#shared/wire/share.ts'
import { loadSavedClasses } from './saved-classes.ts'
import { listSavedSeatCodes, loadSeat } from './seats.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

/**
 * Returns a header with this browser's keys, instructor keys first, or no header if it has none. A recording's id does
 * not identify its class, so all keys are sent, each with its class code, and the server does not count another class's
 * key as a wrong guess. The server checks a limited number per request: `batch` selects the next group.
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
