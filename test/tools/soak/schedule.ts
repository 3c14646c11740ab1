// Decides which files of the soak run within a limited time. The files take turns, the least recently run first.

/** When each file last had its turn, in Unix ms. */
export type LastRuns = Readonly<Record<string, number>>

/** `stopped`: the time was up before the file had finished. */
export type Outcome = 'passed' | 'failed' | 'stopped'

/** What `runInTurns` needs. */
export interface Schedule {
  /** Files that have never run start in this order. */
  files: readonly string[]
  lastRuns: LastRuns
  /** The number of files that run at once. */
  workerCount: number
  /** Aborts when the time is up. */
  signal: AbortSignal
  /** Runs one file, and stops it when `signal` aborts. */
  run(this: void, file: string): Promise<Outcome>
  /** Stores the record. It is called after each file, so that an interrupted soak keeps its progress. */
  save(this: void, lastRuns: LastRuns): void
}

/**
 * Runs files until all have run or the time is up, and returns the outcomes of those that started.
 *
 * A file that is stopped keeps its place at the front, so that it gets the whole time of the next soak. If it had the
 * whole time already, it goes to the back as `too long`. Otherwise it would keep the other files from ever running.
 */
export async function runInTurns({
  files,
  lastRuns,
  workerCount,
  signal,
  run,
  save,
}: Schedule): Promise<Map<string, Outcome | 'too long'>> {
  const record = { ...lastRuns }
  const queue = files.toSorted((a, b) => (record[a] ?? 0) - (record[b] ?? 0)).entries()
  const outcomes = new Map<string, Outcome | 'too long'>()

  async function work(): Promise<void> {
    for (const [place, file] of queue) {
      if (signal.aborted) return
      const outcome = await run(file)
      const isTooLong = outcome === 'stopped' && place < workerCount
      outcomes.set(file, isTooLong ? 'too long' : outcome)
      if (outcome !== 'stopped' || isTooLong) record[file] = Date.now()
      save({ ...record })
    }
  }

  await Promise.all(Array.from({ length: workerCount }, work))
  return outcomes
}
