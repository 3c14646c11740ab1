import type { Operation } from '#shared/consistency/history.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import { linearizable } from '#shared/invariants/replication/linearizable.ts'
import { ONLINE_LIMITS } from '#shared/consistency/online/state.ts'
import type { OnlineLimits } from '#shared/consistency/online/state.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Json } from '#shared/sim/model/json.ts'
import type { HistorySpec } from '#shared/sim/model/mission.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import type { HistoryEvent } from '../../consistency/online/events.ts'
import { runInvariant, violationErrors } from '../contract.ts'
import type { RunFacts } from '../scripted-run.ts'

interface GenericShape extends MissionTypes {
  operation: { kind: 'any'; request: Pick<Operation, 'f' | 'key' | 'arg'> }
  reply: { kind: 'any'; response: Pick<Operation, 'status' | 'result'> }
}

/** Creates the linearizability invariant for clients that send a model's operations directly. */
export function genericInvariant(type: string, init: Json, limits: OnlineLimits = ONLINE_LIMITS): Invariant {
  const spec: HistorySpec<GenericShape> = {
    model: type,
    init,
    call: ({ request }) => request,
    response: (_operation, { response }) => response,
  }
  return linearizable(spec, limits)
}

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
  invariant: Invariant,
  events: readonly HistoryEvent[],
): { sizes: number[]; errors: string[]; sentences: string[] } {
  const run: RunFacts = { cluster: { nodes: ['A'], timings: {}, majority: 1 }, facts: factsOf(events) }
  const reported = runInvariant(invariant, run.cluster, run.facts, 0)
  const errors = reported.flatMap(({ key, atMs, witness, values }) =>
    violationErrors(invariant, run, {
      kind: 'violated',
      n: run.facts.length,
      atMs,
      key,
      because: witness,
      values,
    } as unknown as FactOf<'violated'>),
  )
  return {
    sizes: reported.map(({ values }) => (values['operations'] as Json[]).length),
    errors,
    sentences: reported.map(({ sentence }) => sentence),
  }
}
