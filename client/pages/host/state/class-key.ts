import type { HeldClass } from '../../../link/storage/held-classes.ts'
import { heldClass, holdClass } from '../../../link/storage/held-classes.ts'
import { readHash } from '../../../link/room/host-link.ts'
import { showAddress } from '../../../link/page/history-entry.ts'

/** The key of a class on its way from an address into the browser's storage. */

/** Puts a key away. It leaves the address, which a projector shows, only when the browser has really kept it. */
export function putAway(held: HeldClass): void {
  if (holdClass(held)) showAddress(`${location.pathname}${location.search}#${held.code}`)
}

/**
 * Which class the address names, with its key if there is one. A link does not replace a key that is held: any student
 * could write one with a wrong key. Such a key is put away when the server has taken it for the host's.
 */
export function takeAddress(): { code: string; secret: string | null } | null {
  const asked = readHash(location.hash)
  if (asked === null) return null
  const { code } = asked
  const held = heldClass(code)
  const secret = asked.secret ?? held?.secret ?? null
  if (secret !== null && secret === (held?.secret ?? secret)) putAway({ code, secret, title: held?.title ?? code })
  return { code, secret }
}
