// The start positions. In `outage`, A and B have long been without a time master, and commit wait takes much longer
// there. In `bad-clock`, B's clock drifts more than it may, and correct play no longer keeps the invariants.

import type { Fact } from '../../sim/model/facts.ts'
import { CLOCK_START_MS } from '../../sim/model/limits.ts'
import type { PlannedFault } from '../../sim/model/plan.ts'
import { brokenAssumptionOf } from '../../sim/model/results.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { ClosingQuestion, StartPosition } from '../../sim/model/start-position.ts'
import { initialBounds, toInterval } from './clock.ts'
import type { Bounds } from './clock.ts'
import type { TrueTimeText } from './en.ts'
import { MASTER_COUNT } from './state.ts'
import type { TrueTimeTypes } from './state.ts'

type Position = StartPosition<TrueTimeTypes>
type PositionText = TrueTimeText['positions']

const OWNERS: readonly NodeId[] = ['A', 'B', 'C', 'D', 'E']

/** Returns a step that makes clocks gain this percentage from the start of the round. Null means until healed. */
export const driftStep = (nodes: readonly NodeId[], percent: number, durationMs: number | null): PlannedFault => ({
  do: 'fault',
  atMs: 0,
  type: 'clock-drift',
  params: { nodes, msPerSecond: 10 * percent },
  durationMs,
})

/** Returns a step that keeps the nodes' polls from the time masters. */
export const outageStep = (nodes: readonly NodeId[], atMs: SimMs, durationMs: number | null): PlannedFault => ({
  do: 'fault',
  atMs,
  type: 'one-way',
  params: { from: nodes, to: ['bot-only'] },
  durationMs,
})

/** What a minute without a time master adds to each end of the interval of a fast clock (A) and a slow one (B). */
const OUTAGE_WIDENING_MS: { readonly [node: NodeId]: readonly [earlier: number, later: number] } = {
  A: [1_000, 12_000],
  B: [10_000, 1_000],
}

function afterOutage(id: NodeId, bounds: Bounds): Bounds {
  const [earlierMs, laterMs] = OUTAGE_WIDENING_MS[id] ?? [0, 0]
  return { ...bounds, earliestMs: bounds.earliestMs - earlierMs, latestMs: bounds.latestMs + laterMs }
}

function watchOutage(t: PositionText['outage']): ReturnType<ClosingQuestion['watch']> {
  const longestMs = { cutOff: 0, others: 0 }
  let violationCount = 0
  return {
    onFact(fact: Fact<TrueTimeTypes>) {
      if (fact.kind === 'violated') violationCount++
      if (fact.kind !== 'replied' || fact.reply.kind !== 'committed') return
      const group = fact.node in OUTAGE_WIDENING_MS ? 'cutOff' : 'others'
      longestMs[group] = Math.max(longestMs[group], fact.tookMs)
    },
    outcome: () => ({
      verdict: violationCount === 0 ? t.held : t.violated,
      story: t.story(Math.round(longestMs.cutOff / 1_000), Math.round(longestMs.others / 1_000)),
      lostFrom: {},
    }),
  }
}

function watchBadClock(t: PositionText['badClock']): ReturnType<ClosingQuestion['watch']> {
  const counts = { byClock: 0, byMove: 0 }
  return {
    onFact(fact) {
      if (fact.kind === 'violated') counts[brokenAssumptionOf(fact) === undefined ? 'byMove' : 'byClock']++
    },
    outcome: () => ({
      verdict: counts.byClock === 0 ? t.unnoticed : t.noticed,
      story: t.story(counts.byClock, counts.byMove),
      lostFrom: {},
    }),
  }
}

const BAD_DRIFT_PERCENT = -30

export function createPositions({ outage, badClock }: PositionText): { [id: string]: Position } {
  const nodes = OWNERS.length + MASTER_COUNT
  const intervalRow = (id: NodeId): number[] => {
    const { earliest, latest } = toInterval(afterOutage(id, initialBounds(CLOCK_START_MS)))
    return [earliest, latest]
  }
  return {
    outage: {
      ...outage.intro,
      nodes,
      minutes: 3,
      seats: OWNERS,
      initialState: (id, { disk, memory }) => ({
        disk,
        memory: { ...memory, bounds: memory.bounds && afterOutage(id, memory.bounds) },
      }),
      faultPlan: [driftStep(['A'], 9, null), driftStep(['B'], -9, null), outageStep(['A', 'B'], 0, 70_000)],
      closing: {
        ...outage.closing,
        picture: { ...outage.picture, lost: '', rows: Object.fromEntries(OWNERS.map(id => [id, intervalRow(id)])) },
        watch: () => watchOutage(outage),
      },
    },
    'bad-clock': {
      ...badClock.intro,
      nodes,
      minutes: 3,
      seats: ['B', 'A', 'C', 'D', 'E'],
      initialState: (_id, { disk, memory }) => ({ disk, memory }),
      faultPlan: [driftStep(['B'], BAD_DRIFT_PERCENT, null), outageStep(['B'], 0, null)],
      closing: {
        ...badClock.closing,
        picture: {
          ...badClock.picture,
          lost: '',
          rows: Object.fromEntries(OWNERS.map(id => [id, [`${id === 'B' ? BAD_DRIFT_PERCENT : 0}%`]])),
        },
        watch: () => watchBadClock(badClock),
      },
    },
  }
}
