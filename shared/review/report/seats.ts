import type { Recording } from '../../recording/format.ts'
import { inputsOf } from '../../recording/format.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import type { SeatReport } from './report.ts'
import type { ReportPartWatcher } from './watch.ts'

/** What the players of a seat did. */
export type SeatActivity = Pick<
  SeatReport,
  | 'spans'
  | 'playedBy'
  | 'level'
  | 'misconception'
  | 'manualActions'
  | 'ruleActions'
  | 'refused'
  | 'messages'
  | 'violations'
>

/** Returns true if a fact records something that a node did, as opposed to something that happened to it. */
const isNodeAction = (fact: Fact): boolean =>
  fact.kind === 'acted' || fact.kind === 'sent' || fact.kind === 'replied' || fact.kind === 'redirected'

/**
 * Tracks who played each node, their actions, and the violations that they contributed to. `facts` holds all facts of
 * the round, indexed by number.
 */
export function watchSeats(
  { header, entries }: Recording,
  facts: readonly Fact[],
): ReportPartWatcher<{ [node: NodeId]: SeatActivity }> {
  const { nodes, settings } = header
  // A bot's misconception is not in the facts, because only the instructor may know it. It comes from the settings and
  // the inputs.
  const seatInputs = inputsOf({ entries }).filter(input => input.kind === 'seat')
  const misconceptionAt = (seat: number): string | null => {
    const change = seatInputs.findLast(input => input.seat === seat && input.belief !== undefined)
    return (change === undefined ? settings.beliefs[seat] : change.belief) ?? null
  }
  const seats = nodes.map((node, seat) => ({
    node,
    inbox: new Set<number>(),
    turns: [{ playedBy: settings.playedBy[seat] ?? 'bot', fromMs: 0 }],
    level: settings.level,
    misconception: misconceptionAt(seat),
    manualActions: 0,
    ruleActions: 0,
    refused: 0,
    messages: { received: 0, handled: 0 },
    violations: [] as { fact: FactNo; ownFacts: FactNo[] }[],
  }))
  const byNode = new Map(seats.map(item => [item.node, item]))
  return {
    onFact(fact) {
      if (fact.kind === 'violated') {
        for (const seat of seats) {
          const ownFacts = fact.because.filter(n => {
            const item = facts[n]
            return item !== undefined && item.node === seat.node && isNodeAction(item)
          })
          if (ownFacts.length > 0) seat.violations.push({ fact: fact.n, ownFacts })
        }
        return
      }
      const seatState = fact.node === null ? undefined : byNode.get(fact.node)
      if (seatState === undefined) return
      switch (fact.kind) {
        case 'acted': {
          if (fact.rule === null) seatState.manualActions++
          else seatState.ruleActions++
          const { message } = fact.action
          if (message !== undefined && seatState.inbox.delete(message)) seatState.messages.handled++
          return
        }
        case 'refused':
          seatState.refused++
          return
        case 'delivered':
          seatState.messages.received++
          seatState.inbox.add(fact.inboxNumber)
          return
        case 'level-changed':
          seatState.level = fact.level
          return
        case 'seat-changed':
          if (seatState.turns.at(-1)?.playedBy !== fact.playedBy)
            seatState.turns.push({ playedBy: fact.playedBy, fromMs: fact.atMs })
          return
        default:
      }
    },
    result: endMs =>
      Object.fromEntries(
        seats.map(({ node, inbox: _inbox, turns, ...activity }) => {
          const closedSpans = turns.map((turn, index) => ({ ...turn, toMs: turns[index + 1]?.fromMs ?? endMs }))
          const nonEmptySpans = closedSpans.filter(({ fromMs, toMs }) => toMs > fromMs)
          const reportedSpans = nonEmptySpans.length === 0 ? closedSpans.slice(-1) : nonEmptySpans
          const players = new Set(reportedSpans.map(({ playedBy }) => playedBy))
          const playedBy = players.size > 1 ? 'both' : (reportedSpans[0]?.playedBy ?? 'bot')
          return [node, { spans: reportedSpans, playedBy, ...activity } satisfies SeatActivity]
        }),
      ),
  }
}
