import { watchLeaders } from '../../chaos/leaders.ts'
import type { MissionModel } from '../../sim/model/mission-model.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { ClusterMetrics, SeatReport } from './report.ts'
import { TimeWeightedGauge } from './watch.ts'
import type { ReportPartWatcher } from './watch.ts'

interface UptimeMetrics {
  cluster: Pick<ClusterMetrics, 'upShare' | 'runningShare' | 'leaderless'>
  byNode: { [node: NodeId]: Pick<SeatReport, 'upShare' | 'runningShare'> }
}

/** Measures how long nodes were crashed or paused and, if the mission has leaders, how long no leader was running. */
export function watchUptime(
  nodes: readonly NodeId[],
  mission: Pick<MissionModel, 'faults'>,
): ReportPartWatcher<UptimeMetrics> {
  const states = new Map(
    nodes.map(id => [
      id,
      { up: true, paused: false, upMs: new TimeWeightedGauge(), runningMs: new TimeWeightedGauge() },
    ]),
  )
  for (const state of states.values()) {
    state.upMs.set(1, 0)
    state.runningMs.set(1, 0)
  }
  const leaders = watchLeaders(mission)
  const leaderless = new TimeWeightedGauge()
  leaderless.set(1, 0)
  const isRunning = (node: NodeId): boolean => {
    const state = states.get(node)
    return state?.up === true && !state.paused
  }
  const share = (ms: number, operand: number): number => (operand === 0 ? 1 : ms / operand)
  return {
    onFact(fact) {
      const state = fact.node === null ? undefined : states.get(fact.node)
      if (state !== undefined) {
        // A crash also ends a pause.
        if (fact.kind === 'crashed') {
          state.up = false
          state.paused = false
        }
        if (fact.kind === 'restarted') state.up = true
        if (fact.kind === 'paused') state.paused = true
        if (fact.kind === 'resumed') state.paused = false
        state.upMs.set(state.up ? 1 : 0, fact.atMs)
        state.runningMs.set(state.up && !state.paused ? 1 : 0, fact.atMs)
      }
      leaders.onFact(fact)
      leaderless.set(leaders.current().some(isRunning) ? 0 : 1, fact.atMs)
    },
    result(endMs: SimMs) {
      const all = [...states.values()]
      const leaderlessMs = leaderless.areaUntil(endMs)
      const meanShare = (operand: (state: (typeof all)[number]) => TimeWeightedGauge): number =>
        share(
          all.reduce((ms, state) => ms + operand(state).areaUntil(endMs), 0),
          all.length * endMs,
        )
      return {
        cluster: {
          upShare: meanShare(({ upMs }) => upMs),
          runningShare: meanShare(({ runningMs }) => runningMs),
          leaderless:
            mission.faults.leaderTracker === undefined
              ? null
              : { ms: leaderlessMs, share: endMs === 0 ? 0 : leaderlessMs / endMs },
        },
        byNode: Object.fromEntries(
          [...states].map(([node, { upMs, runningMs }]) => [
            node,
            { upShare: share(upMs.areaUntil(endMs), endMs), runningShare: share(runningMs.areaUntil(endMs), endMs) },
          ]),
        ),
      }
    },
  }
}
