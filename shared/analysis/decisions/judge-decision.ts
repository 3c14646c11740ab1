import type { FactOf } from '../../sim/model/facts.ts'
import type { Scenario } from '../../sim/model/scenario.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { FactNo, Letter, NodeEvent, Self, SimMs, Trigger } from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { eventsFor } from './offers.ts'
import type { Offer } from './offers.ts'
import { waitingActs, waitingRules } from './pending-rules.ts'

/** One decision of a student, judged by the mission's `allows` and by what the node knew then. */
export interface Decision {
  /** When it was taken, and the fact that it was about or that did it. */
  atMs: SimMs
  fact: FactNo
  /** What it was about: `message ask-vote`, `request`, `alarm stand`. */
  about: Trigger
  /** The kind of the action, or `nothing`. */
  choice: string
  agreed: boolean
  /** Rules that would have acted. */
  would: readonly string[]
}

/**
 * To have let an offer pass. `self`: the node when its time was up. Null where that was no decision: nothing could have
 * been wrong, or no rule would do the same any more.
 */
export function judgePassed(
  scenario: Scenario,
  { level }: Pick<NodeWorld, 'level'>,
  self: Self,
  { event, fact, trigger, would, acts, isDecision }: Offer,
  atMs: SimMs,
): Decision | null {
  const agreed = scenario.allows(self, event, 'nothing')
  // The next step of the same request is a new question, and an alarm that was put off asks nothing any more.
  const isPutOff = event.on === 'alarm' && (scenario.alarms(self)[event.name] ?? Infinity) > self.clockMs
  const isStillAsked = waitingActs(scenario, level, self, event).some(
    ({ kind, request }) =>
      (request !== undefined || !isPutOff) && acts.some(one => one.kind === kind && one.request === request),
  )
  if ((!isDecision && agreed) || !isStillAsked) return null
  return { atMs, fact, about: trigger, choice: 'nothing', agreed, would }
}

/**
 * An action of the student. `asked`: the offer that it answers. One that nothing asked for is judged by the event that
 * speaks best for it; null where that is no decision.
 */
export function judgeAction(
  scenario: Scenario,
  node: NodeWorld,
  { atMs, n, action }: FactOf<'acted'>,
  asked: Offer | undefined,
): Decision | null {
  // By the time of the fact the letter counts as answered: to who decided it did not.
  const unanswered = (letter: Letter): Letter => (letter.n === action.letter ? { ...letter, handled: false } : letter)
  const self = { ...node.self, inbox: node.self.inbox.map(unanswered) }
  const isAllowed = (event: NodeEvent): boolean => scenario.allows(self, event, action)
  const decided = (about: Trigger, agreed: boolean, would: readonly string[]): Decision => ({
    atMs,
    fact: n,
    about,
    choice: action.kind,
    agreed,
    would,
  })
  if (asked !== undefined) {
    const { event, trigger, would, isDecision } = asked
    const agreed = isAllowed(event.on === 'message' ? { ...event, letter: unanswered(event.letter) } : event)
    return isDecision || !agreed ? decided(trigger, agreed, would) : null
  }
  const events = eventsFor(scenario, self, action)
  const allowed = events.find(isAllowed)
  const event = allowed ?? events[0]
  if (event !== undefined) {
    const would = waitingRules(scenario, node.level, self, event).map(([id]) => id)
    return decided(triggerOf(event), allowed !== undefined, would)
  }
  // An action that no rule takes, such as to set a number, is about nothing that happened.
  return scenario.rules[action.kind] === undefined
    ? decided('start', isAllowed({ on: 'start', restarted: false }), [])
    : null
}
