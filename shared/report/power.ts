import { watchLeaders } from '../chaos/leaders.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { ClusterMetrics, SeatReport } from './report.ts'
import { OverTime } from './watch.ts'
import type { Watch } from './watch.ts'

interface Powers {
  all: Pick<ClusterMetrics, 'upShare' | 'runningShare' | 'leaderless'>
  at: { [node: NodeId]: Pick<SeatReport, 'upShare' | 'runningShare'> }
}

/** Measures how long nodes were crashed or paused and, if the mission has leaders, how long no leader was running. */
export function watchPower(nodes: readonly NodeId[], mission: Pick<Mission, 'leading'>): Watch<Powers> {
  const power = new Map(
    nodes.map(id => [id, { up: true, paused: false, upMs: new OverTime(), runningMs: new OverTime() }]),
  )
  for (const one of power.values()) {
    one.upMs.set(1, 0)
    one.runningMs.set(1, 0)
  }
  const leaders = watchLeaders(mission)
  const leaderless = new OverTime()
  leaderless.set(1, 0)
  const runs = (node: NodeId): boolean => {
    const one = power.get(node)
    return one?.up === true && !one.paused
  }
  const share = (ms: number, of: number): number => (of === 0 ? 1 : ms / of)
  return {
    take(fact) {
      const one = fact.node === null ? undefined : power.get(fact.node)
      if (one !== undefined) {
        // A crash also ends a pause.
        if (fact.kind === 'crashed') {
          one.up = false
          one.paused = false
        }
        if (fact.kind === 'restarted') one.up = true
        if (fact.kind === 'paused') one.paused = true
        if (fact.kind === 'resumed') one.paused = false
        one.upMs.set(one.up ? 1 : 0, fact.atMs)
        one.runningMs.set(one.up && !one.paused ? 1 : 0, fact.atMs)
      }
      leaders.onFact(fact)
      leaderless.set(leaders.now().some(runs) ? 0 : 1, fact.atMs)
    },
    result(endMs: SimMs) {
      const all = [...power.values()]
      const noneMs = leaderless.areaUntil(endMs)
      const sum = (of: (one: (typeof all)[number]) => OverTime): number =>
        share(
          all.reduce((ms, one) => ms + of(one).areaUntil(endMs), 0),
          all.length * endMs,
        )
      return {
        all: {
          upShare: sum(({ upMs }) => upMs),
          runningShare: sum(({ runningMs }) => runningMs),
          leaderless: mission.leading === undefined ? null : { ms: noneMs, share: endMs === 0 ? 0 : noneMs / endMs },
        },
        at: Object.fromEntries(
          [...power].map(([node, { upMs, runningMs }]) => [
            node,
            { upShare: share(upMs.areaUntil(endMs), endMs), runningShare: share(runningMs.areaUntil(endMs), endMs) },
          ]),
        ),
      }
    },
  }
}
