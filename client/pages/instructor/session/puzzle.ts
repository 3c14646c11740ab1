// What the instructor view needs of the puzzles, which load on demand.

import type { QuestionView } from '#shared/wire/question.ts'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'

/** Returns the question in words. Null while the puzzle of a prediction is loading. */
export function useDescribedQuestion<Q extends Pick<QuestionView, 'text' | 'options' | 'puzzle'>>(
  question: Q | null,
): Q | null {
  const isPrediction = question?.puzzle !== undefined
  const module = useLoaded(
    () => (isPrediction ? import('#shared/lesson/sessions/puzzle-prediction.ts') : undefined),
    [isPrediction],
  )
  return isPrediction ? (module?.describePrediction(question) ?? null) : question
}
