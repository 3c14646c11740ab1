import { Knowledge } from '../../../analysis/causality/causal-past.ts'
import { ORDERS } from '../../../missions/logical-clocks/types.ts'
import type { Action, Message, Operation, Verb } from '../../../missions/logical-clocks/types.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { OwnRound } from '../worksheet.ts'
import { LANES, PAIRS, REQUESTS, concurrencyOf, stampsOf } from './history.ts'
import type { History } from './history.ts'
import type { Given } from './shape.ts'

/** The four are chosen among so many requests of one order that follow each other. */
const NEIGHBOURS = 8
/** With more concurrent pairs than this, too little is left to count along. */
const CONCURRENT_MAX = 3

interface Made {
  verb: Verb
  order: number
  stamped: Fact & { node: NodeId }
  applied: (Fact & { node: NodeId })[]
}

/** All operations of a round in the order of their stamping, each with where it was applied. */
function madeIn(facts: readonly Fact[]): Made[] {
  const asked = new Map<string | null, Operation>()
  const carried = new Map<string | null, string>()
  const made = new Map<string | undefined, Made>()
  for (const fact of facts) {
    if (fact.kind === 'requested') asked.set(fact.request, fact.operation as Operation)
    if (fact.kind === 'delivered') {
      const message = fact.body as Message
      if (message.kind === 'op') carried.set(fact.message, message.entry.name)
    }
    if (fact.kind !== 'acted') continue
    const action = fact.action as Action
    const operation = asked.get(fact.request)
    if (action.kind === 'apply') made.get(carried.get(fact.message))?.applied.push(fact)
    if (action.kind === 'stamp' && operation?.kind === 'place')
      made.set(`${fact.node}${action.request}`, {
        verb: operation.verb,
        order: operation.order,
        stamped: fact,
        applied: [],
      })
  }
  return [...made.values()]
}

/** All ways to take `count` of a list, each in the list's order. */
const choices = <T>(list: readonly T[], count: number): T[][] =>
  count === 0 ? [[]] : list.flatMap((one, at) => choices(list.slice(at + 1), count - 1).map(rest => [one].concat(rest)))

/** These operations alone, at the nodes that made them. What a node applies after its last stamp is left out. */
function historyOf(four: readonly Made[]): History {
  const nodes = [...new Set(four.map(({ stamped }) => stamped.node))].toSorted()
  const isBeforeAStamp = ({ n, node }: Fact): boolean =>
    four.some(({ stamped }) => stamped.node === node && stamped.n > n)
  return {
    nodes,
    verbs: four.map(({ verb }) => verb),
    events: four
      .flatMap(({ stamped, applied }, request) =>
        [stamped, ...applied.filter(isBeforeAStamp)].map(fact => ({ fact, request })),
      )
      .toSorted((a, b) => a.fact.n - b.fact.n)
      .map(({ fact, request }) => ({ lane: nodes.indexOf(fact.node), request })),
  }
}

/**
 * How good an exercise a history is. What counts most comes first: the student's node is there; stamps build on others;
 * the order is not created late (customers draw their verbs by chance); verbs differ; there are few events.
 */
function worthOf(history: History, own: NodeId): number {
  const { nodes, verbs, events } = history
  const built = stampsOf(history).filter(({ clock }) => clock > 1).length
  const isCreatedLate = verbs.includes('create', 1)
  return (
    1_000 * Number(nodes.includes(own)) +
    150 * built -
    120 * Number(isCreatedLate) +
    100 * new Set(verbs).size -
    events.length
  )
}

/**
 * Four requests on one order, made at three nodes, with one to three concurrent pairs; null if the round has none. The
 * diagram leaves the rest of the round out, so four are taken only where that changes nothing: a pair is concurrent in
 * the diagram exactly if it is so among all facts, acknowledgements and customers included. Of those the best is taken.
 */
export function fourRequests({ facts, node, header }: OwnRound): Given | null {
  const made = madeIn(facts)
  const knowledge = new Knowledge(facts, header.nodes)
  const candidates = ORDERS.flatMap(order => {
    const ofOrder = made.filter(one => one.order === order)
    return ofOrder.flatMap((first, at) =>
      choices(ofOrder.slice(at + 1, at + NEIGHBOURS), REQUESTS - 1).map(rest => [first].concat(rest)),
    )
  })
  let best: { found: Given; worth: number } | null = null
  for (const four of candidates) {
    const isOrdered = PAIRS.map(([a, b]) => knowledge.isInPast(four[a]?.stamped.n ?? 0, four[b]?.stamped.n ?? 0))
    const concurrent = isOrdered.filter(is => !is).length
    if (concurrent === 0 || concurrent > CONCURRENT_MAX) continue
    const history = historyOf(four)
    if (history.nodes.length !== LANES) continue
    if (concurrencyOf(stampsOf(history)).some((is, pair) => is === isOrdered[pair])) continue
    const worth = worthOf(history, node)
    if (best !== null && worth <= best.worth) continue
    const stampedAtMs = four.map(({ stamped }) => stamped.atMs)
    best = { found: { ...history, order: four[0]?.order ?? 0, stampedAtMs }, worth }
  }
  return best?.found ?? null
}
