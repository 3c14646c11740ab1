// What the instructor view needs of the puzzles, which load on demand.

import type { QuestionView } from '#shared/wire/question.ts'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'

/** Returns the question in words. Null while the puzzle of a prediction is loading. */
export function useDescribedQuestion<Q extends Pick<QuestionView, 'text' | 'options' | 'puzzle'>>(
  question: Q | null,
): Q | null {
  const { puzzle, options = [] } = question ?? {}
  const ballot = useLoaded(
    () =>
      puzzle &&
      import('#shared/lesson/plans/puzzle-prediction.ts').then(({ loadBallot }) => loadBallot(puzzle, options)),
    [JSON.stringify(puzzle)],
  )
  return question === null || puzzle === undefined ? question : ballot && { ...question, ...ballot }
}
