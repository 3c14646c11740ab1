// The parts of a browser that `client/link` uses, for tests without a page. The stubs last until the next test.

import { vi } from 'vitest'

/** Returns an empty storage area. As in a browser, its entries are its own properties. */
function createStorage(): object {
  const entries = Object.create({
    get length() {
      return Object.keys(entries).length
    },
    key: (index: number) => Object.keys(entries)[index] ?? null,
    getItem: (key: string) => entries[key] ?? null,
    setItem: (key: string, value: string) => void (entries[key] = value),
    removeItem: (key: string) => void delete entries[key],
  }) as Record<string, string>
  return entries
}

/** Provides empty local and session storage. */
export function stubStorage(): void {
  vi.stubGlobal('localStorage', createStorage())
  vi.stubGlobal('sessionStorage', createStorage())
}
