// Stores what a round needs besides the class's log: a recording row for each cluster, its results and its facts.

import { gzip, logger, nextTurn, missions } from '#platform'
import type { RoundRecord } from '#shared/classroom/class-record.ts'
import { FactPacker } from '#shared/recording/packed-facts.ts'
import type { RecordingHeader } from '#shared/recording/format.ts'
import { createHeader, createSettings, drawBeliefs } from '#shared/recording/header.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { startsCooperatively } from '#shared/sim/model/stages.ts'
import { StoreError } from '../store/types.ts'
import type { ClassStore, NewRecording } from '../store/types.ts'
import type { Cluster } from './cluster/cluster.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'

/** Number of facts that are serialised without a break, which takes under a ms. Pages download meanwhile. */
const FACTS_PER_CHUNK = 200

/** A class that this server owns: its class code, its store, and the fencing epoch for writes. */
export interface OwnedClass {
  readonly id: string
  readonly store: ClassStore
  readonly ownerEpoch: number
}

/** Returns the header of each cluster's recording. The headers depend only on the class record. */
export function recordingHeadersOf(playing: RoundRecord): RecordingHeader[] {
  const { missionId: id, stage, level, clusterSize, chosen, position, rules = '', believer } = playing.setup
  const mission = missions[id]
  assert(mission !== undefined, `there is no mission ${id}`)
  const { round, roundNumber, durationMs } = playing
  const nodes = nodeCountOf(mission, clusterSize)
  return playing.clusters.map(({ seed, name, playedBy, turn }) => {
    const beliefs = drawBeliefs(mission, rules, seed, nodes, believer)
    const settings = {
      ...createSettings(mission, seed, nodes, durationMs, level, playedBy, beliefs, chosen),
      ...(stage === undefined ? {} : { stage }),
      ...(startsCooperatively(mission, { stage, position, playedBy }) && { isCooperative: true as const }),
      ...(turn === undefined ? {} : { turn }),
      ...(position === undefined ? {} : { position }),
    }
    const header = createHeader(mission, seed, settings, name, round)
    return roundNumber === undefined ? header : { ...header, roundNumber }
  })
}

/** Reads the recording rows of one round. Rejects with `StoreError`. */
export const listRecordingsOf = (
  { id, store }: Pick<OwnedClass, 'id' | 'store'>,
  { round, clusters }: RoundRecord,
): Promise<NewRecording[]> =>
  store.listRecordings(
    id,
    clusters.map((_, cluster) => ({ round, cluster })),
  )

/**
 * Creates those recording rows of a round that do not exist yet. Store errors are only logged: the round writes to the
 * class's log and does not need the rows, and missing ones are created when it ends or the server restarts.
 */
export async function createRecordings(
  { id, store, ownerEpoch }: OwnedClass,
  playing: RoundRecord | null,
): Promise<void> {
  if (playing === null) return
  try {
    const existingIds = new Set((await listRecordingsOf({ id, store }, playing)).map(row => row.recordingId))
    // Concurrent calls share a commit.
    await Promise.all(
      recordingHeadersOf(playing).map(async (header, cluster) => {
        const { recordingId } = playing.clusters[cluster] as RoundRecord['clusters'][number]
        if (existingIds.has(recordingId)) return
        await store.createRecording(
          { recordingId, classId: id, round: playing.round, cluster, header, startedAtMs: Date.now() },
          ownerEpoch,
        )
      }),
    )
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    logger.warn({ class: id }, `Failed to register a recording: ${error.message}`)
  }
}

/**
 * Stores the results of a finished round, one cluster per iteration of the event loop. Returns false if some are
 * missing, because the store failed or a cluster did not reach its end.
 */
export async function storeResults(
  store: ClassStore,
  playing: RoundRecord | null,
  clusters: readonly Cluster[],
): Promise<boolean> {
  try {
    for (const cluster of clusters) {
      const recordingId = playing?.clusters[cluster.index]?.recordingId
      if (recordingId === undefined || !cluster.ended) return false
      await nextTurn()
      await store.saveResult({ recordingId, body: JSON.stringify(cluster.finalMetrics()) }, true)
    }
    return true
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    logger.warn({ err: error }, 'Failed to store the results of a round.')
    return false
  }
}

/** Yields the JSON array of the packed facts in chunks, one per iteration of the event loop. */
async function* serializeFacts(facts: readonly Fact[]): AsyncGenerator<string> {
  const packer = new FactPacker()
  yield '['
  for (let from = 0; from < facts.length; from += FACTS_PER_CHUNK) {
    await nextTurn()
    const chunk = JSON.stringify(facts.slice(from, from + FACTS_PER_CHUNK).map(fact => packer.pack(fact)))
    yield `${from === 0 ? '' : ','}${chunk.slice(1, -1)}`
  }
  yield ']'
}

/** Returns facts in the form in which they are stored and sent to browsers: a gzipped JSON array. */
export const compressFacts = (facts: readonly Fact[]): Promise<Uint8Array> => gzip(serializeFacts(facts))

/**
 * Caches the facts of a finished round with its recordings, so that the round can still be shown after its mission
 * changes. Store errors are only logged, because the backfill derives missing facts from the recording.
 */
export async function cacheFacts(
  store: ClassStore,
  playing: RoundRecord | null,
  clusters: readonly Cluster[],
): Promise<void> {
  for (const [index, cluster] of clusters.entries()) {
    const recordingId = playing?.clusters[index]?.recordingId
    if (recordingId === undefined) continue
    try {
      await store.saveFacts(recordingId, await compressFacts(cluster.facts))
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      logger.warn({ err: error }, 'Failed to store the facts of a round.')
    }
  }
}
