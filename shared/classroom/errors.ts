// The catalogue of the server's errors and notices. Each travels as a code with parameters, and the page formats it in
// its own language with `shared/wire/error-text.ts`.
// `shared/wire/errors.ts` defines the encoding.

/**
 * Why the server rejected a request or closed a connection. A `detail` is technical English text from validation and is
 * not translated. Codes must differ from those of a `Rejection`.
 */
export type ServerError =
  // Any request
  | { code: 'invalid-field'; field: string; detail: string }
  | { code: 'invalid-message'; detail: string }
  | { code: 'invalid-request'; detail: string }
  | { code: 'unreadable-request' }
  | { code: 'request-too-large'; maxKb: number }
  | { code: 'json-required' }
  | { code: 'not-found' }
  | { code: 'misrouted' }
  | { code: 'cross-origin'; origin: string; host: string }
  | { code: 'unknown-message-type' }
  | { code: 'too-many-messages' }
  | { code: 'too-many-requests' }
  | { code: 'too-many-attempts' }
  | { code: 'too-many-keys'; max: number }
  | { code: 'internal-error' }
  | { code: 'unavailable' }
  // Storage
  | { code: 'write-failed' }
  | { code: 'storage-unavailable' }
  | { code: 'storage-overloaded' }
  | { code: 'storage-refused' }
  | { code: 'storage-full' }
  | { code: 'storage-limit-reached' }
  | { code: 'class-moved' }
  | { code: 'class-quota-exceeded'; maxMb: number }
  // Permissions
  | { code: 'instructor-only' }
  | { code: 'not-in-demo' }
  | { code: 'owner-only' }
  | { code: 'only-owner-ends-class' }
  | { code: 'only-students-act' }
  | { code: 'only-students-answer' }
  | { code: 'members-only' }
  | { code: 'wrong-instructor-key' }
  | { code: 'wrong-projector-key' }
  // The public link
  | { code: 'public-link-closed' }
  | { code: 'public-link-flooded' }
  | { code: 'public-link-students-only' }
  | { code: 'public-link-secret-required' }
  | { code: 'unknown-host' }
  | { code: 'tunnel-to-wrong-port' }
  // Opening and joining a class
  | { code: 'class-not-found' }
  | { code: 'class-ended' }
  | { code: 'class-restoring' }
  | { code: 'class-full' }
  | { code: 'no-free-seat' }
  | { code: 'server-full'; max: number }
  | { code: 'no-free-class-code' }
  | { code: 'too-many-classes' }
  | { code: 'open-class-key-required' }
  | { code: 'wrong-open-class-key' }
  | { code: 'too-many-joins' }
  | { code: 'too-many-instructor-pages'; max: number }
  | { code: 'class-code-required' }
  | { code: 'unknown-token' }
  | { code: 'already-seated' }
  | { code: 'trial-unavailable' }
  | { code: 'trial-submission' }
  | { code: 'name-of-absent-student' }
  | { code: 'name-empty' }
  | { code: 'name-too-long'; max: number }
  | { code: 'title-empty' }
  | { code: 'title-too-long'; max: number }
  // Closed connections
  | { code: 'seat-replaced' }
  | { code: 'instructor-page-replaced' }
  | { code: 'removed' }
  | { code: 'evicted' }
  | { code: 'trial-ended' }
  | { code: 'seat-link-replaced' }
  | { code: 'seat-merged' }
  | { code: 'message-flood' }
  | { code: 'malformed-frame' }
  | { code: 'connection-too-slow' }
  // Students and seats
  | { code: 'student-not-found' }
  | { code: 'merge-with-self' }
  | { code: 'merge-into-unverified' }
  | { code: 'confirm-needs-list' }
  | { code: 'merge-during-round' }
  | { code: 'merge-singly' }
  | { code: 'student-not-connected' }
  | { code: 'no-students-connected' }
  | { code: 'student-not-playing' }
  | { code: 'no-seat-to-swap' }
  | { code: 'seat-not-found' }
  | { code: 'clusters-not-formed' }
  | { code: 'not-seated' }
  | { code: 'table-locked' }
  | { code: 'seat-assigned' }
  // Setting up a round
  | { code: 'mission-not-found' }
  | { code: 'mission-locked' }
  | { code: 'round-not-playable' }
  | { code: 'plan-locked' }
  | { code: 'faults-reset' }
  | { code: 'cluster-size-out-of-range'; min: number; max: number }
  | { code: 'position-not-found'; mission: string; position: string; known: readonly string[] }
  | { code: 'position-size-mismatch'; position: string; required: number; actual: number }
  | { code: 'parameter-not-found'; mission: string; name: string }
  | { code: 'parameter-out-of-range'; name: string; min: number; max: number }
  | { code: 'too-many-students'; students: number; clusters: number; clusterSize: number }
  | { code: 'briefing-not-allowed' }
  | { code: 'briefing-required' }
  // During a round
  | { code: 'no-round' }
  | { code: 'round-in-progress' }
  | { code: 'round-over' }
  | { code: 'round-not-finished'; round: number }
  | { code: 'trial-round'; round: number }
  | { code: 'round-paused' }
  | { code: 'already-paused' }
  | { code: 'already-running' }
  | { code: 'pause-required' }
  | { code: 'round-loading' }
  | { code: 'out-of-memory' }
  | { code: 'round-at-max-length'; maxMinutes: number }
  | { code: 'recording-full' }
  | { code: 'too-many-actions' }
  | { code: 'action-limit-reached' }
  | { code: 'cluster-not-found' }
  | { code: 'cluster-ended'; cluster: string }
  | { code: 'cluster-failed' }
  | { code: 'fault-not-found' }
  | { code: 'fault-ended' }
  | { code: 'fault-not-coming' }
  | { code: 'fault-held' }
  | { code: 'fault-at-limit'; maxMs: number }
  | { code: 'too-many-active-faults'; max: number }
  | { code: 'message-not-in-flight' }
  // Questions
  | { code: 'question-closed' }
  | { code: 'question-already-open' }
  | { code: 'no-open-question' }
  | { code: 'answer-not-found' }
  | { code: 'duplicate-answers' }
  | { code: 'invalid-correct-answer' }
  | { code: 'correct-answer-required' }
  | { code: 'already-voted-twice' }
  | { code: 'answer-already-shown' }
  // Lesson plans
  | { code: 'no-session-plan' }
  | { code: 'other-lesson-running' }
  | { code: 'step-not-found' }
  | { code: 'too-many-lessons'; max: number }
  | { code: 'content-not-found' }
  | { code: 'step-not-playable'; step: number; setting: UnplayableSetting }
  // Puzzles
  | { code: 'puzzle-closed' }
  | { code: 'too-many-moves' }
  | { code: 'unknown-move' }
  | { code: 'move-without-effect' }
  | { code: 'attack-fails' }
  // Challenges
  | { code: 'challenge-closed' }
  | { code: 'invalid-setting' }
  | { code: 'setting-already-run' }
  | { code: 'no-runs-left' }
  | { code: 'run-already-started' }
  // The class list
  | { code: 'class-locked' }
  | { code: 'link-required' }
  | { code: 'import-locked' }
  | { code: 'too-many-names' }
  | { code: 'enrolment-ended' }
  | { code: 'list-too-long'; max: number }
  | { code: 'invalid-list-name'; row: number; max: number }
  | { code: 'duplicate-list-key'; row: number }
  // Homework and worksheets
  | { code: 'not-enrolled' }
  | { code: 'names-erased' }
  | { code: 'similar-name'; name: string }
  | { code: 'homework-not-found' }
  | { code: 'too-many-assignments'; max: number }
  | { code: 'homework-has-submissions' }
  | { code: 'role-not-found' }
  | { code: 'invalid-sheet-list' }
  | { code: 'invalid-sheet'; detail: string }
  | { code: 'wrong-sheet' }
  | { code: 'round-outdated' }
  | { code: 'round-too-costly' }
  | { code: 'round-not-verified'; detail: string }
  | { code: 'no-submission' }
  | { code: 'already-submitted' }
  | { code: 'work-too-large'; maxKb: number }
  | { code: 'too-many-work-items'; max: number }
  | { code: 'too-many-submissions'; max: number }
  | { code: 'student-quota-exceeded'; maxMb: number }
  | { code: 'network-quota-exceeded' }
  | { code: 'allowance-exceeded' }
  // Recordings
  | { code: 'recording-not-found' }
  | { code: 'facts-not-stored' }
  | { code: 'recording-in-progress' }
  | { code: 'link-expired' }
  | { code: 'too-many-links'; max: number }
  // Monitoring
  | { code: 'not-ready' }
  | { code: 'store-not-responding' }
  | { code: 'metrics-disabled' }
  | { code: 'metrics-token-required' }
  | { code: 'too-many-wrong-tokens' }

