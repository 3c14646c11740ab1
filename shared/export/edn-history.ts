// Writes a round as a Jepsen history, for the Jepsen and Elle formats. Each line is a map, with a consecutive `:index`
// from 0 and a `:time` in ns, and each process performs one operation at a time. A process cannot be reused after an
// `:info`, so its client continues with the process number increased by the number of clients, as Jepsen's threads do.
// Each nemesis operation is logged twice, as its invocation and its completion.

import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { InvocationFact, OpenCalls } from '../invariants/replication/calls.ts'
import { callEventOf } from './calls.ts'
import { edn, ednFields, ednMap, keyword } from './edn.ts'
import { faultEventOf } from './fault-events.ts'
import { NS_PER_MS } from './format.ts'
import type { Round } from './format.ts'

/** The `:f` and `:value` of a Jepsen operation, as EDN text. */
export interface EdnCall {
  f: string
  value: string
}
/** The completion of an operation. A `fail` or `info` repeats the value of the invocation, as the checkers require. */
export type EdnAnswer =
  | { type: 'ok'; value: string; more?: { readonly [name: string]: string } }
  | { type: 'fail' | 'info' }

/** The mapping from a mission's client operations to Jepsen operations. */
export interface EdnReading {
  /** Operations that establish the initial state. An extra client performs them before all others. */
  setUp: readonly EdnCall[]
  /** Returns null to omit the operation. */
  call(invocation: InvocationFact): EdnCall | null
  answer(invocation: InvocationFact, replied: FactOf<'replied'>): EdnAnswer
}

/** Yields the lines of a round's history. Operations that are still open when the round ends complete with `:info`. */
export function* ednLines(round: Round, reading: EdnReading): Generator<string, void, void> {
  const workloadClients = round.mission.workload.clientCount(round.header.settings.nodes, round.header.settings.level)
  const clients = workloadClients + (reading.setUp.length > 0 ? 1 : 0)
  const processes = Array.from({ length: clients }, (_, index) => index)
  const processOf = (client: number): string => String(processes[client])
  let index = 0
  const line = (
    type: string,
    process: string,
    { f, value }: EdnCall,
    atMs: number,
    more: { readonly [name: string]: string } = {},
  ): string =>
    ednMap({ index: String(index++), type: keyword(type), process, f, value, time: String(atMs * NS_PER_MS), ...more })
  const given = (fact: FactOf<'expired' | 'unreached'>): string => (fact.kind === 'expired' ? ':timeout' : ':unreached')
  const unknown = (invocation: InvocationFact, call: EdnCall, atMs: number, error: string): string => {
    const written = line('info', processOf(invocation.customer), call, atMs, { error })
    processes[invocation.customer] = (processes[invocation.customer] ?? invocation.customer) + clients
    return written
  }

  for (const call of reading.setUp) {
    yield line('invoke', processOf(workloadClients), call, 0)
    yield line('ok', processOf(workloadClients), call, 0)
  }
  const open: OpenCalls = {}
  for (const fact of round.facts) {
    for (const done of nemesisCalls(fact)) yield line('info', ':nemesis', done, fact.atMs)
    const event = callEventOf(open, fact)
    const call = event === null ? null : reading.call(event.invocation)
    if (event === null || call === null) continue
    switch (event.kind) {
      case 'called':
        yield line('invoke', processOf(event.invocation.customer), call, fact.atMs, {
          node: edn(event.invocation.kind === 'asked' ? event.invocation.to : event.invocation.node),
        })
        break
      case 'given-up':
        yield event.taken
          ? unknown(event.invocation, call, fact.atMs, given(event.fact))
          : line('fail', processOf(event.invocation.customer), call, fact.atMs, { error: given(event.fact) })
        break
      case 'answered': {
        const answer = reading.answer(event.invocation, event.fact)
        if (answer.type === 'info') {
          yield unknown(event.invocation, call, fact.atMs, ':unknown')
          break
        }
        yield line(
          answer.type,
          processOf(event.invocation.customer),
          { f: call.f, value: answer.type === 'ok' ? answer.value : call.value },
          fact.atMs,
          { node: edn(event.fact.node), ...(answer.type === 'ok' ? answer.more : {}) },
        )
        break
      }
    }
  }
  for (const { invocation } of Object.values(open)) {
    const call = reading.call(invocation)
    if (call !== null) yield unknown(invocation, call, round.endMs, ':round-ended')
  }
}

/**
 * Returns the two nemesis entries for the start or end of a fault, or none for other facts. For a start, they hold the
 * fault's parameters and then the affected nodes and links.
 */
function nemesisCalls(fact: Fact): EdnCall[] {
  const event = faultEventOf(fact)
  if (event === null) return []
  const f = keyword(event.f)
  if (event.fact.kind === 'fault-ended')
    return [
      { f, value: 'nil' },
      { f, value: event.fact.healed ? ':healed' : ':over' },
    ]
  const { params, nodes, links } = event.fact
  const paramsEdn = typeof params === 'object' && params !== null ? ednFields(params) : edn(params)
  return [
    { f, value: paramsEdn },
    { f, value: ednFields({ nodes, links }) },
  ]
}
