// Marks the options of an answered card: the one that was pressed, the right one, and those that were also allowed.

import { correctAnswerTo } from '../../analysis/decisions/correct-answer.ts'
import type { JudgedCard, NodeDecision } from '../../analysis/decisions/decision.ts'
import { judgeAnswer } from '../../analysis/decisions/judge-move.ts'
import {
  actionsOf,
  agreesWith,
  completeAction,
  isSameMove,
  waitActionFor,
} from '../../analysis/decisions/situations.ts'
import { formatFieldValue } from '../../describe/field-value.ts'
import { formatLogicalTimestamp } from '../../sim/model/fields.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { DecisionOption } from '../../sim/model/view/play.ts'
import { isWait } from '../../sim/model/wait.ts'

/** An option of a card, after the round. A `detail` is what was chosen or entered after its button, or else empty. */
export interface MarkedOption extends Pick<DecisionOption, 'id' | 'label' | 'note'> {
  /** Set on the option that was pressed. `mistake` is the score's verdict. */
  pressed: { detail: string; mistake: Pick<Mistake, 'severity'> | null } | null
  /** Set on the option that the card's rule calls for. */
  right: { detail: string } | null
  /** Whether the mission's `judge` accepts it or one of the options that it leads to, or the score accepted it. */
  isAllowed: boolean
}

type Answer = PartialAction | 'nothing'

/**
 * Returns the option that leads to an answer. An exact match wins over one that differs in a value, and that over one
 * for another copy of the message.
 */
function optionFor(options: readonly DecisionOption[], answer: Answer): DecisionOption | undefined {
  if (answer === 'nothing' || isWait(answer)) return options.find(({ choice }) => choice === 'wait')
  const offering = (matches: typeof isSameMove) =>
    options.find(option => actionsOf([option]).some(offered => matches(offered, answer)))
  const isAboutCopy: typeof isSameMove = ({ message: _copy, ...offered }, action) => agreesWith(offered, action)
  return offering(agreesWith) ?? offering(isSameMove) ?? offering(isAboutCopy)
}

/** Returns the nested option that an answer took, or the values that the student had to supply. */
function detailOf(mission: Mission, card: JudgedCard, { choice }: DecisionOption, answer: Answer): string {
  if (choice === 'wait' || answer === 'nothing') return ''
  if (!('kind' in choice)) return optionFor(choice.options, answer)?.label ?? ''
  const given = card.level === 'L0' ? choice : completeAction(mission, card.self, choice)
  return Object.entries(mission.protocol.actions[choice.kind]?.fields ?? {})
    .filter(([name]) => !Object.hasOwn(given, name))
    .flatMap(([name, field]) => {
      const value = answer[name]
      if (field.type === 'stamp' && Array.isArray(value)) return formatLogicalTimestamp(value.map(Number))
      if (field.type === 'integer' && typeof value === 'number') return formatFieldValue(value, field.unit)
      if (field.type === 'choice' && typeof value === 'string') return field.names?.[value] ?? value
      return field.type === 'peer' && typeof value === 'string' ? value : []
    })
    .join(', ')
}

/** Returns the options of a decision's card in their order, or none if no card offered the move. */
export function markOptions(
  mission: Mission,
  { kind, mistake }: Pick<NodeDecision, 'kind' | 'mistake'>,
  card: JudgedCard,
): MarkedOption[] {
  const { self, situation, level, action } = card
  if (situation === null) return []
  const pressedOption = kind === 'late' ? undefined : optionFor(situation.options, action)
  const isAccepted = (answer: PartialAction): boolean =>
    !mission.protocol.actions[answer.kind]?.refusal?.(self, completeAction(mission, self, answer)) &&
    judgeAnswer(mission, self, situation, answer) === null
  const correct =
    actionsOf(situation.options.filter(({ isRightIfAllowed }) => isRightIfAllowed)).find(isAccepted) ??
    correctAnswerTo(mission, level, self, situation)
  const correctOption = correct === null ? undefined : optionFor(situation.options, correct)
  return situation.options.map(option => {
    const { id, label, note, choice } = option
    const answers = choice === 'wait' ? [waitActionFor(situation)] : actionsOf([option])
    const pressed = option === pressedOption ? { detail: detailOf(mission, card, option, action), mistake } : null
    const right = correct && option === correctOption ? { detail: detailOf(mission, card, option, correct) } : null
    // The score's verdict wins. A wrong answer's option can still be the right one, but only with another detail.
    const isRejected =
      pressed !== null && mistake !== null && (pressed.detail === '' || pressed.detail === right?.detail)
    return {
      id,
      label,
      ...(note !== undefined && { note }),
      pressed,
      right: isRejected ? null : right,
      isAllowed: !isRejected && (right !== null || pressed?.mistake === null || answers.some(isAccepted)),
    }
  })
}