/** An event that the server reports without being asked. */
type ServerNotice =
  // Why the server paused a round
  | { code: 'paused-by-bug' }
  | { code: 'paused-by-cluster-bug'; cluster: string }
  | { code: 'disk-failed' }
  | { code: 'disk-full' }
  | { code: 'disk-recovered' }
  | { code: 'paused-by-restart' }
  | { code: 'waiting-for-students' }
  | { code: 'paused-while-empty' }
  | { code: 'paused-for-memory' }
  // Other events
  | { code: 'resumed-after-interruption' }
  | { code: 'round-closed-by-bug'; round: number; time: string }
  | { code: 'round-closed-by-update'; round: number; time: string }
  | { code: 'storage-limit-near' }
  | { code: 'class-quota-low'; maxMb: number }
  | { code: 'other-instructor-page-closed' }
  | { code: 'other-seat-page-closed' }
  | { code: 'latecomer-seated'; name: string; node: string; cluster: string }
  | { code: 'moved'; node: string; cluster: string }
  | { code: 'roster-full' }
  | { code: 'allowance-full' }
  | { code: 'work-not-deleted' }

export type ServerReason = ServerError | ServerNotice

/** The part of a lesson's round that its mission may refuse. */
export type UnplayableSetting = 'position' | 'nodes' | 'parameters' | 'faults'
