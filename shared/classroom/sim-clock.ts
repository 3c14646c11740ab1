/**
 * Maps wall-clock time to simulated time, with pausing and a variable speed. `wallMs` must come from a monotonic clock
 * (`performance.now()`), so that setting the system clock affects no class. Time is always computed from a base point,
 * so the delays of late timers do not accumulate.
 */
export class SimClock {
  #baseSimMs: number
  #baseWallMs = 0
  #speed: number
  #running = false

  constructor(simMs: number, speed: number) {
    this.#baseSimMs = simMs
    this.#speed = speed
  }

  get running(): boolean {
    return this.#running
  }
  get speed(): number {
    return this.#speed
  }

  /** Returns the simulated time at `wallMs`, not rounded. */
  simTimeAt(wallMs: number): number {
    return this.#running ? this.#baseSimMs + Math.max(0, wallMs - this.#baseWallMs) * this.#speed : this.#baseSimMs
  }

  /** Returns the wall-clock time at which simulated time reaches `simMs`, or Infinity while paused. */
  wallTimeAt(simMs: number): number {
    return this.#running ? this.#baseWallMs + (simMs - this.#baseSimMs) / this.#speed : Infinity
  }

  /**
   * Continues from `simMs`. Used after a single step or a stall, so that the simulation does not catch up on lost time.
   */
  set(simMs: number, wallMs: number): void {
    this.#baseSimMs = simMs
    this.#baseWallMs = wallMs
  }

  run(wallMs: number): void {
    if (this.#running) return
    this.#baseWallMs = wallMs
    this.#running = true
  }

  pause(wallMs: number): void {
    this.set(this.simTimeAt(wallMs), wallMs)
    this.#running = false
  }

  setSpeed(speed: number, wallMs: number): void {
    this.set(this.simTimeAt(wallMs), wallMs)
    this.#speed = speed
  }
}
