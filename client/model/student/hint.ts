import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { Level, NodeEvent, Self } from '#shared/sim/model/types.ts'
import { saidAt } from '#shared/missions/said-at.ts'
import { waitingRules } from '#shared/analysis/decisions/pending-rules.ts'
import { dueAlarms } from '#shared/analysis/decisions/waiting.ts'
import type { Desk } from './desk.ts'

/** Hints at a time. */
const hintsMost = 2

/**
 * What lies before the student now, as events that a rule may be asked about: the hot card, the hot ticket, then alarms
 * that are due.
 */
function eventsOf(scenario: Scenario, self: Self, desk: Desk): NodeEvent[] {
  const card = desk.cards.find(({ state }) => state === 'hot')
  const ticket = desk.tickets.find(({ hot }) => hot)
  return [
    ...(card === undefined ? [] : [{ on: 'message' as const, letter: card.letter }]),
    ...(ticket === undefined ? [] : [{ on: 'request' as const, request: ticket.request }]),
    ...dueAlarms(scenario, self),
  ]
}

/**
 * Sentences of the rules that a node playing by them would follow now, of those that do not run by themselves at this
 * level. Where none would act, those that speak against a hot key: a leader without a lease reads why it has to wait.
 * It knows what the student's node knows and nothing else.
 */
export function hintsOf(scenario: Scenario, level: Level, self: Self, desk: Desk): string[] {
  if (desk.view.hint !== undefined) return [desk.view.hint]
  const fitting = eventsOf(scenario, self, desk).flatMap(event =>
    waitingRules(scenario, level, self, event)
      .slice(0, 1)
      .map(([, rule]) => rule),
  )
  const forbidding = [...desk.cards, ...desk.tickets]
    .flatMap(({ choices }) => choices)
    .flatMap(({ number, warning, action }) =>
      number === null || warning === null ? [] : (scenario.rules[action.kind] ?? []),
    )
  const hints = (fitting.length > 0 ? fitting : forbidding).map(rule => saidAt(rule.sentence, scenario, level))
  return [...new Set(hints)].slice(0, hintsMost)
}
