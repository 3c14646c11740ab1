/**
 * One round that a class has played, with the recordings that whoever asked may watch, by cluster. `scenario`: the
 * mission's id.
 */
export interface PlayedRound {
  round: number
  scenario: string
  clusters: readonly { id: string; name: string }[]
}

/**
 * `GET /api/classes/CODE/recordings`, with a key of the class: its rounds, the latest first; none that is still being
 * played.
 */
export interface PlayedRounds {
  rounds: readonly PlayedRound[]
}

/** A round with who sat where. `seats`: students' ids by seat, null for nobody's; empty where that is not known. */
export interface SeatedRound {
  round: number
  scenario: string
  clusters: readonly { id: string; name: string; seats: readonly (string | null)[] }[]
}

/**
 * `GET /api/classes/CODE/seatings`, with an instructor's key: all rounds that are over, the first first. That a student
 * had a seat does not say that they were there: the recording says that.
 */
export interface SeatedRounds {
  rounds: readonly SeatedRound[]
}
