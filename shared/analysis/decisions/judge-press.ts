// Finds the card that a recorded press answered, and judges the press against it.

import type { Mission } from '../../sim/model/mission.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { Level, MissionTypes, NodeEvent, Self } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'
import { isWait } from '../../sim/model/wait.ts'
import { messageKey } from './events.ts'
import { judgeUnprompted } from './judge-move.ts'
import { actionsOf, agreesWith, answersTo, completeAction, isSameMove, situationsOf } from './situations.ts'

type Action = MissionTypes['action']

/** The verdict on a press in one state of the node. */
export interface Verdict {
  self: Self
  /** Null if no card offered the move. */
  situation: Situation | null
  /** What the move was judged against. Undefined if nothing could have prompted it, as with a slider. */
  event: NodeEvent | undefined
  mistake: Mistake | null
}

/** Returns the mistake in one of the `answersTo` a card, or null. */
export const judgeAnswer = (
  mission: Mission,
  self: Self,
  { event }: Situation,
  answer: PartialAction,
): Mistake | null =>
  mission.protocol.judge(self, event, isWait(answer) ? 'nothing' : completeAction(mission, self, answer))

/** Returns whether a card can be answered wrongly. At L0 that includes the values that the student has to enter. */
export const hasWrongOption = (mission: Mission, level: Level, self: Self, situation: Situation): boolean =>
  answersTo(situation).some(answer => {
    const spec = mission.protocol.actions[answer.kind]
    if (spec?.refusal?.(self, completeAction(mission, self, answer))) return false
    return (level === 'L0' && spec?.autofill !== undefined) || judgeAnswer(mission, self, situation, answer) !== null
  })

/** Judges an action against the card that offers it. Of several such cards, the most favourable one applies. */
export function judgeAction(mission: Mission, level: Level, self: Self, action: Action): Verdict {
  const situations = situationsOf(mission, level, self)
  const offering = (matches: typeof isSameMove): Situation[] =>
    situations.filter(({ options }) => actionsOf(options).some(offered => matches(offered, action)))
  const exact = offering(agreesWith)
  const verdicts = (exact.length > 0 ? exact : offering(isSameMove)).map(situation => {
    const { event } = situation
    return { self, situation, event, mistake: mission.protocol.judge(self, event, action) }
  })
  const verdict = verdicts.find(({ mistake }) => mistake === null) ?? verdicts[0]
  if (verdict !== undefined) return verdict
  // A retransmission may have replaced the card's message while the student was pressing the button.
  const answered = self.inbox.find(({ n }) => n === action.message)
  const isAboutDuplicate = ({ event, options }: Situation): boolean =>
    answered !== undefined &&
    event.on === 'message' &&
    messageKey(mission, event.message) === messageKey(mission, answered) &&
    actionsOf(options).some(({ kind }) => kind === action.kind)
  return { self, situation: situations.find(isAboutDuplicate) ?? null, ...judgeUnprompted(mission, self, action) }
}

/** Returns the label of the button for an answer. */
export function labelOf({ protocol }: Mission, { self, situation }: Verdict, answer: PartialAction): string {
  const option = situation?.options.find(one =>
    isWait(answer) ? one.choice === 'wait' : actionsOf([one]).some(offered => agreesWith(offered, answer)),
  )
  return option?.label ?? protocol.actions[answer.kind]?.label(self) ?? ''
}
