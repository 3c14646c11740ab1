/** The numbers of correct and wrong answers to clients, summed over several runs. */
export interface ReplyCounts {
  right: number
  wrong: number
}

/** A what-if question that is answered after each round by replaying it with a different protocol design. */
export interface Counterfactual<M> {
  question: string
  /** Lazily loads the mission with the alternative design. */
  load(): Promise<M>
  /** Compares the played round with its replay under the alternative design (`fork`), in a sentence or two. */
  answer(round: ReplyCounts, fork: ReplyCounts): string
}
