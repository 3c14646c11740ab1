import { watchLeaders } from '../../chaos/leaders.ts'
import type { MissionModel } from '../../sim/model/mission-model.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { sumBy } from '../../util/arithmetic.ts'
import type { ClusterMetrics, SeatReport } from './report.ts'
import { TimeWeightedGauge } from './watch.ts'
import type { ReportPartWatcher } from './watch.ts'

interface UptimeMetrics {
  cluster: Pick<ClusterMetrics, 'upShare' | 'runningShare'>
  leaderlessMs: number | null
  byNode: { [node: NodeId]: Pick<SeatReport, 'upShare' | 'runningShare'> }
}

/** Measures how long nodes were crashed or paused and, if the mission has leaders, how long no leader was running. */
export function watchUptime(
  nodes: readonly NodeId[],
  mission: Pick<MissionModel, 'faults'>,
): ReportPartWatcher<UptimeMetrics> {
  const states = nodes.map(node => ({ node, up: new TimeWeightedGauge(1), running: new TimeWeightedGauge(1) }))
  const stopped = new Map<NodeId, 'crashed' | 'paused'>()
  const leaders = watchLeaders(mission)
  const leaderless = new TimeWeightedGauge(1)
  return {
    onFact(fact) {
      // A crash also ends a pause.
      if (fact.kind === 'crashed' || fact.kind === 'paused') stopped.set(fact.node, fact.kind)
      if (fact.kind === 'restarted' || fact.kind === 'resumed') stopped.delete(fact.node)
      const state = states.find(({ node }) => node === fact.node)
      state?.up.set(stopped.get(state.node) === 'crashed' ? 0 : 1, fact.atMs)
      state?.running.set(stopped.has(state.node) ? 0 : 1, fact.atMs)
      leaders.onFact(fact)
      leaderless.set(leaders.current().every(node => stopped.has(node)) ? 1 : 0, fact.atMs)
    },
    result(endMs) {
      const shareOf = (group: typeof states, gauge: 'up' | 'running'): number =>
        endMs === 0 ? 1 : sumBy(group, state => state[gauge].areaUntil(endMs)) / (group.length * endMs)
      const sharesOf = (group: typeof states) => ({
        upShare: shareOf(group, 'up'),
        runningShare: shareOf(group, 'running'),
      })
      return {
        cluster: sharesOf(states),
        byNode: Object.fromEntries(states.map(state => [state.node, sharesOf([state])])),
        leaderlessMs: mission.faults.leaderTracker === undefined ? null : leaderless.areaUntil(endMs),
      }
    },
  }
}
