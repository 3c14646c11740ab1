import type { Operation } from '#shared/consistency/history.ts'
import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import { linearizable } from '#shared/invariants/replication/linearizable.ts'
import { missions } from '#shared/missions/index.ts'
import { ONLINE_LIMITS } from '#shared/consistency/online/state.ts'
import type { OnlineLimits } from '#shared/consistency/online/state.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Json } from '#shared/util/json.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import type { HistorySpec } from '#shared/sim/model/workload.ts'
import type { HistoryEvent } from '../../consistency/online/events.ts'
import { runInvariant, violationErrors } from '../contract.ts'
import type { RunFacts } from '../scripted-run.ts'
import { missionTextErrors } from '../mission-text.ts'

interface GenericShape extends MissionTypes {
  operation: { kind: 'any'; request: Pick<Operation, 'f' | 'key' | 'arg'> }
  reply: { kind: 'any'; response: Pick<Operation, 'status' | 'result'> }
}

/** Creates the linearizability invariant for clients that send a model's operations directly. */
export function genericInvariant(type: string, init: Json, limits: OnlineLimits = ONLINE_LIMITS): InvariantCheck {
  const spec: HistorySpec<GenericShape> = {
    model: type,
    init,
    call: ({ request }) => request,
    response: (_operation, { response }) => response,
  }
  return linearizable(spec, limits)
}

/** Returns the proof of a violation with these values. */
export const explain = (values: FactOf<'violated'>['values']): string =>
  missions['quorum-store']?.scoring.invariants['linearizable']?.proof?.(values) ?? ''

/** Converts the events of a history to facts. */
function factsOf(events: readonly HistoryEvent[]): Fact[] {
  return events.map((event, n) => {
    const { id, client, f, key, arg } = event.operation
    const head = {
      n,
      atMs: 1_000 * n,
      node: 'A',
      request: `c${client}/${id}`,
      client,
      local: id,
      before: [],
      because: [],
    }
    const fact =
      event.kind === 'call'
        ? { ...head, kind: 'requested', hop: 0, deadlineAtMs: 0, operation: { kind: 'any', request: { f, key, arg } } }
        : event.status === 'info'
          ? { ...head, kind: 'expired' }
          : {
              ...head,
              kind: 'replied',
              tookMs: 0,
              reply: { kind: 'any', response: { status: event.status, result: event.result } },
            }
    return fact as unknown as Fact
  })
}

/** Runs the invariant on the events. Returns the size of each witness, the contract errors, and the sentences. */
export function checkWitnesses(
  invariant: InvariantCheck,
  events: readonly HistoryEvent[],
): { sizes: number[]; errors: string[]; sentences: string[] } {
  const run: RunFacts = { cluster: { nodes: ['A'], timings: {}, majority: 1 }, facts: factsOf(events) }
  const reported = runInvariant(invariant, run.cluster, run.facts, 0)
  const violations = reported.map(({ witness, ...violation }): FactOf<'violated'> => ({
    ...violation,
    kind: 'violated',
    n: run.facts.length,
    node: null,
    invariant: 'linearizable',
    severity: invariant.severity,
    before: [],
    because: witness,
  }))
  const errors = [
    ...violations.flatMap(violation => violationErrors(invariant, run, violation)),
    ...missionTextErrors(violations),
  ]
  return {
    sizes: reported.map(({ values }) => (values['operations'] as Json[]).length),
    errors,
    sentences: reported.map(({ values }) => explain(values)),
  }
}
