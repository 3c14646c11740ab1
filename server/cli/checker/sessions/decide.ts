import type { Json } from '#shared/util/json.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { Operation } from '#shared/consistency/history.ts'
import { assignReads, certainReadsFrom, likelyReadsFrom } from '../reads-from.ts'
import type { ReadsFrom } from '../reads-from.ts'
import { isRead, buildRegisterHistory } from '../registers.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import type { Violated } from '../registers.ts'
import { allEdges, sparseEdges, hasCycle, shortestCycle, withoutGates } from './edges.ts'
import type { SessionGuarantee, SessionAccesses, VersionEdge } from './edges.ts'

/** Step budget for listing all edges, and again for finding a short cycle, once a cycle is known to exist. */
const CYCLE_STEPS_MAX = 500_000

/**
 * A violation on one object: a read of a value that was never written, a cycle of versions, or `no-assignment` if
 * values repeat and every possible reads-from relation has a cycle.
 */
export type SessionViolation =
  | { kind: 'thin-air'; read: number }
  | { kind: 'circle'; edges: readonly VersionEdge[] }
  | { kind: 'no-assignment' }

export type SessionVerdict = { verdict: 'fine' } | { verdict: 'unknown' } | Violated<SessionViolation>

/**
 * Checks whether some order of one object's versions, starting with the initial one, satisfies the chosen session
 * guarantees. If all written values are distinct, this is a single cycle test. Otherwise it searches the possible
 * reads-from relations, and returns `unknown` if the budget runs out.
 */
export function decideSessions(
  operations: readonly Operation[],
  init: Json,
  chosen: ReadonlySet<SessionGuarantee>,
  meter: StepMeter,
): SessionVerdict {
  const registers = buildRegisterHistory({ operations, model: { type: 'register', init } })
  const thinAirRead = registers.sources.findIndex(
    (from, index) => from.length === 0 && isRead(registers.operations[index]!),
  )
  if (thinAirRead >= 0) return { verdict: 'violated', registers, violation: { kind: 'thin-air', read: thinAirRead } }
  const sessions: SessionAccesses = {
    registers,
    perClient: [...groupBy(registers.operations.keys(), index => registers.operations[index]!.client).values()],
  }
  const violates = (readsFrom: ReadsFrom): boolean => {
    const edges = sparseEdges(sessions, readsFrom, chosen, meter)
    return meter.consume(edges.length) && hasCycle(edges)
  }
  const isLikelyViolated = violates(likelyReadsFrom(registers))
  if (!meter.step()) return { verdict: 'unknown' }
  if (!isLikelyViolated) return { verdict: 'fine' }
  const certain = certainReadsFrom(registers)
  if (violates(certain)) {
    const freshMeter = (): StepMeter => new StepMeter({ steps: CYCLE_STEPS_MAX })
    const edges =
      shortestCycle(allEdges(sessions, certain, chosen, freshMeter()), freshMeter()) ??
      withoutGates(
        sessions,
        shortestCycle(sparseEdges(sessions, certain, chosen, new StepMeter({ steps: Infinity })), freshMeter())!,
      )
    return { verdict: 'violated', registers, violation: { kind: 'circle', edges } }
  }
  const ambiguousReads = [...registers.sources.keys()].filter(index => registers.sources[index]!.length > 1)
  const verdict = assignReads(registers, ambiguousReads, certain, violates, meter)
  return verdict === 'violated' ? { verdict, registers, violation: { kind: 'no-assignment' } } : { verdict }
}
