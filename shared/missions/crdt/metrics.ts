import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { countMetric, medianLatency, recoveryTime, sumMetric } from '../kit/checks.ts'
import { tagName } from './or-set.ts'
import { itemsOf, stateOf } from './state.ts'
import type { CrdtTypes, Disk } from './state.ts'

const READ_OBJECTIVE_MS = 5_000

/** Returns a replica's tags as text, which is equal for replicas with the same content. */
export const contentOf = (disk: Disk): string =>
  itemsOf(disk)
    .map(item => stateOf(disk, item).tags.map(tagName).join())
    .join('/')

interface DivergenceState {
  /** Null for a replica that has not changed yet. */
  contents: { [node: NodeId]: string | null }
  divergedMs: number
  countedToMs: SimMs
}

const divergedAt = ({ contents, divergedMs, countedToMs }: DivergenceState, nowMs: SimMs): number =>
  divergedMs + (new Set(Object.values(contents)).size > 1 ? nowMs - countedToMs : 0)

/** The time during which some two replicas held different tags. It is the price of never waiting for a peer. */
const divergence = sumMetric<DivergenceState, CrdtTypes>({
  unit: 'ms',
  init: ({ nodes }) => ({ contents: Object.fromEntries(nodes.map(id => [id, null])), divergedMs: 0, countedToMs: 0 }),
  fold(state, fact) {
    if (fact.kind !== 'stored') return
    state.divergedMs = divergedAt(state, fact.atMs)
    state.countedToMs = fact.atMs
    state.contents[fact.node] = contentOf(fact.disk)
  },
  sum: divergedAt,
})

const messages = countMetric(fact => fact.kind === 'sent')

export const metrics = {
  'read-time': medianLatency('value', READ_OBJECTIVE_MS),
  divergence,
  messages,
  recovery: recoveryTime({ 90: 15_000, 100: 45_000 }),
}
