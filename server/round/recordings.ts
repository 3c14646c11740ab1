import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import type { Playing } from '#shared/classroom/class-record.ts'
import { packedAll } from '#shared/recording/compact-facts.ts'
import type { Header } from '#shared/recording/format.ts'
import { headerOf, settingsFor } from '#shared/recording/header.ts'
import { scenarios } from '#shared/missions/index.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { journal } from '../infra/journal.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'
import type { Cluster } from './cluster/cluster.ts'

/** What the store keeps of a round beside the log of its class: a recording for each cluster, and its facts. */

const pack = promisify(gzip)

/** A class, by the code that students type, and the store to which we may write as its owner. */
export interface OwnedClass {
  readonly id: string
  readonly store: Store
  readonly ownerEpoch: number
}

/** The headers of a round's recordings: a function of the class's record alone. */
export function headersOf(playing: Playing): Header[] {
  const { scenario: id, level, clusterSize, chosen, position } = playing.setUp
  const scenario = scenarios[id]
  assert(scenario !== undefined, `there is no mission ${id}`)
  return playing.clusters.map(({ seed, name, playedBy, turn }) =>
    headerOf(
      scenario,
      seed,
      {
        ...settingsFor(scenario, seed, clusterSize, playing.durationMs, level, playedBy, {}, chosen),
        ...(turn === undefined ? {} : { turn }),
        ...(position === undefined ? {} : { position }),
      },
      name,
      playing.round,
    ),
  )
}

/**
 * Names those recordings of a round in the store that are not there yet. The round does not depend on it: its log is
 * kept under the class, and what a failing disk leaves out is made up for when the round is over or the server
 * restarts.
 */
export async function createRecordings({ id, store, ownerEpoch }: OwnedClass, playing: Playing | null): Promise<void> {
  if (playing === null) return
  try {
    const there = new Set((await store.listRecordings(id)).map(one => one.recordingId))
    for (const [cluster, header] of headersOf(playing).entries()) {
      const { recordingId } = playing.clusters[cluster] as Playing['clusters'][number]
      if (there.has(recordingId)) continue
      await store.createRecording({ recordingId, classId: id, round: playing.round, cluster, header }, ownerEpoch)
    }
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    journal.warn({ class: id }, `A recording has no name yet: ${error.message}`)
  }
}

/**
 * Keeps the facts of a finished round beside its recordings, so that another version of this program can show it as it
 * was: the JSON array that pages read, packed with gzip as it travels. A cache: what the disk refuses is let go, since
 * the recording holds all that it follows from.
 */
export async function keepFacts(store: Store, playing: Playing | null, clusters: readonly Cluster[]): Promise<void> {
  for (const [index, cluster] of clusters.entries()) {
    const recordingId = playing?.clusters[index]?.recordingId
    if (recordingId === undefined) continue
    try {
      await store.saveFacts(recordingId, await pack(JSON.stringify(packedAll(cluster.facts))))
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      journal.warn({ err: error }, 'The facts of a round were not kept.')
    }
  }
}
