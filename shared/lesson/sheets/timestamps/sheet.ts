import { texts } from '#text/lesson/sheets/timestamps'
import type { TimestampsText } from '#text/lesson/sheets/timestamps'
import { hasContent } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { Worksheet, StudentRound } from '../worksheet.ts'
import { PAIRS, REQUEST_COUNT, hasVector, LANE_COUNT, concurrentPairs, computeTimestamps } from './history.ts'
import { checkTimestamps, pointsOf } from './check-answers.ts'
import { answersSchema, prefillSchema, EXAMPLE_SOLUTION } from './schema.ts'
import type { Answers, Prefill } from './schema.ts'
import { CausalHistory } from '../../../analysis/causality/causal-past.ts'
import { PURCHASE_ORDERS } from '../../../missions/logical-clocks/state.ts'
import type { Action, Message, Operation, Verb } from '../../../missions/logical-clocks/state.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { RequestHistory } from './history.ts'

/** The four requests are chosen from this many consecutive requests about one order. */
const WINDOW_SIZE = 8
/** With more concurrent pairs, there would be too few causal links to follow. */
const CONCURRENT_MAX = 3

interface TimestampedOperation {
  verb: Verb
  order: number
  created: Fact & { node: NodeId }
  applied: (Fact & { node: NodeId })[]
}

/**
 * Returns all operations of a round in the order in which they were timestamped, each with the facts that applied it.
 */
function collectOperations(facts: readonly Fact[]): TimestampedOperation[] {
  const operationByRequest = new Map<string | null, Operation>()
  const idByMessage = new Map<string | null, string>()
  const operations = new Map<string | undefined, TimestampedOperation>()
  for (const fact of facts) {
    if (fact.kind === 'requested') operationByRequest.set(fact.request, fact.operation as Operation)
    if (fact.kind === 'delivered') {
      const message = fact.body as Message
      if (message.kind === 'operation') idByMessage.set(fact.message, message.entry.id)
    }
    if (fact.kind !== 'acted') continue
    const action = fact.action as Action
    const operation = operationByRequest.get(fact.request)
    if (action.kind === 'apply') operations.get(idByMessage.get(fact.message))?.applied.push(fact)
    if (action.kind === 'create-operation' && operation?.kind === 'place')
      operations.set(action.id, {
        verb: operation.verb,
        order: operation.order,
        created: fact,
        applied: [],
      })
  }
  return [...operations.values()]
}

/** Returns all subsets of size `count`, each in list order. */
const combinations = <T>(list: readonly T[], count: number): T[][] =>
  count === 0
    ? [[]]
    : list.flatMap((item, index) => combinations(list.slice(index + 1), count - 1).map(rest => [item].concat(rest)))

/**
 * Builds the history of just these operations, at the nodes that created them. Omits whatever a node applies after its
 * last creation.
 */
function historyOf(four: readonly TimestampedOperation[]): RequestHistory {
  const nodes = [...new Set(four.map(({ created }) => created.node))].toSorted()
  const precedesLastCreation = ({ n, node }: Fact): boolean =>
    four.some(({ created }) => created.node === node && created.n > n)
  return {
    nodes,
    verbs: four.map(({ verb }) => verb),
    events: four
      .flatMap(({ created, applied }, request) =>
        [created, ...applied.filter(precedesLastCreation)].map(fact => ({ fact, request })),
      )
      .toSorted((a, b) => a.fact.n - b.fact.n)
      .map(({ fact, request }) => ({ lane: nodes.indexOf(fact.node), request })),
  }
}

/**
 * Rates a history as an exercise. In order of importance: it includes the student's node, timestamps depend on each
 * other, `create` does not come late (clients pick verbs at random), verbs differ, and there are few events.
 */
