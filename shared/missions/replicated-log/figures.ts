import type { Metric } from '../../sim/model/metric.ts'
import type { LeaderTracker } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { recovery, whileAsked } from '../recovery.ts'
import { summed } from '../summed.ts'
import { medianWait } from '../usual/median-wait.ts'
import type { Acted, Disk, Message } from './types.ts'
import { english } from './words/en.ts'

/** The term that each leader leads. */
type Reigns = { [node: NodeId]: number }

/** A node leads until it hears of a higher term or of another leader, stands again, or crashes. */
export const leading: LeaderTracker = {
  init: (): Reigns => ({}),
  fold(reigns: Reigns, fact) {
    if (fact.kind === 'acted') {
      const action = fact.action as Acted
      if (action.kind === 'lead' || action.kind === 'beat') reigns[fact.node] = action.term
      if (action.kind === 'stand') delete reigns[fact.node]
    }
    if (fact.kind === 'delivered') {
      const { kind, term } = fact.body as Message
      const led = reigns[fact.node] ?? Infinity
      if (term > led || (term === led && kind === 'append')) delete reigns[fact.node]
    }
    if (fact.kind === 'crashed') delete reigns[fact.node]
  },
  expectedRecoveryMs: timings => 2 * (timings['timeoutMs'] ?? 0),
  leaders: (reigns: Reigns) =>
    Object.entries(reigns)
      .toSorted(([a, one], [b, other]) => other - one || (a < b ? -1 : 1))
      .map(([node]) => node),
}

type Lengths = { of: { [node: NodeId]: number }; commit: number; most: number }

/** The most entries by which a disk was ever shorter than what was committed. */
const behind: Metric = {
  title: english.metrics.behind,
  unit: 'count',
  init: ({ nodes }): Lengths => ({ of: Object.fromEntries(nodes.map(node => [node, 0])), commit: 0, most: 0 }),
  fold(state: Lengths, fact) {
    if (fact.kind === 'stored') state.of[fact.node] = (fact.disk as Disk).log.length
    const action = fact.kind === 'acted' ? (fact.action as Acted) : null
    if (action?.kind !== 'commit') return
    state.commit = Math.max(state.commit, action.index)
    state.most = Math.max(state.most, state.commit - Math.min(...Object.values(state.of)))
  },
  value: ({ commit, most: max }: Lengths) => (commit === 0 ? null : max),
  objective: null,
}

type Cuts = { last: { [node: NodeId]: { written: number; length: number } }; entries: number }

/** Entries that were on a disk and were cut off it, all disks together. */
const cutOff: Metric = {
  title: english.metrics['cut-off'],
  unit: 'count',
  init: (): Cuts => ({ last: {}, entries: 0 }),
  fold(state: Cuts, fact) {
    if (fact.kind !== 'stored') return
    const { written, log } = fact.disk as Disk
    const last = state.last[fact.node] ?? { written: 0, length: 0 }
    state.entries += written - last.written - (log.length - last.length)
    state.last[fact.node] = { written, length: log.length }
  },
  ...summed(
    ({ entries }: Cuts) => ({ entries }),
    ({ entries }) => entries,
  ),
  objective: null,
}

const elections: Metric = {
  title: english.metrics.elections,
  unit: 'count',
  init: () => ({ stood: 0 }),
  fold(state: { stood: number }, fact) {
    if (fact.kind === 'acted' && fact.action.kind === 'stand') state.stood++
  },
  ...summed(
    ({ stood }: { stood: number }) => ({ stood }),
    ({ stood }) => stood,
  ),
  objective: null,
}

export const metrics = {
  'answer-time': medianWait(english.metrics['answer-time'], 'done', 20_000),
  elections,
  'cut-off': cutOff,
  behind,
  recovery: whileAsked(
    recovery(english.metrics.recovery, () => true, [
      { percent: 90, atMost: 60_000 },
      { percent: 100, atMost: 240_000 },
    ]),
  ),
} as const satisfies { [id: string]: Metric }
