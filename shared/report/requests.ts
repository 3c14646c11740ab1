import { isServed } from '../analysis/served.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { NodeId, RequestId } from '../sim/model/types.ts'
import type { RequestMetrics, SeatReport } from './report.ts'
import { latenciesOf } from './watch.ts'
import type { ReportPartWatcher } from './watch.ts'

type NodeRequestMetrics = Pick<SeatReport, 'requests' | 'latencyMs'>
const ascending = (values: readonly number[]): number[] => values.toSorted((a, b) => a - b)

/** Counts client requests and their outcomes, in total and for each node. */
export function watchRequests(
  nodes: readonly NodeId[],
  mission: Pick<Mission, 'workload'>,
): ReportPartWatcher<{
  cluster: RequestMetrics
  byNode: { [node: NodeId]: NodeRequestMetrics }
}> {
  const requestIds = new Set<RequestId>()
  const tookMs: number[] = []
  let abandoned = 0
  let refused = 0
  const nodeStats = new Map(
    nodes.map(id => [
      id,
      {
        requests: { received: 0, answered: 0, refused: 0, sentOn: 0, expired: 0, unreachable: 0 },
        tookMs: [] as number[],
      },
    ]),
  )
  const count = (node: NodeId | null, counter: keyof SeatReport['requests']): void => {
    const stats = node === null ? undefined : nodeStats.get(node)
    if (stats !== undefined) stats.requests[counter]++
  }
  return {
    onFact(fact) {
      switch (fact.kind) {
        case 'asked':
          requestIds.add(fact.request)
          return
        case 'requested':
          requestIds.add(fact.request)
          count(fact.node, 'received')
          return
        case 'replied':
          if (!isServed(mission, fact)) {
            refused++
            count(fact.node, 'refused')
            return
          }
          tookMs.push(fact.tookMs)
          nodeStats.get(fact.node)?.tookMs.push(fact.tookMs)
          count(fact.node, 'answered')
          return
        case 'redirected':
          count(fact.node, 'sentOn')
          return
        case 'expired':
          abandoned++
          count(fact.node, 'expired')
          return
        // A request that reached no node may have no earlier fact.
        case 'unreachable':
          requestIds.add(fact.request)
          abandoned++
          count(fact.to, 'unreachable')
          return
        default:
      }
    },
    result() {
      const all = ascending(tookMs)
      const answered = all.length
      const ended = answered + refused + abandoned
      return {
        byNode: Object.fromEntries(
          [...nodeStats].map(([node, stats]) => [
            node,
            { requests: stats.requests, latencyMs: latenciesOf(ascending(stats.tookMs)) },
          ]),
        ),
        cluster: {
          asked: requestIds.size,
          answered,
          refused,
          ended,
          open: requestIds.size - ended,
          latencyMs: latenciesOf(all),
          sortedLatenciesMs: all,
        },
      }
    },
  }
}
