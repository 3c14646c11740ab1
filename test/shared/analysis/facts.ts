// Hand-written facts, with only the fields that an example needs.
import { RoundTrace } from '#shared/analysis/round-trace.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { Json } from '#shared/util/json.ts'
import type { World } from '#shared/sim/model/world.ts'
import { partial } from '../../helpers/partial.ts'

/** Returns a fact. By default it happens at node A at time 0, and has no causes. */
export const factOf = <K extends FactKind>(kind: K, fields: Partial<FactOf<K>> = {}): FactOf<K> =>
  ({ kind, n: 0, atMs: 0, node: 'A', before: [], because: [], ...fields }) as unknown as FactOf<K>

/** Returns a violation of safety, unless `fields` say otherwise. */
export const violationOf = (fields: Partial<FactOf<'violated'>> = {}): FactOf<'violated'> =>
  factOf('violated', { node: null, invariant: 'safe', severity: 'severe', values: {}, ...fields })

/** A numbered and traced history of the nodes A, B and C, whose messages take 100 ms. */
export class History {
  /** The time of the next fact. */
  nowMs = 0
  readonly world = partial<World>({
    seed: 1,
    faults: [],
    nodes: [],
    clients: [],
    settings: { latency: { shape: 'constant', ms: 100 } },
  })
  readonly trace = new RoundTrace(['A', 'B', 'C'], () => this.world)

  add<K extends FactKind>(kind: K, fields: Partial<FactOf<K>> = {}): FactOf<K> {
    const fact = factOf(kind, { n: this.trace.facts.length, atMs: this.nowMs, ...fields })
    this.trace.onFact(fact)
    return fact
  }

  act(node: string, fields: Partial<FactOf<'acted'>> = {}): FactOf<'acted'> {
    return this.add('acted', { node, action: { kind: 'move' }, rule: null, message: null, request: null, ...fields })
  }

  send(node: string, to: string, fields: Partial<FactOf<'sent'>> = {}): FactOf<'sent'> {
    const message = `${node}>${to} ping ${this.trace.facts.length} #0`
    return this.add('sent', { node, to, message, body: { kind: 'ping' }, arrivals: [100], ...fields })
  }

  /** Starts a pause of one node. */
  pause(node: string): FactOf<'fault-started'> {
    return this.#startFault('pause', { nodes: [node] }, [node])
  }

  /** Starts a fault on the link from A to B. A partition blocks it, and the others do not. */
  disturbLink(type: 'partition' | 'latency' | 'adversary'): FactOf<'fault-started'> {
    return this.#startFault(
      type,
      { side: ['A'], from: ['A'], to: ['B'], extraMs: 500, spreadMs: 0, share: 100, shape: 'normal', correlation: 0 },
      [],
    )
  }

  heal({ fault }: FactOf<'fault-started'>): void {
    this.add('fault-ended', { node: null, fault })
  }

  /** Loses a message because of a fault, or by the instructor's hand if `fault` is null. */
  lose({ message }: FactOf<'sent'>, fault: Fact | null): FactOf<'lost'> {
    return this.add('lost', {
      node: null,
      message,
      copy: 0,
      reason: fault === null ? 'caught' : 'loss',
      because: fault === null ? [] : [fault.n],
    })
  }

  violate(...witness: Fact[]): FactOf<'violated'> {
    return this.add(
      'violated',
      violationOf({ n: this.trace.facts.length, atMs: this.nowMs, because: witness.map(({ n }) => n) }),
    )
  }

  #startFault(type: string, params: Json, nodes: string[]): FactOf<'fault-started'> {
    return this.add('fault-started', {
      node: null,
      fault: `f${this.trace.facts.length}`,
      type,
      params,
      nodes,
      links: nodes.length === 0 ? [['A', 'B']] : [],
    })
  }
}
