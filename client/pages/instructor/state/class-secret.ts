// Moves the secret of a class from the URL into browser storage.

import type { SavedClass } from '../../../link/storage/saved-classes.ts'
import { findSavedClass, saveClass } from '../../../link/storage/saved-classes.ts'
import { parseInstructorHash } from '../../../link/room/instructor-connection.ts'
import { replaceUrl } from '../../../link/page/history-entry.ts'

/** Stores a class's secret and, only if that succeeds, removes it from the URL, which may be visible on a projector. */
export function storeSecret(stored: SavedClass): void {
  if (saveClass(stored)) replaceUrl(`${location.pathname}${location.search}#${stored.code}`)
}

/**
 * Returns the class in the URL, with its secret if known. A secret in the URL does not overwrite a different stored
 * one, because any student could craft a link with a wrong secret. It is stored only once the server has accepted it as
 * the primary instructor's.
 */
export function takeClassFromUrl(): { code: string; secret: string | null } | null {
  const fromUrl = parseInstructorHash(location.hash)
  if (fromUrl === null) return null
  const { code } = fromUrl
  const stored = findSavedClass(code)
  const secret = fromUrl.secret ?? stored?.secret ?? null
  if (secret !== null && secret === (stored?.secret ?? secret))
    storeSecret({ code, secret, title: stored?.title ?? code })
  return { code, secret }
}
