import type { Recording } from '../../recording/format.ts'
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
type Span = SeatReport['spans'][number]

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
  const misconceptions = new Map<number, string | null>(
    Object.entries(settings.beliefs).map(([seat, belief]) => [Number(seat), belief]),
  )
  for (const entry of entries)
    if (entry.t === 'input' && entry.input.kind === 'seat' && entry.input.belief !== undefined)
      misconceptions.set(entry.input.seat, entry.input.belief)
  const seats = nodes.map((node, seat) => ({
    node,
    level: settings.level,
    decided: 0,
    byRule: 0,
    refused: 0,
    received: 0,
    handled: 0,
    inbox: new Set<number>(),
    spans: [{ playedBy: settings.playedBy[seat] ?? 'bot', fromMs: 0, toMs: 0 }] as Span[],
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
          if (fact.rule === null) seatState.decided++
          else seatState.byRule++
          const { message } = fact.action
          if (message !== undefined && seatState.inbox.delete(message)) seatState.handled++
          return
        }
        case 'refused':
          seatState.refused++
          return
        case 'delivered':
          seatState.received++
          seatState.inbox.add(fact.inboxNumber)
          return
        case 'level-changed':
          seatState.level = fact.level
          return
        case 'seat-changed': {
          const last = seatState.spans.at(-1)
          if (last === undefined || last.playedBy === fact.playedBy) return
          seatState.spans[seatState.spans.length - 1] = { ...last, toMs: fact.atMs }
          seatState.spans.push({ playedBy: fact.playedBy, fromMs: fact.atMs, toMs: fact.atMs })
          return
        }
        default:
      }
    },
    result: endMs =>
      Object.fromEntries(
        seats.map(({ node, spans, level, decided, byRule, refused, received, handled, violations }, seat) => {
          const closedSpans = spans.map((span, at) => (at === spans.length - 1 ? { ...span, toMs: endMs } : span))
          const nonEmptySpans = closedSpans.filter(({ fromMs, toMs }) => toMs > fromMs)
          const reportedSpans = nonEmptySpans.length === 0 ? closedSpans.slice(-1) : nonEmptySpans
          const players = new Set(reportedSpans.map(({ playedBy }) => playedBy))
          return [
            node,
            {
              spans: reportedSpans,
              playedBy: players.size > 1 ? 'both' : (reportedSpans[0]?.playedBy ?? 'bot'),
              level,
              misconception: misconceptions.get(seat) ?? null,
              manualActions: decided,
              ruleActions: byRule,
              refused,
              messages: { received, handled },
              violations,
            } satisfies SeatActivity,
          ]
        }),
      ),
  }
}
