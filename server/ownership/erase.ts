import type { Entry } from '#shared/recording/format.ts'
import { closeClass } from '#shared/classroom/class-phases.ts'
import { withoutTypedWords } from '#shared/recording/anonymise.ts'
import type { Classes } from './classes.ts'
import { deleteNow } from './retention.ts'
import { readInParts } from '../store/read-in-parts.ts'
import type { Rewritten, Store } from '../store/types.ts'

/**
 * What a host may do to a class for good, open or closed. Each gives null when it is done, else a sentence that says
 * why nothing was.
 */

interface Ports {
  classes: Classes
  store: Store
}

const PLAYING = 'A round is being played. End it first.'

/** Deletes a class with all that it left behind. One that is open ends, and everybody is sent home. */
export async function eraseClass({ classes, store }: Ports, classId: string): Promise<string | null> {
  const session = classes.find(classId)
  if (session?.record.phase === 'round') return PLAYING
  // Nothing of the class is written after this, and nobody comes in any more.
  await session?.dispose()
  try {
    await classes.inTurn(classId, async () =>
      deleteNow(store, classId, (await classes.claim(classId)).ownerEpoch, classes.clock.nowMs()),
    )
    return null
  } finally {
    session?.sendHome()
  }
}

/**
 * Takes everything personal out of a class: its record with the names, titles and questions, all work with its marks,
 * and what was typed into its recordings. Who comes later would bring another name along, so one that is open ends.
 */
export async function eraseNames({ classes, store }: Ports, classId: string): Promise<string | null> {
  const session = classes.find(classId)
  if (session?.record.phase === 'round') return PLAYING
  if (session !== null) {
    const closed = await session.recordStore.change(closeClass)
    if (!closed.ok) return closed.reason
  }
  try {
    // Nothing of the class is written after this but what stands here.
    await session?.dispose()
    await classes.inTurn(classId, async () => {
      const { ownerEpoch } = await classes.claim(classId)
      await store.closeClass(classId, ownerEpoch, classes.clock.nowMs())
      // In steps, since rounds wait for the same disk; what comes meanwhile goes with the names.
      let hasWork = true
      while (hasWork) hasWork = await store.trimWork(classId, ownerEpoch, [])
      await store.rewrite(classId, ownerEpoch, null, await rewritten(store, classId))
    })
    return null
  } finally {
    session?.sendHome()
  }
}

/** The records of a class in which words were typed, without them. */
async function rewritten(store: Store, classId: string): Promise<Rewritten[]> {
  const changed: Rewritten[] = []
  const strip = withoutTypedWords()
  for await (const records of readInParts(part => store.read(classId, part))) {
    for (const { seq, body } of records) {
      // What stands in the store was written by this program.
      const entry = body as Entry
      const stripped = strip(entry)
      if (stripped !== entry) changed.push({ seq, body: stripped })
    }
  }
  return changed
}
