import type { Recording } from '../recording/format.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { FactNo, NodeId } from '../sim/model/types.ts'
import type { SeatReport } from './report.ts'
import type { Watch } from './watch.ts'

/** What the players of a seat did. */
export type Doings = Pick<
  SeatReport,
  'spans' | 'playedBy' | 'level' | 'belief' | 'decided' | 'byRule' | 'refused' | 'messages' | 'violations'
>
type Span = SeatReport['spans'][number]

/** Returns true if a fact records something that a node did, as opposed to something that happened to it. */
const isDeed = (fact: Fact): boolean =>
  fact.kind === 'acted' || fact.kind === 'sent' || fact.kind === 'replied' || fact.kind === 'redirected'

/**
 * Tracks who played each node, their actions, and the violations that they contributed to. `facts` holds all facts of
 * the round, indexed by number.
 */
export function watchSeats({ header, entries }: Recording, facts: readonly Fact[]): Watch<{ [node: NodeId]: Doings }> {
  const { nodes, settings } = header
  // A bot's misconception is not in the facts, because only the instructor may know it. It comes from the settings and
  // the inputs.
  const beliefs = new Map<number, string | null>(
    Object.entries(settings.beliefs).map(([seat, belief]) => [Number(seat), belief]),
  )
  for (const entry of entries)
    if (entry.t === 'input' && entry.input.kind === 'seat' && entry.input.belief !== undefined)
      beliefs.set(entry.input.seat, entry.input.belief)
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
    violations: [] as { fact: FactNo; did: FactNo[] }[],
  }))
  const byNode = new Map(seats.map(one => [one.node, one]))
  return {
    take(fact) {
      if (fact.kind === 'breached') {
        for (const seat of seats) {
          const did = fact.because.filter(n => {
            const one = facts[n]
            return one !== undefined && one.node === seat.node && isDeed(one)
          })
          if (did.length > 0) seat.violations.push({ fact: fact.n, did })
        }
        return
      }
      const own = fact.node === null ? undefined : byNode.get(fact.node)
      if (own === undefined) return
      switch (fact.kind) {
        case 'acted': {
          if (fact.rule === null) own.decided++
          else own.byRule++
          const { letter: message } = fact.action
          if (message !== undefined && own.inbox.delete(message)) own.handled++
          return
        }
        case 'refused':
          own.refused++
          return
        case 'delivered':
          own.received++
          own.inbox.add(fact.letter)
          return
        case 'level-changed':
          own.level = fact.level
          return
        case 'seat-changed': {
          const last = own.spans.at(-1)
          if (last === undefined || last.playedBy === fact.playedBy) return
          own.spans[own.spans.length - 1] = { ...last, toMs: fact.atMs }
          own.spans.push({ playedBy: fact.playedBy, fromMs: fact.atMs, toMs: fact.atMs })
          return
        }
        default:
      }
    },
    result: endMs =>
      Object.fromEntries(
        seats.map(({ node, spans, level, decided, byRule, refused, received, handled, violations }, seat) => {
          const whole = spans.map((span, at) => (at === spans.length - 1 ? { ...span, toMs: endMs } : span))
          const took = whole.filter(({ fromMs, toMs }) => toMs > fromMs)
          const shown = took.length === 0 ? whole.slice(-1) : took
          const players = new Set(shown.map(({ playedBy }) => playedBy))
          return [
            node,
            {
              spans: shown,
              playedBy: players.size > 1 ? 'both' : (shown[0]?.playedBy ?? 'bot'),
              level,
              belief: beliefs.get(seat) ?? null,
              decided,
              byRule,
              refused,
              messages: { received, handled },
              violations,
            } satisfies Doings,
          ]
        }),
      ),
  }
}
