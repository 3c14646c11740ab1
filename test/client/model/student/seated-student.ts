import { createActionQueue } from '#client/model/student/action-queue.ts'
import { createDecisionCardController } from '#client/model/student/card-controller.ts'
import type { DecisionCardView } from '#client/model/student/card-controller.ts'
import { LINGER_MS } from '#client/model/student/card-state.ts'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import type { PressVerdict } from '#shared/seat/visibility.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level, Stage } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'
import { isCardNote } from '#shared/sim/model/wait.ts'

/** Connects a decision card to a scripted node, which performs the student's actions only when `settle` is called. */
export function seatStudent(mission: Mission, level: Level = 'L2', stage?: Stage) {
  let node = createScriptedNode(mission)
  const page = { nowMs: 0, isLive: true }
  const sent: PartialAction[] = []
  const actions = createActionQueue({
    isLive: () => page.isLive,
    warn() {},
    async act(action) {
      sent.push(action)
      return { ok: true }
    },
  })
  const cards = createDecisionCardController({ now: () => page.nowMs, actions, onActivity() {} })
  const card = (isCrashed = false): DecisionCardView =>
    cards.update({ round: 0, mission, level, stage, self: node.self }, isCrashed)
  function run(...steps: ScriptStep[]): DecisionCardView {
    node = runScript(mission, node, steps)
    return card()
  }
  return {
    page,
    sent,
    cards,
    actions,
    card,
    run,
    self: () => node.self,
    /** Presses an option, `afterMs` later on the page's clock, and returns the card just after. */
    press(optionId: string, afterMs = 0): DecisionCardView {
      page.nowMs += afterMs
      card()
      cards.press(optionId)
      return card()
    },
    /**
     * Lets the node perform the queued actions, each with the score's `verdict` if one is given. Returns the card once
     * the last press no longer lingers.
     */
    settle(verdict?: PressVerdict): DecisionCardView {
      run(...actions.queuedActions().flatMap(act => (isCardNote(act) ? [] : [{ act }])))
      for (const action of actions.queuedActions()) actions.handleOutcome(action, verdict)
      page.nowMs += LINGER_MS
      return card()
    },
  }
}
