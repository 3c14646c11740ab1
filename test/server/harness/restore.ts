import { Cluster } from '#server/round/cluster/cluster.ts'
import { Round } from '#server/round/round.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'

/** Calls `Cluster.restore`, and replays the whole log at once. */
export function restoreCluster(...parameters: Parameters<typeof Cluster.restore>): Cluster {
  const { cluster, steps } = Cluster.restore(...parameters)
  runToCompletion(steps)
  return cluster
}

/** Calls `Round.restore`, and replays the whole log at once. */
export function restoreRound(...parameters: Parameters<typeof Round.restore>): Round {
  const { round, steps } = Round.restore(...parameters)
  runToCompletion(steps)
  return round
}
