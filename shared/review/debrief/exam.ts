import { draw } from '../../sim/engine/random.ts'
import { fail } from '../../sim/model/assert.ts'
import { STAGES } from '../../sim/model/types.ts'
import type { Seed, Stage } from '../../sim/model/types.ts'
import type { Exam } from '../../sim/model/view/play.ts'

export type ShuffledExam = Exam & { rightIndex: number }

/**
 * Returns a round's exam question. The next seed, the next stage, and both together each bring another of three. The
 * seed also orders the answers, so that the place of an answer says nothing.
 */
export function examOfRound(exams: readonly Exam[], seed: Seed, stage: Stage = 'guided'): ShuffledExam {
  const exam = exams[(seed + STAGES.indexOf(stage)) % exams.length] ?? fail('a mission has no exam question')
  const shuffled = exam.answers
    .map((answer, index) => ({ answer, index, rank: draw(seed, 'exam', index, 0) }))
    .toSorted((a, b) => a.rank - b.rank)
  return {
    ...exam,
    answers: shuffled.map(({ answer }) => answer),
    rightIndex: shuffled.findIndex(({ index }) => index === 0),
  }
}
