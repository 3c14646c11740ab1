/** The numbers of correct and wrong answers to clients, summed over several runs. */
export interface Served {
  right: number
  wrong: number
}

/** A what-if question that is answered after each round by replaying it with a different protocol design. */
export interface Counterfactual<Mission> {
  question: string
  /** Lazily loads the mission with the alternative design. */
  load(): Promise<Mission>
  /** Compares the two results in a sentence or two. */
  answer(round: Served, fork: Served): string
}
