// A browser is signed in as one student of a class at a time (`seats.ts`). When a personal link signs it in as another,
// this module remembers the previous student so that they can switch back.

import { z } from 'zod'
import type { StudentCredentials } from '#shared/wire/work.ts'
import { fetchOwnWork } from './own-work.ts'
import { tryOr, storeItem } from '../storage/safe-storage.ts'
import { loadSeat, saveSeat } from '../storage/seats.ts'

const identitiesSchema = z.object({
  previous: z.array(z.object({ id: z.string(), name: z.string(), token: z.string() })),
})
type Identities = z.infer<typeof identitiesSchema>

const storageKey = (code: string): string => `netsplit-identities-${code}`

const loadIdentities = (code: string): Identities =>
  tryOr(() => identitiesSchema.parse(JSON.parse(localStorage.getItem(storageKey(code)) ?? '')), {
    previous: [],
  })

/** Returns the student id with which a token begins. Unlike the id on the roster, it does not change in a merge. */
export const idOfToken = (token: string): string => token.split('.', 1)[0] ?? ''

/** Returns the students with a typed name as whom this browser was signed in before. */
export const listPreviousStudents = (code: string): StudentCredentials[] =>
  loadIdentities(code).previous.map(({ id, name, token }) => ({ student: { id, name }, token }))

/**
 * Signs this browser in with a token that the server has accepted, and remembers the student before. Resolves to false,
 * and stays signed in as before, if storage is blocked or full, or if the server cannot say who that student is.
 */
export async function switchStudent(code: string, seat: { name: string; token: string }): Promise<boolean> {
  const held = loadSeat(code)
  const heldToken = held?.token ?? null
  const id = idOfToken(seat.token)
  const heldId = heldToken === null ? null : idOfToken(heldToken)
  if (heldId === id) return saveSeat(code, seat)
  const heldWork = heldToken === null ? null : await fetchOwnWork({ code, key: heldToken })
  if (heldWork?.ok === false && heldWork.isTransient === true) return false
  const own = heldWork?.ok === true ? heldWork.value : null
  const previous = loadIdentities(code).previous.filter(student => student.id !== id && student.id !== heldId)
  // A student with a personal link is not remembered, so that the next user of a shared laptop cannot switch to them.
  const hasOwnLink =
    heldWork?.ok === false ? heldWork.needsLink === true && heldWork.isNotAdmitted !== true : own?.isListed === true
  // The server may have numbered the typed name, or an instructor may have changed it.
  const name = own?.student.name ?? held?.name ?? ''
  if (heldToken !== null && !hasOwnLink) previous.push({ id: idOfToken(heldToken), name, token: heldToken })
  return storeItem(storageKey(code), JSON.stringify({ previous })) && saveSeat(code, seat)
}