function qualityOf(history: RequestHistory, own: NodeId): number {
  const { nodes, verbs, events } = history
  const dependentCount = computeTimestamps(history).filter(({ clock }) => clock > 1).length
  const isCreatedLate = verbs.includes('create', 1)
  return (
    1_000 * Number(nodes.includes(own)) +
    150 * dependentCount -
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
function selectFourRequests({ facts, node, header }: StudentRound): Prefill | null {
  const operations = collectOperations(facts)
  const knowledge = new CausalHistory(facts, header.nodes)
  const candidates = PURCHASE_ORDERS.flatMap(order => {
    const ofOrder = operations.filter(item => item.order === order)
    return ofOrder.flatMap((first, index) =>
      combinations(ofOrder.slice(index + 1, index + WINDOW_SIZE), REQUEST_COUNT - 1).map(rest => [first].concat(rest)),
    )
  })
  let best: { prefill: Prefill; quality: number } | null = null
  for (const four of candidates) {
    const isOrdered = PAIRS.map(([a, b]) => knowledge.isInPast(four[a]?.created.n ?? 0, four[b]?.created.n ?? 0))
    const concurrent = isOrdered.filter(value => !value).length
    if (concurrent === 0 || concurrent > CONCURRENT_MAX) continue
    const history = historyOf(four)
    if (history.nodes.length !== LANE_COUNT) continue
    if (concurrentPairs(computeTimestamps(history)).some((value, pair) => value === isOrdered[pair])) continue
    const quality = qualityOf(history, node)
    if (best !== null && quality <= best.quality) continue
    const createdAtMs = four.map(({ created }) => created.atMs)
    best = { prefill: { ...history, order: four[0]?.order ?? 0, createdAtMs }, quality }
  }
  return best?.prefill ?? null
}

const events = (...all: (readonly [lane: number, request: number])[]): Prefill['events'] =>
  all.map(([lane, request]) => ({ lane, request }))

/**
 * Worksheet: compute Lamport and vector clocks for four requests. Students see the correct answers only with their
 * grade.
 */
export const timestampsWorksheet: Worksheet<Prefill, Answers, TimestampsText> = {
  id: 'stamps',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    nodes: ['A', 'B', 'C'],
    verbs: ['create', 'pay', 'ship', 'cancel'],
    events: events([0, 0], [1, 0], [2, 0], [1, 1], [2, 1], [2, 2], [0, 3]),
    order: 1,
    createdAtMs: [10_000, 22_000, 35_000, 37_000],
  },
  practicePrefill: {
    nodes: ['A', 'B', 'C'],
    verbs: ['create', 'pay', 'cancel', 'ship'],
    events: events([1, 0], [0, 0], [2, 0], [0, 1], [2, 2], [1, 1], [1, 3]),
    order: 2,
    createdAtMs: [10_000, 22_000, 23_000, 35_000],
  },
  prefill: selectFourRequests,
  blank: ({ nodes, verbs }) => ({
    timestamps: verbs.map(() => ({ clock: null, vector: nodes.map(() => null) })),
    concurrent: PAIRS.map(() => false),
    note: '',
  }),
  evaluate: (_prefill, { timestamps: entered, concurrent, note }) => [
    atLeastCriterion('clocks', entered.filter(({ clock }) => clock !== null).length, REQUEST_COUNT, 'minimum'),
    atLeastCriterion('vectors', entered.filter(hasVector).length, REQUEST_COUNT, 'target'),
    atLeastCriterion('pairs', concurrent.filter(isSelected => isSelected).length, 1, 'target'),
    atLeastCriterion('note', Number(hasContent(note)), 1, 'excellent'),
  ],
  check(prefill, { timestamps: entered, concurrent }) {
    const result = checkTimestamps(prefill, entered, concurrent)
    const { earned, of } = pointsOf(result)
    return [
      atLeastCriterion('grow', Number(result.meetsClockCondition), 1, 'minimum'),
      atLeastCriterion('points', earned, of, 'target'),
    ]
  },
  text: texts,
  exampleAnswers: ({ note }) => ({ ...EXAMPLE_SOLUTION, note }),
}
