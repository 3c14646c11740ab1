import type { HeldClass } from '../../../link/storage/held-classes.ts'
import { heldClass, holdClass } from '../../../link/storage/held-classes.ts'
import { readHash } from '../../../link/room/host-link.ts'
import { showAddress } from '../../../link/page/history-entry.ts'

/** Moves the secret of a class from the URL into browser storage. */

/** Stores a class's secret and, only if that succeeds, removes it from the URL, which may be visible on a projector. */
export function putAway(held: HeldClass): void {
  if (holdClass(held)) showAddress(`${location.pathname}${location.search}#${held.code}`)
}

/**
 * Returns the class in the URL, with its secret if known. A secret in the URL does not overwrite a different stored
 * one, because any student could craft a link with a wrong secret. It is stored only once the server has accepted it as
 * the primary instructor's.
 */
export function takeAddress(): { code: string; secret: string | null } | null {
  const fromUrl = readHash(location.hash)
  if (fromUrl === null) return null
  const { code } = fromUrl
  const held = heldClass(code)
  const secret = fromUrl.secret ?? held?.secret ?? null
  if (secret !== null && secret === (held?.secret ?? secret)) putAway({ code, secret, title: held?.title ?? code })
  return { code, secret }
}
