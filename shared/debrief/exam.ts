import { draw } from '../sim/engine/random.ts'
import type { Seed } from '../sim/model/types.ts'
import type { ClosingCard } from '../sim/model/view/play.ts'

/** Orders the answers of an exam question by the round's seed, so that the place of an answer says nothing. */
export function shuffleAnswers(exam: ClosingCard['exam'], seed: Seed): ClosingCard['exam'] {
  const shuffled = exam.answers
    .map((answer, index) => ({ answer, index, rank: draw(seed, 'exam', index, 0) }))
    .toSorted((a, b) => a.rank - b.rank)
  return {
    ...exam,
    answers: shuffled.map(({ answer }) => answer),
    rightIndex: shuffled.findIndex(({ index }) => index === exam.rightIndex),
  }
}
