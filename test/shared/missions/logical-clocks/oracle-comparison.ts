import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import { INVARIANTS, History } from './oracle.ts'
import type { ClockInvariant } from './oracle.ts'

/**
 * The first violation of an invariant. `when` tells whether it came with the wrongly timestamped event or a later one.
 * `isInWitness` tells whether the witness includes the wrong event itself, rather than only its successors.
 */
interface FirstViolation {
  when: 'at-once' | 'later'
  isInWitness: boolean
}
export interface ComparisonResult {
  events: number
  mismatches: string[]
  first: { [C in ClockInvariant]?: FirstViolation }
}
export interface OracleComparison {
  history: History
  take(fact: Fact): void
  /** Announces that this node's next event has a wrong timestamp. Null withdraws the announcement. */
  expectWrongTimestamp(node: NodeId | null): void
  finish(): ComparisonResult
}

/**
 * Compares the invariant checkers with the oracle, event by event. Until the first mistake, every timestamp must equal
 * the oracle's. A violating pair of events must be reported before any other fact, with those two events as the
 * witness. Nothing else may be reported, and one event of each pair must be wrong or depend on a wrong one.
 */
export function compareWithOracle(nodes: readonly NodeId[]): OracleComparison {
  const history = new History(nodes)
  const mismatches: string[] = []
  const first: ComparisonResult['first'] = {}
  const tainted = new Set<number>()
  const depths = new Map<number, number>()
  let wrongNode: NodeId | null = null
  let wrongIndex = -1
  /** The newest event, until a fact other than a violation follows. */
  let newest: { index: number; reported: { [C in ClockInvariant]: number[] } } | null = null

  const onViolation = (fact: FactOf<'violated'>, invariant: ClockInvariant): void => {
    const { because } = fact
    const indexes = because.map((n: FactNo) => history.events.findIndex(item => item.fact === n))
    const [early, late] = indexes
    const report = `${invariant} reported ${because.join(' and ')}`
    if (newest === null || indexes.length !== 2 || early === undefined || late !== newest.index) {
      mismatches.push(`${report}, which are not the newest event and an earlier one.`)
      return
    }
    newest.reported[invariant].push(early, late)
    if (!history.violatingEvents(invariant, late).includes(early))
      mismatches.push(`${report}, which do not violate it.`)
    if (!tainted.has(early) && !tainted.has(late))
      mismatches.push(`${report}, which have correct timestamps and depend on no wrong one.`)
    if (invariant === 'clock-condition' && late !== wrongIndex)
      mismatches.push(`${report}, of which the wrong timestamp is not the later one.`)
  }

  const checkNewestEvent = (): void => {
    if (newest === null) return
    const { index, reported } = newest
    newest = null
    for (const invariant of INVARIANTS) {
      if (first[invariant] !== undefined || history.violatingEvents(invariant, index).length === 0) continue
      first[invariant] = {
        when: index === wrongIndex ? 'at-once' : 'later',
        isInWitness: reported[invariant].includes(wrongIndex),
      }
      if (reported[invariant].length === 0)
        mismatches.push(`${invariant} was violated by fact ${history.events[index]?.fact}, but not reported.`)
    }
  }

  const onEvent = (index: number, node: NodeId): void => {
    newest = { index, reported: { 'clock-condition': [], 'vector-exactness': [] } }
    const event = history.events[index]
    if (node === wrongNode) {
      wrongNode = null
      wrongIndex = index
      tainted.add(index)
    }
    if (event?.edges.some(i => tainted.has(i)) === true) tainted.add(index)
    if (wrongIndex < 0 && String(history.trueTimestamp(index, depths)) !== String(event?.timestamp))
      mismatches.push(
        `The timestamp ${String(event?.timestamp)} of fact ${event?.fact} follows the rules, but the oracle has ${String(history.trueTimestamp(index, depths))}.`,
      )
  }

  return {
    history,
    take(fact) {
      if (fact.kind === 'violated') {
        const invariant = INVARIANTS.find(item => item === fact.invariant)
        if (invariant !== undefined) onViolation(fact, invariant)
        return
      }
      checkNewestEvent()
      const index = history.take(fact)
      if (index !== null && fact.node !== null) onEvent(index, fact.node)
    },
    expectWrongTimestamp(node) {
      wrongNode = node
    },
    finish() {
      checkNewestEvent()
      return { events: history.events.length, mismatches, first }
    },
  }
}
