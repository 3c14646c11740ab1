import { Knowledge } from '../../../analysis/causality/causal-past.ts'
import { ORDERS } from '../../../missions/logical-clocks/types.ts'
import type { Action, Message, Operation, Verb } from '../../../missions/logical-clocks/types.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { OwnRound } from '../worksheet.ts'
import { LANES, PAIRS, REQUESTS, concurrencyOf, stampsOf } from './history.ts'
import type { History } from './history.ts'
import type { Given } from './shape.ts'

/** The four requests are chosen from this many consecutive requests about one order. */
const NEIGHBOURS = 8
/** With more concurrent pairs, there would be too few causal links to follow. */
const CONCURRENT_MAX = 3

interface Made {
  verb: Verb
  order: number
  stamped: Fact & { node: NodeId }
  applied: (Fact & { node: NodeId })[]
}

/**
 * Returns all operations of a round in the order in which they were timestamped, each with the facts that applied it.
 */
function madeIn(facts: readonly Fact[]): Made[] {
  const operationByRequest = new Map<string | null, Operation>()
  const carried = new Map<string | null, string>()
  const made = new Map<string | undefined, Made>()
  for (const fact of facts) {
    if (fact.kind === 'requested') operationByRequest.set(fact.request, fact.operation as Operation)
    if (fact.kind === 'delivered') {
      const message = fact.body as Message
      if (message.kind === 'op') carried.set(fact.message, message.entry.name)
    }
    if (fact.kind !== 'acted') continue
    const action = fact.action as Action
    const operation = operationByRequest.get(fact.request)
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

/** Returns all subsets of size `count`, each in list order. */
const choices = <T>(list: readonly T[], count: number): T[][] =>
  count === 0 ? [[]] : list.flatMap((one, at) => choices(list.slice(at + 1), count - 1).map(rest => [one].concat(rest)))

/**
 * Builds the history of just these operations, at the nodes that created them. Omits whatever a node applies after its
 * last creation.
 */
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
 * Rates a history as an exercise. In order of importance: it includes the student's node, timestamps depend on each
 * other, `create` does not come late (clients pick verbs at random), verbs differ, and there are few events.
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
 * Selects the best four requests about one order, created at three nodes, with one to three concurrent pairs. Returns
 * null if there are none. The diagram omits the rest of the round, so a pair must be concurrent in it exactly if it is
 * concurrent among all facts, including acknowledgements and clients.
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
