// Answers a decision card as a correct node would, from the node's own state.

import type { Mission } from '../../sim/model/mission.ts'
import type { Level, Self } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'
import { pendingActions, pendingTasks } from './pending-tasks.ts'
import { actionsOf, agreesWith, completeAction, isSameMove, waitActionFor } from './situations.ts'

/**
 * Returns what a bot would do. Failing that, waits if that is allowed, and refuses only if nothing else is. Returns
 * null if the card has no right answer.
 */
export function correctAnswerTo(
  mission: Mission,
  level: Level,
  self: Self,
  situation: Situation,
): PartialAction | null {
  const { protocol } = mission
  const isAllowed = (action: PartialAction): boolean =>
    protocol.judge(self, situation.event, completeAction(mission, self, action)) === null
  const offered = actionsOf(situation.options)
  const { event } = situation
  // A card may ask about a timer before it is due, when no rule would run yet.
  const isEarly = event.on === 'timer' && event.dueMs > self.clockMs
  const ruleActions = [
    ...(isEarly ? [] : pendingActions(mission, level, self, event)),
    ...pendingTasks(mission, level, self).flatMap(({ action }) => action ?? []),
  ]
  // The rule supplies the fields that the page would ask for.
  const byRule = ruleActions
    .flatMap(action =>
      offered
        .filter(choice => isSameMove(choice, action))
        .toSorted((a, b) => Number(agreesWith(b, action)) - Number(agreesWith(a, action)))
        .map(choice => ({ ...action, ...choice })),
    )
    .find(isAllowed)
  if (byRule !== undefined) return byRule
  const canWait = situation.options.some(({ choice }) => choice === 'wait')
  if (canWait && protocol.judge(self, situation.event, 'nothing') === null) return waitActionFor(situation)
  const allowed = offered.filter(isAllowed)
  return allowed.find(({ kind }) => protocol.actions[kind]?.refuses !== true) ?? allowed[0] ?? null
}
