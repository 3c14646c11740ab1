import type { Metric } from '../sim/model/metric.ts'
import type { NodeId, MissionTypes, SimMs } from '../sim/model/types.ts'

interface State {
  faults: string[]
  /** Since when no fault acts; null while one does. */
  calmMs: SimMs | null
  answeredMs: SimMs | null
}

/** A calm in which nobody is served has no value until it has lasted so long, in ms. */
const PATIENCE_MS = 120_000

interface Waited extends State {
  /** The customers who wait, and how long anybody did in this calm, counted until `countedMs`. */
  waiting: { customer: number; node: NodeId }[]
  waitedMs: number
  countedMs: SimMs
}

/**
 * A `recovery` that leaves out the time in which nobody asks: for missions with few customers, who rest long.
 * `onlyKnown`: nor does a customer count whom its node has forgotten in a crash, and who waits for its deadline.
 */
export function whileAsked(metric: Metric, { onlyKnown = false } = {}): Metric {
  const waitedAt = ({ waiting, waitedMs, countedMs, answeredMs }: Waited, nowMs: SimMs): number =>
    waitedMs + (waiting.length > 0 && answeredMs === null ? nowMs - countedMs : 0)
  return {
    ...metric,
    init: cluster => ({ ...metric.init(cluster), waiting: [], waitedMs: 0, countedMs: 0 }),
    fold(state: Waited, fact) {
      state.waitedMs = fact.kind === 'fault-ended' ? 0 : waitedAt(state, fact.atMs)
      state.countedMs = fact.atMs
      if (
        fact.kind === 'requested' ||
        fact.kind === 'replied' ||
        fact.kind === 'expired' ||
        fact.kind === 'unreached'
      ) {
        state.waiting = state.waiting.filter(({ customer: client }) => client !== fact.customer)
        if (fact.kind === 'requested') state.waiting.push({ customer: fact.customer, node: fact.node })
      }
      if (onlyKnown && fact.kind === 'crashed') state.waiting = state.waiting.filter(({ node }) => node !== fact.node)
      metric.fold(state, fact)
    },
    value: (state: Waited, nowMs) => (metric.value(state, nowMs) === null ? null : waitedAt(state, nowMs)),
  }
}

/** Liveness as a figure: from the last heal until a customer is served. Nothing to say while something is broken. */
export const recovery = (
  title: string,
  serves: (reply: MissionTypes['reply']) => boolean,
  percentileBounds: NonNullable<Metric['percentileBounds']>,
): Metric => ({
  title,
  unit: 'ms',
  init: (): State => ({ faults: [], calmMs: 0, answeredMs: null }),
  fold(state: State, fact) {
    if (fact.kind === 'replied' && state.calmMs !== null && serves(fact.reply)) state.answeredMs ??= fact.atMs
    if (fact.kind !== 'fault-started' && fact.kind !== 'fault-ended') return
    const others = state.faults.filter(one => one !== fact.fault)
    state.faults = fact.kind === 'fault-started' ? [...others, fact.fault] : others
    state.calmMs = state.faults.length === 0 ? fact.atMs : null
    state.answeredMs = null
  },
  value({ calmMs, answeredMs }: State, nowMs) {
    if (calmMs === null) return null
    if (answeredMs !== null) return answeredMs - calmMs
    return nowMs - calmMs > PATIENCE_MS ? nowMs - calmMs : null
  },
  objective: { atMost: 60_000 },
  percentileBounds,
})
