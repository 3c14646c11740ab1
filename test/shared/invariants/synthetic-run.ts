import type { Extractor } from '#shared/invariants/common/extractors.ts'
import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { runInvariant } from './contract.ts'
import type { RunFacts } from './scripted-run.ts'
import { missionTextErrors } from './mission-text.ts'

/** An event for an extractor, or the start or end of a fault. */
export type SyntheticEvent<E> = { atMs: SimMs } & ({ node: NodeId; event: E } | { fault: 'started' | 'ended' })

/** Returns the extractor for the events of a synthetic run. */
export const syntheticExtractor = <E>(): Extractor<E> => ({
  acted: fact => (fact.action as unknown as { event: E }).event,
})

/**
 * Builds one fact per event, feeds them to an invariant until `untilMs`, and returns them followed by the violations.
 * Use it for cases that the simulation would rarely produce. Throws if a violation does not fit its sentence.
 */
export function syntheticRun<E>(
  id: string,
  invariant: InvariantCheck,
  events: readonly SyntheticEvent<E>[],
  nodes = 3,
  untilMs: SimMs = 1_000_000,
): RunFacts {
  const cluster = { nodes: nodeIds(nodes), timings: {}, majority: (nodes >> 1) + 1 }
  const facts: Fact[] = events.map((item, n) => {
    const base = { n, atMs: item.atMs, before: [], because: [] }
    if ('event' in item)
      return {
        ...base,
        kind: 'acted',
        node: item.node,
        action: { kind: 'shows', event: item.event },
        rule: null,
        message: null,
        request: null,
      }
    return item.fault === 'started'
      ? {
          ...base,
          kind: 'fault-started',
          node: null,
          fault: 'f',
          type: 'partition',
          params: {},
          endsAtMs: null,
          nodes: [],
          links: [],
        }
      : { ...base, kind: 'fault-ended', node: null, fault: 'f', type: 'partition', healed: true }
  })
  const violations = runInvariant(invariant, cluster, facts, untilMs).map(
    ({ key, atMs, witness, values }, index): Fact => ({
      kind: 'violated',
      n: facts.length + index,
      atMs,
      node: null,
      invariant: id,
      key,
      severity: invariant.severity,
      values,
      before: [],
      because: witness,
    }),
  )
  const [textError] = missionTextErrors(violations)
  if (textError !== undefined) throw new Error(textError)
  return {
    cluster,
    facts: [
      ...facts,
      ...violations,
      { kind: 'ended', n: facts.length + violations.length, atMs: untilMs, node: null, before: [], because: [] },
    ],
  }
}
