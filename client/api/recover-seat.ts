// A server that runs on an old backup refuses a valid token, and the student then joins again and gets another. The
// browser therefore remembers refused seats, and goes back to one when the server accepts it again.

import { loadItem, storeItem } from '../storage/safe-storage.ts'
import { loadSeat, saveSeat } from '../storage/seats.ts'
import { fetchOwnWork } from './own-work.ts'

/** Maps the tokens of refused seats to their names. */
function loadRefusedSeats(key: string): Map<string, string> {
  return new Map(new URLSearchParams(loadItem(key) ?? ''))
}

/**
 * Call when the server has refused `token`. If it is that of the saved seat, remembers it, and restores an earlier seat
 * that the server accepts. Resolves to whether there was one. Never rejects.
 */
export async function recoverSeat(code: string, token: string | null): Promise<boolean> {
  const saved = loadSeat(code)
  if (token === null || saved?.token !== token) return false
  const key = `netsplit-refused-${code}`
  const seats = loadRefusedSeats(key).set(token, saved.name)
  const store = (): boolean => storeItem(key, new URLSearchParams([...seats]).toString())
  store()
  for (const [earlier, name] of seats) {
    if (earlier === token || !(await fetchOwnWork({ code, key: earlier })).ok) continue
    if (!saveSeat(code, { name, token: earlier })) return false
    seats.delete(earlier)
    store()
    return true
  }
  return false
}
