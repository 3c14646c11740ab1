// The irreversible operations that an instructor can perform on an open or closed class. Each resolves to null on
// success, or to a message that explains why it was refused.

import type { Entry } from '#shared/recording/format.ts'
import { closeClass } from '#shared/classroom/class-phases.ts'
import { createAnonymiser } from '#shared/recording/anonymise.ts'
import type { Classes } from './classes.ts'
import { deleteNow } from './retention.ts'
import { readInParts } from '../store/read-in-parts.ts'
import type { Rewritten, Store } from '../store/types.ts'

interface Ports {
  classes: Classes
  store: Store
}

const PLAYING = 'A round is being played. End it first.'

/** Deletes a class and all its data. If the class is open, ends it and disconnects everyone. */
export async function eraseClass({ classes, store }: Ports, classId: string): Promise<string | null> {
  const session = classes.find(classId)
  if (session?.record.phase === 'round') return PLAYING
  // After this, the session writes nothing and accepts no joins.
  await session?.dispose()
  try {
    await classes.inTurn(classId, async () =>
      deleteNow(store, classId, (await classes.acquire(classId)).ownerEpoch, classes.clock.nowMs()),
    )
    return null
  } finally {
    session?.sendHome()
  }
}

/**
 * Erases all personal data from a class: its class record (names, titles, questions), all work and grades, and free
 * text in its recordings. An open class is closed, because a later join would add a name again.
 */
export async function eraseNames({ classes, store }: Ports, classId: string): Promise<string | null> {
  const session = classes.find(classId)
  if (session?.record.phase === 'round') return PLAYING
  if (session !== null) {
    const closed = await session.recordStore.change(closeClass)
    if (!closed.ok) return closed.reason
  }
  try {
    // After this, the session writes nothing, so the writes below are the last.
    await session?.dispose()
    await classes.inTurn(classId, async () => {
      const { ownerEpoch } = await classes.acquire(classId)
      await store.closeClass(classId, ownerEpoch, classes.clock.nowMs())
      // Deletes in batches, because running rounds share the disk. `rewrite` deletes any work that arrives meanwhile.
      let hasWork = true
      while (hasWork) hasWork = await store.trimWork(classId, ownerEpoch, [])
      await store.rewrite(classId, ownerEpoch, null, await rewritten(store, classId))
    })
    return null
  } finally {
    session?.sendHome()
  }
}

/** Returns the records of a class that contain text typed by users, with that text removed. */
async function rewritten(store: Store, classId: string): Promise<Rewritten[]> {
  const changed: Rewritten[] = []
  const strip = createAnonymiser()
  for await (const records of readInParts(part => store.read(classId, part))) {
    for (const { seq, body } of records) {
      // The cast is safe because this program wrote the record.
      const entry = body as Entry
      const stripped = strip(entry)
      if (stripped !== entry) changed.push({ seq, body: stripped })
    }
  }
  return changed
}
