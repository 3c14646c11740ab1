import { KEYS_SHOWN_MAX } from '#shared/wire/share.ts'
import { heldClasses } from './held-classes.ts'
import { keptCodes, keptSeat } from './seats.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

/**
 * A header that shows the keys of this browser, an instructor's first; none when it holds none. A recording does not
 * say its class: each key goes with its class's code, so that the server takes one of another class for no guess.
 * A server looks at only so many at once: `batch` 1 has the next ones.
 */
export function keysHeld(batch = 0): { [KEYS_HEADER]?: string } {
  const seats = keptCodes().flatMap(code => {
    const token = keptSeat(code)?.token ?? null
    return token === null ? [] : [`${code}.${token}`]
  })
  const keys = [...heldClasses().map(({ code, secret }) => `${code}.${secret}`), ...seats].slice(
    batch * KEYS_SHOWN_MAX,
    (batch + 1) * KEYS_SHOWN_MAX,
  )
  return keys.length === 0 ? {} : { [KEYS_HEADER]: `Bearer ${keys.join(',')}` }
}
