import { logger } from '../infra/logger.ts'

/** What can be wrong with a cluster, with the line that is logged when it is over. */
const RESOLVED = {
  redis: 'Redis works again.',
  otherDatabase: 'No other installation uses this Redis server any more.',
  otherRedis: 'All servers of this database use this Redis server again.',
  otherVersion: 'All servers run the same version again.',
  otherBasePath: 'All servers have the same BASE_PATH again.',
}
export type ClusterProblem = keyof typeof RESOLVED

/** The number of consecutive checks without a problem after which it is over. */
const CLEAN_CHECKS_MIN = 3

/** Turns the results of periodic checks into log lines: one when a problem begins or changes, and one when it ends. */
export class ClusterProblems {
  /** The sentences that have been logged about each current problem. */
  readonly #current = new Map<ClusterProblem, Set<string>>()
  /** The latest result for each problem, and how many checks in a row have had it. */
  readonly #streaks = new Map<ClusterProblem, { isFound: boolean; checks: number }>()

  get count(): number {
    return this.#current.size
  }

  has(problem: ClusterProblem): boolean {
    return this.#current.has(problem)
  }

  /**
   * Records the result of a check: a sentence with the cause and the remedy, or null if all is well. The problem begins
   * once `checksMin` consecutive checks have found it.
   */
  record(problem: ClusterProblem, sentence: string | null, checksMin = 1): void {
    const isFound = sentence !== null
    const streak = this.#streaks.get(problem)
    const checks = streak?.isFound === isFound ? streak.checks + 1 : 1
    this.#streaks.set(problem, { isFound, checks })
    if (!isFound) {
      if (checks >= CLEAN_CHECKS_MIN && this.#current.delete(problem)) logger.warn({}, RESOLVED[problem])
      return
    }
    const logged = this.#current.get(problem) ?? new Set()
    if (checks < checksMin || logged.has(sentence)) return
    this.#current.set(problem, logged.add(sentence))
    logger.error({}, sentence)
  }
}
