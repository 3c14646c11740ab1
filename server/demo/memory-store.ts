import type { Recording, RecordingHeader } from '#shared/recording/format.ts'
import { entriesOf } from '../class/resources/round-loader.ts'
import type {
  ClassStore,
  NewRecord,
  NewRecording,
  RawRecord,
  RecordFilter,
  RoundKey,
  StoredRecord,
  StoryStore,
} from '../store/types.ts'

/** Holds the log, the recordings and the stories of one class in memory. */
export class MemoryStore implements ClassStore, StoryStore {
  readonly #records: StoredRecord[] = []
  readonly #recordings: NewRecording[] = []
  readonly #stories = new Map<string, string>()

  async append(_classId: string, _ownerEpoch: number, firstSeq: number, records: readonly NewRecord[]) {
    this.#records.push(...records.map((record, index) => ({ ...record, seq: firstSeq + index })))
    return { lastSeq: this.#records.length }
  }

  async read(_classId: string, { round, fromSeq = 1, limit }: RecordFilter = {}): Promise<StoredRecord[]> {
    return this.#records
      .slice(fromSeq - 1)
      .filter(record => round === undefined || record.round === round)
      .slice(0, limit)
  }

  async lastSeq(): Promise<number> {
    return this.#records.length
  }

  async createRecording(recording: NewRecording): Promise<void> {
    this.#recordings.push(recording)
  }

  async listRecordings(
    _classId?: string,
    places?: Parameters<ClassStore['listRecordings']>[1],
  ): Promise<NewRecording[]> {
    return this.#recordings.filter(
      row => places?.some(({ round, cluster }) => round === row.round && cluster === row.cluster) ?? true,
    )
  }

  /** Returns a recording with its entries so far, or null if the id is unknown. */
  recordingOf(id: string): Recording | null {
    const row = this.#recordings.find(({ recordingId }) => recordingId === id)
    if (row === undefined) return null
    // The cast is safe because only this program writes the store.
    return { header: row.header as RecordingHeader, entries: entriesOf(this.#records, row.round, row.cluster) }
  }

  async readRecorded(recordingId: string, fromSeq: number, limit: number): Promise<RawRecord[]> {
    const row = this.#recordings.find(other => other.recordingId === recordingId)
    return this.#records
      .filter(
        ({ seq, round, cluster }) => seq >= fromSeq && round === row?.round && (cluster ?? row.cluster) === row.cluster,
      )
      .slice(0, limit)
      .map(({ seq, body }) => ({ seq, body: JSON.stringify(body) }))
  }

  async saveStories({ round }: RoundKey, batch: string, body: string): Promise<string> {
    this.#stories.set(`${round} ${batch}`, body)
    return body
  }

  async readStories({ round }: RoundKey, batch: string): Promise<string | null> {
    return this.#stories.get(`${round} ${batch}`) ?? null
  }

  // The class is never restored and has no worksheets or term table, so nobody would read what these calls write.

  async updateBody(): Promise<void> {}
  async closeClass(): Promise<void> {}
  async saveResult(): Promise<void> {}
  async saveFacts(): Promise<void> {}
  async countHandedIn(): Promise<number> {
    return 0
  }
  async trimWork(): Promise<boolean> {
    return false
  }
}
