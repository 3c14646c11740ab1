// Decides whether the server keeps up with a round. One stall, such as a garbage collection or a laptop's sleep, is
// over before the instructor could act on it, so only a lag that keeps coming back counts as overload.

/** A lag that students notice. All times here are in wall-clock ms. */
const LAG_MS_MIN = 500
/** Lags within this time count once, because all clusters report the same stall. */
const SAME_STALL_MS = 2_000
const STALLS_MIN = 3
/** The count starts again after this long without a lag. */
const RECOVERY_MS = 10_000

export class OverloadDetector {
  #stallCount = 0
  #countedAtMs = -Infinity

  /** Records that a cluster's work was `lagMs` overdue when it ran at `wallMs`. */
  record(lagMs: number, wallMs: number): void {
    if (lagMs < LAG_MS_MIN || wallMs - this.#countedAtMs < SAME_STALL_MS) return
    this.#stallCount = wallMs - lagMs - this.#countedAtMs < RECOVERY_MS ? this.#stallCount + 1 : 1
    this.#countedAtMs = wallMs
  }

  isOverloaded(wallMs: number): boolean {
    return this.#stallCount >= STALLS_MIN && wallMs - this.#countedAtMs < RECOVERY_MS
  }
}
