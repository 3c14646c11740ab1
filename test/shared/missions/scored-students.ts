// The scripted students against whom the rule for scores is checked: careful ones who make a given mistake, and blind
// ones who do not read their cards.

import { WAIT_KEY } from '#client/model/student/option-keys.ts'
import { gradedResultOf } from '#shared/lesson/homework/play.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import { DEFAULT_THRESHOLDS, gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import { answerCorrectly, judgeOption, scoreDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions, Strategy, Turn } from './card-students.ts'

export type Behaviour = Pick<DecisionCardRoundOptions, 'strategy' | 'blindStrategy' | 'paceMs' | 'onVerdict'>

/** Draws one of the answers to a card that are a mistake of the wanted kind, if there is any. */
function findMistaken(turn: Turn, isWanted: (mistake: Mistake) => boolean) {
  const answers = turn.situation.options
    .flatMap(option => judgeOption(turn, option))
    .filter(({ mistake }) => mistake !== null && isWanted(mistake))
  return answers[turn.draw(Math.max(1, answers.length))]?.answer
}

/** Makes a mistake whenever a card offers it. */
export const alwaysErring =
  (isWanted: (mistake: Mistake) => boolean): Strategy =>
  turn =>
    findMistaken(turn, isWanted) ?? answerCorrectly(turn)

/** Makes one mistake of a severity, after passing over `skippedCount` chances. Each round needs a new strategy. */
export function erringOnce(severity: Mistake['severity'], skippedCount = 0): Strategy {
  let chanceCount = 0
  return turn => {
    const answer = findMistaken(turn, mistake => mistake.severity === severity)
    return answer !== undefined && chanceCount++ === skippedCount ? answer : answerCorrectly(turn)
  }
}

/** Gives a wrong answer to one card in ten. */
export const erringOneInTen: Strategy = turn =>
  (turn.draw(10) === 0 ? findMistaken(turn, () => true) : undefined) ?? answerCorrectly(turn)

/** Refuses, fails or redirects whenever a card offers that, and is right otherwise. */
export const alwaysRefusing: Strategy = turn =>
  turn.situation.options
    .flatMap(option => judgeOption(turn, option))
    .find(({ answer }) => turn.mission.protocol.actions[answer.kind]?.refuses === true)?.answer ?? answerCorrectly(turn)

/** Tries the keys in a fixed order. A later key is pressed only if the card lacks or refuses the earlier ones. */
const preferring = (key: string): Behaviour => ({
  blindStrategy: keys => [...keys.filter(other => other === key), ...keys.filter(other => other !== key).toReversed()],
})

export const BLIND_STUDENTS: { readonly [name: string]: Behaviour } = {
  'Always Wait, else the last key': preferring(WAIT_KEY),
  'Key 1': preferring('1'),
  'Key 2': preferring('2'),
  'Key 3': preferring('3'),
  Random: {
    blindStrategy(keys, draw) {
      const first = draw(Math.max(1, keys.length))
      return [...keys.slice(first), ...keys.slice(0, first)]
    },
  },
}

/** Returns the roles in which a mission can be set as homework, or else one undefined. */
export const homeworkRolesOf = ({ lesson }: Mission): (string | undefined)[] =>
  lesson.roles === undefined ? [undefined] : Object.keys(lesson.roles)

/** Plays one attempt at homework, and returns its result with the default grade. */
export function gradeHomework(mission: Mission, role: string | undefined, seed: number, behaviour: Behaviour = {}) {
  const result = gradedResultOf(mission, scoreDecisionCards(mission, { seed, homework: { role }, ...behaviour }))
  return { ...result, percent: result.percent ?? 0, grade: gradeLevelOf(scoreOf(result), DEFAULT_THRESHOLDS) }
}
