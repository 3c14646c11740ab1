import type { InvariantCheck, InvariantContext } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getEntry, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { defineCoverage } from '../common/coverage.ts'

/**
 * An event with the Lamport timestamp that its node assigned.
 *
 * - `name`: identifies the event within the run. If a name repeats, it refers to the first event.
 * - `after`: the direct predecessors other than the previous event at the same node, such as the creation of the
 *   operation being applied, or a reply that the client has seen. Unknown names are ignored.
 */
export interface LamportEvent {
  name: string
  node: NodeId
  after: readonly string[]
  clock: number
}

interface EventRecord {
  name: string
  node: NodeId
  clock: number
  fact: FactNo
  atMs: SimMs
}
interface State {
  latest: JsonMap<EventRecord>
  named: JsonMap<EventRecord>
}

function checkEdge(first: EventRecord, second: EventRecord, checker: InvariantContext): void {
  if (first.clock < second.clock) return
  checker.reportViolation(`${first.name} before ${second.name}`, [first.fact, second.fact], {
    first: first.name,
    firstNode: first.node,
    firstClock: first.clock,
    firstMs: first.atMs,
    second: second.name,
    secondNode: second.node,
    secondClock: second.clock,
    secondMs: second.atMs,
  })
}

/**
 * Checks Lamport's Clock Condition: if e happened before f, then L(e) < L(f) ("Time, clocks, and the ordering of
 * events", 1978). Comparing direct edges is sufficient: happened-before is their transitive closure and `<` is
 * transitive, so every path between a violating pair contains a violating edge, which is detected no later than the
 * pair would be. O(1) per edge; stores one record per event.
 */
export const clockCondition = (events: Extractor<LamportEvent>): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ latest: {}, named: {} }),
  folds: createEventHandlers(events, (state, { name, node, after, clock }, fact, checker) => {
    const record: EventRecord = { name, node, clock, fact: fact.n, atMs: fact.atMs }
    const previous = getEntry(state.latest, node)
    if (previous !== undefined) checkEdge(previous, record, checker)
    for (const causeName of after) {
      const cause = getEntry(state.named, causeName)
      if (cause !== undefined) checkEdge(cause, record, checker)
    }
    state.latest[node] = record
    if (!Object.hasOwn(state.named, name)) setEntry(state.named, name, record)
  }),
  // Exercised when an event has a predecessor, at its own node or in `after`.
  coverage: defineCoverage<{ nodes: JsonMap<true>; named: JsonMap<true> }>({
    init: () => ({ nodes: {}, named: {} }),
    folds: createEventHandlers(events, (state, { name, node, after }) => {
      if (Object.hasOwn(state.nodes, node) || after.some(causeName => Object.hasOwn(state.named, causeName)))
        state.exercisedCount++
      state.nodes[node] = true
      setEntry(state.named, name, true)
    }),
  }),
})
