// The mission `election`: one leader per term, with leases. Start reading at protocol.ts.

import type { Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo, onceLeaderExists } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { createButtons } from './buttons.ts'
import { createDebrief } from './debrief.ts'
import { english } from './en.ts'
import type { ElectionText } from './en.ts'
import { invariants } from './invariants.ts'
import { leaderTracker, metrics } from './metrics.ts'
import { protocol } from './protocol.ts'
import { timings } from './state.ts'
import type { ElectionTypes } from './state.ts'
import { createView } from './view.ts'

/**
 * Four successive leaders are partitioned with a minority, crashed, paused and isolated. Each step waits for a leader,
 * so that the faults do not pile up in a cluster that is slow to elect one.
 */
const faultPlan: readonly MissionStep[] = [
  onceLeaderExists(
    { atMs: 40_000, jitterMs: 10_000, type: 'partition', params: { side: ['leaders-minority'] }, durationMs: 40_000 },
    0,
  ),
  onceLeaderExists(
    { atMs: 100_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['leader'] }, durationMs: 25_000 },
    5_000,
  ),
  onceLeaderExists(
    { atMs: 146_000, jitterMs: 8_000, type: 'pause', params: { nodes: ['leader'] }, durationMs: 30_000 },
    10_000,
  ),
  onceLeaderExists(
    { atMs: 195_000, jitterMs: 10_000, type: 'partition', params: { side: ['leader'] }, durationMs: 35_000 },
    20_000,
  ),
]

export const createMission = (t: ElectionText): Mission<ElectionTypes> =>
  defineMission<ElectionTypes>(t, {
    id: 'election',
    version: 5,
    setup: { nodes: { min: 3, defaultCount: 5, max: 7 }, timings },
    protocol,
    workload: {
      clientCount: nodes => Math.max(1, nodes - 2),
      thinkTimeMs: () => [8_000, 16_000],
      deadlineMs: 20_000,
      operation: (client, n) => ({ kind: 'request', id: (client + 1) * 1_000 + n }),
    },
    faults: {
      plan: faultPlan,
      // The extra latency is limited so that old messages do not outlive the round.
      randomLimits: {
        ...DEFAULT_FAULT_LIMITS,
        latency: { ...lastsUpTo(60_000), params: { extraMs: [500, 25_000], spreadMs: [0, 5_000] } },
        rate: { ...lastsUpTo(60_000), params: { perMinute: [6, 60], queue: [0, 12] } },
        'slow-node': { ...lastsUpTo(60_000), params: { workMs: [100, 8_000] } },
      },
      // Leases are safe only if all clocks run at the same rate.
      allowsClockFaults: false,
      leaderTracker,
    },
    scoring: {
      invariants,
      metrics,
      replicationProgress: { unit: t.progressUnit, of: disk => disk.term },
    },
    buttons: createButtons(t.buttons),
    view: createView(t),
    debrief: createDebrief(t.debrief),
  })

export const election = createMission(english)
export { election as mission }
