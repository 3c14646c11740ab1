// Limits on the size and duration of everything in a simulated cluster.

export const NODES_MAX = 9
/** Maximum number of facts in a run. A one-hour round at four times the normal speed stays far below it. */
export const FACTS_MAX = 50_000_000
/** Inbox capacity. When the inbox is full, the oldest message is evicted. */
export const INBOX_MAX = 24
/** Maximum number of pending requests at a node. Further requests are rejected. */
export const PENDING_REQUESTS_MAX = 24
/** Backlog capacity of a paused or slow node, like a receive buffer. Further arrivals are dropped. */
export const BACKLOG_MAX = 512
/**
 * For each timer, how many due times a node remembers as having already fired. A due time comes back if a student
 * changes a timeout and then restores it, and the timer must not fire twice.
 */
export const TIMER_HISTORY_MAX = 32
/** Timer firings allowed per node within one millisecond. More indicates a livelock in the rules. */
export const TIMERS_PER_MS_MAX = 64
/** The grace period: how long a student may take to press a button after the state changed. */
export const GRACE_MS = 2_000
/** Maximum number of active faults in a cluster. */
export const FAULTS_MAX = 32
/** Maximum number of copies of a message, including the original. */
export const COPIES_MAX = 4
/** Maximum simulated time: one day. */
export const TIME_MS_MAX = 86_400_000
/** Minimum duration of a round. */
export const DURATION_MS_MIN = 1_000
/** Maximum initial offset of a clock, in either direction. */
export const CLOCK_OFFSET_MS_MAX = 5_000
/** Reading of every clock at the start of a round, before its offset is added, so that none starts below zero. */
export const CLOCK_START_MS = 10_000
/** Maximum total drift of a clock under all faults, in ppm. Ensures that drift never stops or reverses a clock. */
export const DRIFT_PPM_MAX = 900_000
/** Maximum number of redirects of a request. After one more, the client gives up. */
export const REDIRECTS_MAX = 6
/**
 * Number of distinct messages for which a node counts how often it has sent them. Beyond it, the oldest counters are
 * evicted.
 */
export const ATTEMPT_COUNTERS_MAX = 4_096
/** Maximum latency that a fault can draw. Heavy tails are clamped to it. */
export const LATENCY_MS_MAX = 120_000
/** Maximum number of messages held or rate-limited on one directed link. Further ones are dropped. */
export const LINK_BUFFER_MAX = 512
/** Longest time that a reordered message waits for later ones to overtake it. */
export const REORDER_WAIT_MS_MAX = 20_000
/** Longest time for which the adversary holds a message, unless its mission sets another. */
export const ADVERSARY_HOLD_MS_MAX = 60_000
/** The number of its latest requests that a client remembers. */
export const CLIENT_HISTORY_MAX = 12
/** Default extra delay of a message that is held manually. */
export const HOLD_MS_DEFAULT = 20_000
/** Minimum phase length of an intermittent fault, which therefore toggles at most five times a second. */
export const PHASE_MS_MIN = 200

/** Maximum duration of one pause of a node. */
export const PAUSE_MS_MAX = 45_000
