import type { QuestionCue } from '#shared/classroom/lesson/plan.ts'
import { questionOfMoment } from '../../model/replay/moment-question.ts'
import type { ShownMoment } from '../../model/replay/moment.ts'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'

/** The question that was last put to the class from a replay, and its moment. */
const asked = new WeakMap<ReplayNavigator, { fragment: string; question: QuestionCue }>()

export const rememberQuestion = (navigator: ReplayNavigator, fragment: string, question: QuestionCue): void =>
  void asked.set(navigator, { fragment, question })

/** Returns the question for the current moment: the one that was just asked about it, or else its card's. */
export function currentQuestion(navigator: ReplayNavigator, moment: ShownMoment): QuestionCue {
  const last = asked.get(navigator)
  return last?.fragment === navigator.momentFragment ? last.question : questionOfMoment(navigator.round, moment)
}
