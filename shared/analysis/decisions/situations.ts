// Lists the situations that await a student, which the page shows one at a time on the decision card. It uses only the
// node's own state.

import { resolveText } from '../../describe/resolve-text.ts'
import { ALWAYS_MIN_RNG } from '../../sim/engine/rng.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { Level, MissionTypes, NodeEvent, Self } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { DecisionOption, Situation } from '../../sim/model/view/play.ts'
import { messageKey, eventsAt } from './events.ts'
import { pendingRules } from './pending-tasks.ts'
import { SITUATION_HASH_COUNT, WAIT_KIND, WARNED_KIND } from '../../sim/model/wait.ts'
import { hashOneOffText } from '../../sim/engine/hash.ts'

type Action = MissionTypes['action']

/** Returns the actions that the options offer, including those of nested options. */
export const actionsOf = (options: readonly DecisionOption[]): PartialAction[] =>
  options.flatMap(({ choice }) => (choice === 'wait' ? [] : 'kind' in choice ? [choice] : actionsOf(choice.options)))

/** Returns whether a button's action is of the same kind as `action`, and about the same request, message and peer. */
export const isSameMove = (offered: PartialAction, action: Action): boolean =>
  offered.kind === action.kind &&
  ['request', 'message', 'peer'].every(
    name => offered[name] === undefined || offered[name] === (action as PartialAction)[name],
  )

/** Returns whether `action` is the same move as a button's, and agrees with it in every field that both have. */
export const agreesWith = (offered: PartialAction, action: PartialAction): boolean =>
  isSameMove(offered, action) &&
  Object.entries(offered).every(([name, value]) => action[name] === undefined || action[name] === value)

/** Returns whether one of a card's buttons, or of those that they lead to, agrees with an action. */
export const offersAction = ({ options }: Situation, action: PartialAction): boolean =>
  actionsOf(options).some(offered => agreesWith(offered, action))

/** Returns the message or the request that an action is about, if any. */
const subjectOf = ({ inbox, requests }: Self, action: Action) =>
  inbox.find(({ n }) => n === action.message) ?? requests.find(({ n }) => n === action.request) ?? null

/** Returns the action that the node performs for a button's, with the fields that are filled in automatically. */
export function completeAction({ protocol }: Mission, self: Self, action: PartialAction): Action {
  const spec = protocol.actions[action.kind]
  const durable = spec !== undefined && 'durable' in spec.fields ? { durable: true } : {}
  return { ...durable, ...spec?.autofill?.(self, subjectOf(self, action)), ...action }
}

/**
 * Returns the events that a rule may still act on. Of a message's duplicates, only the latest is included. A message
 * that one rule has handled may still await another, as when a heartbeat was acknowledged but its term not adopted.
 */
function openEvents(mission: Mission, self: Self): NodeEvent[] {
  const messages = new Map(self.inbox.map(message => [messageKey(mission, message), message]))
  return eventsAt(mission, self, [...messages.values()])
}

/** Returns the parts of a routine step's card that depend on its event. */
function describeEvent(mission: Mission, self: Self, event: NodeEvent) {
  const { view } = mission
  if (event.on === 'message') {
    const { message } = event
    const facts = view.describeMessage(self, message)
    return { subject: messageKey(mission, message), sinceMs: message.atMs, deadlineMs: null, facts }
  }
  if (event.on === 'request') {
    const { n, atMs, deadlineAtMs } = event.request
    const facts = view.describeRequest(self, event.request)
    return { subject: `request ${n}`, sinceMs: atMs, deadlineMs: deadlineAtMs, facts }
  }
  const sinceMs = event.on === 'timer' ? event.dueMs : self.clockMs
  return { subject: triggerOf(event), sinceMs, deadlineMs: null, facts: '' }
}

/**
 * Returns a rule's first action. If the rule repeats it for several requests, returns the one for the event's request.
 */
function firstStepFor(event: NodeEvent, actions: readonly Action[]): Action | undefined {
  const [first] = actions
  if (event.on !== 'request') return first
  return actions.find(({ kind, request }) => kind === first?.kind && request === event.request.n) ?? first
}

