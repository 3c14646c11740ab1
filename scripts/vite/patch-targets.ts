// A patch of a dependency relies on a file name or a piece of text that any upgrade may change. Without a check, the
// patch would then do nothing, and the build would still succeed.

/** The targets of one plugin's patches, and which of them the build has met. */
export class PatchTargets {
  readonly #missing: Set<string>

  /** Each description completes the sentence "Expected to find". */
  constructor(...descriptions: string[]) {
    this.#missing = new Set(descriptions)
  }

  markFound(description: string): void {
    this.#missing.delete(description)
  }

  /** Throws an error that names every target that was not found. */
  assertAllFound(): void {
    if (this.#missing.size > 0)
      throw new Error(
        `Expected to find ${[...this.#missing].join(', ')}. If a dependency has changed, update its patch.`,
      )
  }
}
