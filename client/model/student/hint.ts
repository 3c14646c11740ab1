import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level, NodeEvent, Self } from '#shared/sim/model/types.ts'
import { resolveText } from '#shared/missions/resolve-text.ts'
import { pendingRules } from '#shared/analysis/decisions/pending-rules.ts'
import { dueTimers } from '#shared/analysis/decisions/backlog.ts'
import type { ActionPanel } from './action-panel.ts'

/** Most hints shown at once. */
const HINTS_MAX = 2

/** Returns the events that rules can be matched against: the active card, the active ticket, then due timers. */
function currentEvents(mission: Mission, self: Self, panel: ActionPanel): NodeEvent[] {
  const card = panel.cards.find(({ state }) => state === 'hot')
  const ticket = panel.tickets.find(({ isActive }) => isActive)
  return [
    ...(card === undefined ? [] : [{ on: 'message' as const, message: card.message }]),
    ...(ticket === undefined ? [] : [{ on: 'request' as const, request: ticket.request }]),
    ...dueTimers(mission, self),
  ]
}

/**
 * Returns the descriptions of the manual rules that apply now. If none applies, returns those of the rules that forbid
 * a button, so that e.g. a leader without a lease learns why it must wait. Uses only the node's own knowledge.
 */
export function computeHints(mission: Mission, level: Level, self: Self, panel: ActionPanel): string[] {
  if (panel.view.hint !== undefined) return [panel.view.hint]
  const applicableRules = currentEvents(mission, self, panel).flatMap(event =>
    pendingRules(mission, level, self, event)
      .slice(0, 1)
      .map(([, rule]) => rule),
  )
  const forbiddingRules = [...panel.cards, ...panel.tickets]
    .flatMap(({ buttons }) => buttons)
    .flatMap(({ shortcut, warning, action }) =>
      shortcut === null || warning === null ? [] : (mission.protocol.rules[action.kind] ?? []),
    )
  const hints = (applicableRules.length > 0 ? applicableRules : forbiddingRules).map(rule =>
    resolveText(rule.sentence, mission, level),
  )
  return [...new Set(hints)].slice(0, HINTS_MAX)
}
