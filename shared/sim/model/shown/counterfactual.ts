/** Of some rounds together: customers who were served right, and answers that were wrong. */
export interface Served {
  right: number
  wrong: number
}

/** A question that is answered after each round, by playing it again with another design. */
export interface Counterfactual<Mission> {
  question: string
  /** The mission with the other design. It is loaded only then. */
  load(): Promise<Mission>
  /** Both results side by side, in a sentence or two. */
  answer(round: Served, fork: Served): string
}
