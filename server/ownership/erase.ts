// The irreversible operations that an instructor can perform on an open or closed class. Each resolves to null on
// success, or to a message that explains why it was refused.

import type { RecordingEntry } from '#shared/recording/format.ts'
import { closeClass } from '#shared/classroom/class-phases.ts'
import { createAnonymiser } from '#shared/recording/anonymise.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { deleteWorkOfOthers } from '../class/record-store.ts'
import type { ClassRegistry } from './class-registry.ts'
import { deleteClassNow } from './retention.ts'
import { readInBatches } from '../store/read-in-batches.ts'
import type { RecordRewrite, Store } from '../store/types.ts'

interface Dependencies {
  classes: ClassRegistry
  store: Store
  /** Checks the requester's key again at the first write. Once begun, the operation is completed regardless. */
  guardedStore?: Store
}

const ROUND_IN_PROGRESS: ServerError = { code: 'round-in-progress' }

/** Deletes a class and all its data. If the class is open, ends it and disconnects everyone. */
export async function eraseClass(
  { classes, store, guardedStore = store }: Dependencies,
  classId: string,
): Promise<ServerError | null> {
  const session = classes.find(classId)
  if (session?.record.phase === 'round') return ROUND_IN_PROGRESS
  // After this, the session writes nothing and accepts no joins.
  await session?.dispose()
  try {
    await classes.runExclusive(classId, async () => {
      const { ownerEpoch } = await guardedStore.acquire(classId)
      await deleteClassNow(store, classId, ownerEpoch, classes.wallClock.nowMs())
    })
    return null
  } finally {
    session?.disconnectAll()
  }
}

/**
 * Erases all personal data from a class: its class record (names, titles, questions), all work and grades, and free
 * text in its recordings. An open class is closed, because a later join would add a name again.
 */
export async function erasePersonalData(
  { classes, store, guardedStore = store }: Dependencies,
  classId: string,
): Promise<ServerError | null> {
  const session = classes.find(classId)
  if (session?.record.phase === 'round') return ROUND_IN_PROGRESS
  if (session !== null) {
    const closed = await session.recordStore.change(closeClass)
    if (!closed.ok) return closed.reason
  }
  try {
    // After this, the session writes nothing, so the writes below are the last.
    await session?.dispose()
    await classes.runExclusive(classId, async () => {
      const { ownerEpoch } = await guardedStore.acquire(classId)
      await store.closeClass(classId, ownerEpoch, classes.wallClock.nowMs())
      // `rewrite` deletes any work that arrives meanwhile.
      await deleteWorkOfOthers({ store, id: classId, ownerEpoch }, [])
      await store.rewrite(classId, ownerEpoch, null, await stripTypedText(store, classId))
    })
    return null
  } finally {
    session?.disconnectAll()
  }
}

/** Returns the records of a class that contain text typed by users, with that text removed. */
async function stripTypedText(store: Store, classId: string): Promise<RecordRewrite[]> {
  const changed: RecordRewrite[] = []
  const strip = createAnonymiser()
  for await (const records of readInBatches(part => store.read(classId, part))) {
    for (const { seq, body } of records) {
      // The cast is safe because this program wrote the record.
      const entry = body as RecordingEntry
      const stripped = strip(entry)
      if (stripped !== entry) changed.push({ seq, body: stripped })
    }
  }
  return changed
}
