import type { FactOf } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { FactNo, InboxMessage, NodeEvent, Self, SimMs, Trigger } from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { judgeUnprompted } from './judge-move.ts'
import type { DecisionOffer } from './offers.ts'
import { pendingActions, pendingRules } from './pending-rules.ts'

/** A student's decision, evaluated with the mission's `judge` against what the node knew at the time. */
export interface Decision {
  /**
   * When it was made, and the fact of the action or wait or, if the student did not respond, of the triggering event.
   */
  atMs: SimMs
  fact: FactNo
  /** The trigger, e.g. `message request-vote`, `request` or `timer election`. */
  about: Trigger
  /** The kind of the action, or `nothing` for a wait or no response. */
  choice: string
  /** Null if the decision was sound. */
  mistake: Mistake | null
  /** Ids of the rules that would have acted. */
  applicableRules: readonly string[]
}

/**
 * Evaluates letting an offer expire. `self` is the node's state at the deadline. Returns null if that was not a
 * decision, because no response could be wrong or no rule would take the same action any more.
 */
export function evaluateInaction(
  mission: Mission,
  { level }: Pick<NodeWorld, 'level'>,
  self: Self,
  { event, fact, trigger, applicableRules, ruleActions, isDecision }: DecisionOffer,
  atMs: SimMs,
): Decision | null {
  const mistake = mission.protocol.judge(self, event, 'nothing')
  // The next step of the same request is a separate offer, and a postponed timer no longer needs a response.
  const isPostponed = event.on === 'timer' && (mission.protocol.timers(self)[event.name] ?? Infinity) > self.clockMs
  const isStillPending = pendingActions(mission, level, self, event).some(
    ({ kind, request }) =>
      (request !== undefined || !isPostponed) &&
      ruleActions.some(expected => expected.kind === kind && expected.request === request),
  )
  if ((!isDecision && mistake === null) || !isStillPending) return null
  return { atMs, fact, about: trigger, choice: 'nothing', mistake, applicableRules }
}

const unanswered = (message: InboxMessage, action: FactOf<'acted'>['action']): InboxMessage =>
  message.n === action.message ? { ...message, handled: false } : message

/** Returns the node's state before an action. When its fact is emitted, its message is already marked as handled. */
export const stateBefore = (self: Self, action: FactOf<'acted'>['action']): Self => ({
  ...self,
  inbox: self.inbox.map(message => unanswered(message, action)),
})

/** Returns an event as it was before an action, which may have marked the event's message as handled. */
export const eventBefore = (event: NodeEvent, action: FactOf<'acted'>['action']): NodeEvent =>
  event.on === 'message' ? { ...event, message: unanswered(event.message, action) } : event

/**
 * Evaluates a student's action. `offer` is the offer that it answers. An unprompted action is evaluated against the
 * event most favourable to it. Returns null if the action was not a decision.
 */
export function evaluateAction(
  mission: Mission,
  node: NodeWorld,
  { atMs, n, action }: FactOf<'acted'>,
  offer: DecisionOffer | undefined,
): Decision | null {
  const self = stateBefore(node.self, action)
  const toDecision = (about: Trigger, mistake: Mistake | null, applicableRules: readonly string[]): Decision => ({
    atMs,
    fact: n,
    about,
    choice: action.kind,
    mistake,
    applicableRules,
  })
  if (offer !== undefined) {
    const { event, trigger, applicableRules, isDecision } = offer
    const mistake = mission.protocol.judge(self, eventBefore(event, action), action)
    return isDecision || mistake !== null ? toDecision(trigger, mistake, applicableRules) : null
  }
  const { event, mistake } = judgeUnprompted(mission, self, action)
  if (event !== undefined) {
    const applicableRules = pendingRules(mission, node.level, self, event).map(([id]) => id)
    return toDecision(triggerOf(event), mistake, applicableRules)
  }
  // An action without a rule, such as setting a parameter, has no triggering event.
  return mission.protocol.rules[action.kind] === undefined ? toDecision('start', mistake, []) : null
}
