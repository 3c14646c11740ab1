// Moves the secret of a class from the URL into browser storage.

import { signal } from '@preact/signals'
import type { SavedClass } from '../../../storage/saved-classes.ts'
import { findSavedClass, saveClass } from '../../../storage/saved-classes.ts'
import { parseInstructorHash } from '../../../navigation/instructor-hash.ts'
import { fetchClassRetention } from '../../../api/retention.ts'
import { setUrlCredential, takeUrlCredential } from '../../../storage/url-credential.ts'

/** Stores a class's secret in the browser. Until that succeeds, the history entry holds it. */
export function storeSecret(stored: SavedClass): void {
  if (saveClass(stored)) setUrlCredential('')
}

/**
 * Returns the class in the URL, with its secret if known. A secret in the URL does not overwrite a different stored
 * one, because any student could craft a link with a wrong secret. It is stored only once the server has accepted it as
 * the primary instructor's.
 */
export function takeClassFromUrl(): { code: string; secret: string | null } | null {
  const fromUrl = parseInstructorHash(takeUrlCredential() || location.hash)
  if (fromUrl === null) return null
  const { code } = fromUrl
  const stored = findSavedClass(code)
  const secret = fromUrl.secret ?? stored?.secret ?? null
  if (secret !== null && secret === (stored?.secret ?? secret))
    storeSecret({ code, secret, title: stored?.title ?? code })
  return { code, secret }
}

/** The class that the page shows, or null if its URL names none. */
export const currentClass = signal(typeof document === 'undefined' ? null : takeClassFromUrl())

/** Goes to a class without putting its secret in a URL, which the browser's history would record. */
export function enterClass(code: string, secret: string): void {
  history.pushState(null, '', `#${code}`)
  setUrlCredential(`#${code}.${secret}`)
  currentClass.value = takeClassFromUrl()
}

/** Stores `secret` if the server accepts it as the primary instructor's. Resolves to whether it does. Never rejects. */
export async function storeSecretIfValid(code: string, secret: string): Promise<boolean> {
  const { ok } = await fetchClassRetention({ code, key: secret })
  if (ok) storeSecret({ code, secret, title: findSavedClass(code)?.title ?? code })
  return ok
}

/** Goes back to a key that the stored one replaced, if the server accepts one. Resolves to whether it did. */
export async function restoreEarlierSecret(code: string): Promise<boolean> {
  for (const secret of findSavedClass(code)?.earlierSecrets ?? [])
    if (await storeSecretIfValid(code, secret)) return true
  return false
}
