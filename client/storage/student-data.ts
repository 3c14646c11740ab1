// Deletes what this browser stores for students. Call it only when the student asks for it, or when the server has said
// that it deleted their data. A server that merely does not know a class or a token may be running on the wrong data.

import { RECORDING_KEY_PREFIX, tryOr } from './safe-storage.ts'

/** Also deletes every stored recording, because a recording does not say whose it is. */
function deleteKeys(isDeleted: (key: string) => boolean): void {
  tryOr(() => {
    for (const key of Object.keys(localStorage))
      if (isDeleted(key) || key.startsWith(RECORDING_KEY_PREFIX)) localStorage.removeItem(key)
  }, undefined)
}

/** Deletes one student's drafts and homework in a class. */
export const deleteStudentWork = (code: string, student: string): void =>
  deleteKeys(key => ['draft', 'homework'].some(kind => key.startsWith(`netsplit-${kind}-${code}-${student}-`)))

/** Deletes the seats, drafts and homework of all students of a class. */
export const deleteClassWork = (code: string): void =>
  deleteKeys(key =>
    ['seat', 'refused', 'identities', 'draft', 'homework'].some(kind => key.startsWith(`netsplit-${kind}-${code}`)),
  )
