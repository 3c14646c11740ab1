import type { StoredAnswers } from '../analysis/stored-answers.ts'
import type { StudentScore } from '../sim/model/results.ts'
import type { NodeId } from '../sim/model/types.ts'

/** The requester's role, as determined by the key that they present. */
export type RecordingViewer = 'instructor' | 'student' | 'link with names' | 'anyone'

/** Metadata of a recording, limited to what the requester may know. */
export interface RecordingInfo {
  viewer: RecordingViewer
  /** The class that the recording belongs to. For instructors only. */
  classCode?: string
  /** The class's title, and when the round began in Unix ms. Only for those who may see a name. */
  classTitle?: string
  startedAtMs?: number
  /** Present if a seat has `answers`, which can be worded only by their mission, even if the round cannot be opened. */
  missionId?: string
  /** The recordings of all clusters in the same round, including this one. Empty except for instructors. */
  clusters: readonly { id: string; name: string; students: readonly { node: NodeId; name: string }[] }[]
  /**
   * The player of each seat. `name` is null for a bot, or if the requester may not know it. `isOwn` marks the
   * requester's seat. `score` is the one that was stored when the round ended, for those who may know the name.
   * `answers` are the answers behind that score, if they were stored with it.
   */
  seats: readonly {
    node: NodeId
    name: string | null
    isOwn: boolean
    score?: StudentScore
    answers?: StoredAnswers
  }[]
}
