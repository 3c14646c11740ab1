import type { Json } from '../../sim/model/json.ts'
import { grouped } from '../grouped.ts'
import type { Operation } from '../history.ts'
import { assignReads, certainReads, likelyReads } from '../reads-from.ts'
import type { ReadsFrom } from '../reads-from.ts'
import { isRead, registersOf } from '../registers.ts'
import type { Registers } from '../registers.ts'
import { Meter } from '../verdict.ts'
import { allEdges, fewEdges, hasCircle, shortestCircle, withoutGates } from './edges.ts'
import type { Guarantee, Sessions, VersionEdge } from './edges.ts'

/** Step budget for listing all edges, and again for finding a short cycle, once a cycle is known to exist. */
const STEPS_CIRCLE = 500_000

/**
 * A violation on one object: a read of a value that was never written, a cycle of versions, or `no-assignment` if
 * values repeat and every possible reads-from relation has a cycle.
 */
export type SessionBreak =
  | { kind: 'thin-air'; read: number }
  | { kind: 'circle'; edges: readonly VersionEdge[] }
  | { kind: 'no-assignment' }

export type SessionVerdict =
  | { verdict: 'fine' }
  | { verdict: 'unknown' }
  | { verdict: 'violated'; registers: Registers; found: SessionBreak }

/**
 * Checks whether some order of one object's versions, starting with the initial one, satisfies the chosen session
 * guarantees. If all written values are distinct, this is a single cycle test. Otherwise it searches the possible
 * reads-from relations, and returns `unknown` if the budget runs out.
 */
export function decideSessions(
  operations: readonly Operation[],
  init: Json,
  chosen: ReadonlySet<Guarantee>,
  meter: Meter,
): SessionVerdict {
  const registers = registersOf({ operations, model: { type: 'register', init } })
  const thin = registers.sources.findIndex((from, at) => from.length === 0 && isRead(registers.operations[at]!))
  if (thin >= 0) return { verdict: 'violated', registers, found: { kind: 'thin-air', read: thin } }
  const sessions: Sessions = {
    registers,
    each: [...grouped(registers.operations.keys(), at => registers.operations[at]!.client).values()],
  }
  const breaks = (readsFrom: ReadsFrom): boolean => {
    const edges = fewEdges(sessions, readsFrom, chosen, meter)
    return meter.take(edges.length) && hasCircle(edges)
  }
  const likely = breaks(likelyReads(registers))
  if (!meter.step()) return { verdict: 'unknown' }
  if (!likely) return { verdict: 'fine' }
  const certain = certainReads(registers)
  if (breaks(certain)) {
    const own = (): Meter => new Meter({ steps: STEPS_CIRCLE })
    const edges =
      shortestCircle(allEdges(sessions, certain, chosen, own()), own()) ??
      withoutGates(
        sessions,
        shortestCircle(fewEdges(sessions, certain, chosen, new Meter({ steps: Infinity })), own())!,
      )
    return { verdict: 'violated', registers, found: { kind: 'circle', edges } }
  }
  const open = [...registers.sources.keys()].filter(at => registers.sources[at]!.length > 1)
  const verdict = assignReads(registers, open, certain, breaks, meter)
  return verdict === 'violated' ? { verdict, registers, found: { kind: 'no-assignment' } } : { verdict }
}