/** Returns a card with one button for each step that has no alternative, but that the help level does not automate. */
function routineSituations(mission: Mission, level: Level, self: Self, decisions: readonly Situation[]): Situation[] {
  const { rules, levels } = mission.protocol
  // A level that automates every routine rule has no such card, so the inbox need not be searched.
  if (Object.keys(rules).every(id => levels[level].includes(id) || rules[id]?.category === 'decision')) return []
  const taken = decisions.flatMap(({ options }) => actionsOf(options))
  return openEvents(mission, self).flatMap(event =>
    pendingRules(mission, level, self, event).flatMap(([id, rule]): Situation[] => {
      const action = firstStepFor(event, rule.act(self, event, ALWAYS_MIN_RNG))
      const spec = mission.protocol.actions[action?.kind ?? '']
      if (rule.category === 'decision' || action === undefined || spec === undefined) return []
      if (taken.some(other => isSameMove(other, action))) return []
      const subjectOfAction = subjectOf(self, action)
      if (!spec.isOffered(self, subjectOfAction)) return []
      // The student enters these fields at L0, and the node computes them otherwise.
      const autofilled = spec.autofill?.(self, subjectOfAction) ?? {}
      const fields = Object.entries(action).filter(([name]) => !Object.hasOwn(autofilled, name))
      const choice: PartialAction = { ...Object.fromEntries(fields), kind: action.kind }
      taken.push(choice)
      // An old message can trigger a step for a new request. The card then shows the request.
      const isForRequest = event.on === 'message' && subjectOfAction !== null && 'operation' in subjectOfAction
      const shown: NodeEvent = isForRequest ? { on: 'request', request: subjectOfAction } : event
      const { subject, facts, ...times } = describeEvent(mission, self, shown)
      const label = spec.label(self)
      return [
        {
          ...times,
          key: `${id} ${subject}`,
          revision: '',
          event,
          facts: facts === '' ? label : facts,
          rule: resolveText(rule.sentence, mission, level),
          options: [{ id: action.kind, label, choice }],
        },
      ]
    }),
  )
}

/** How long a situation without a deadline can wait, for the purpose of ordering. */
const DEFAULT_PATIENCE_MS = 10_000

const dueMsOf = ({ sinceMs, deadlineMs }: Situation): number => deadlineMs ?? sinceMs + DEFAULT_PATIENCE_MS

/** Returns everything that awaits the student, with the earliest deadline first. At L3 nothing does. */
export function situationsOf(mission: Mission, level: Level, self: Self): Situation[] {
  if (level === 'L3') return []
  const decisions = mission.play.situations(self, level)
  return [...decisions, ...routineSituations(mission, level, self, decisions)].toSorted(
    (a, b) => dueMsOf(a) - dueMsOf(b),
  )
}

/**
 * Returns the situation that the card shows after `shown`. One that unblocks the others comes first. Otherwise a card
 * stays until it is settled or waited on, and is followed by the rest of its group. Lateness is counted in this order.
 */
export function chooseCard(
  situations: readonly Situation[],
  shown: Situation | null,
  isWaitedOn: (situation: Situation) => boolean,
): Situation | null {
  const open = situations.filter(situation => !isWaitedOn(situation))
  const unblocking = open.filter(({ unblocks }) => unblocks)
  const candidates = [unblocking, open].find(({ length }) => length > 0) ?? situations
  return (
    candidates.find(({ key }) => key === shown?.key) ??
    candidates.find(({ group }) => group !== undefined && group === shown?.group) ??
    candidates[0] ??
    null
  )
}

type Revision = Pick<Situation, 'key' | 'revision'>

const hashOf = ({ key, revision }: Revision): number => hashOneOffText(`${key}\n${revision}`) % SITUATION_HASH_COUNT

/** Returns the action that records the decision to wait in this revision of a situation. */
export const waitActionFor = (situation: Revision): PartialAction => ({ kind: WAIT_KIND, situation: hashOf(situation) })

/** Returns the action that records a warned press. `answer` is its index in `answersTo(situation)`. */
export const warnedActionFor = (situation: Revision, answer: number): PartialAction => ({
  kind: WARNED_KIND,
  situation: hashOf(situation),
  answer,
})

/** Returns whether a wait or a warned press is about this revision of a situation. */
export const isNoteAbout = (note: PartialAction, situation: Revision): boolean =>
  note['situation'] === hashOf(situation)

/** Returns every action that a card can send, including its wait. */
export const answersTo = (situation: Situation): PartialAction[] =>
  situation.options.flatMap(option => (option.choice === 'wait' ? [waitActionFor(situation)] : actionsOf([option])))
