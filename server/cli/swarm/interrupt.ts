/** Exit status after Ctrl-C: 128 plus the signal number, by shell convention. */
export const INTERRUPTED_STATUS = 130

/**
 * Signals within this interval count as one key press. The terminal sends SIGINT both to this process and to its
 * parent, which forwards it.
 */
const SAME_PRESS_MS = 500

/** Handles Ctrl-C. The first press requests a graceful stop, and the second exits immediately. */
export class Interrupt {
  #firstMs: number | null = null
  readonly #onSignal: () => void

  constructor(onFirst: () => void) {
    this.#onSignal = () => {
      const nowMs = performance.now()
      if (this.#firstMs === null) {
        this.#firstMs = nowMs
        onFirst()
      } else if (nowMs - this.#firstMs > SAME_PRESS_MS) process.exit(INTERRUPTED_STATUS)
    }
    process.on('SIGINT', this.#onSignal)
  }

  get happened(): boolean {
    return this.#firstMs !== null
  }

  close(): void {
    process.off('SIGINT', this.#onSignal)
  }
}
