import { ADDRESS_KEYS_MAX, KEYS_HEADER } from '#shared/wire/headers.ts'
import { loadSavedClasses, findUrlKey } from '../storage/saved-classes.ts'
import { fetchJson } from './http.ts'
import type { ApiResult } from './http.ts'

const KEY_CHECK_INTERVAL_MS = 100

/**
 * Returns the header with which `/api/addresses` answers, or null if this page has no instructor's or projector's key.
 * The key of any class will do, so it lists that of the page first, and then those of the newest saved classes.
 */
function getAddressHeaders(): Record<string, string> | null {
  const keys = [findUrlKey() ?? [], loadSavedClasses()]
    .flat()
    .map(({ code, secret }) => `${code}.${secret}`)
    .filter(key => /^\w{6}\.[\w-]{1,100}$/.test(key))
  return keys.length === 0 ? null : { [KEYS_HEADER]: `Bearer ${keys.slice(0, ADDRESS_KEYS_MAX).join(',')}` }
}

/** Requests `/api/addresses`. Waits until the page has a key, which it lacks before its first class is opened. */
export async function fetchAddresses<T>(timeoutMs: number): Promise<ApiResult<T>> {
  for (;;) {
    const headers = getAddressHeaders()
    if (headers !== null) return fetchJson<T>('/api/addresses', { headers, timeoutMs })
    await new Promise(resolve => {
      setTimeout(resolve, KEY_CHECK_INTERVAL_MS)
    })
  }
}
