import { isServed, watchAvailability } from '../../analysis/served.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId, RequestId } from '../../sim/model/types.ts'
import type { RequestMetrics, SeatReport } from './report.ts'
import { latenciesOf } from './watch.ts'
import type { ReportPartWatcher } from './watch.ts'

type NodeRequestMetrics = Pick<SeatReport, 'requests' | 'latencyMs'>
const ascending = (values: readonly number[]): number[] => values.toSorted((a, b) => a - b)

/** Counts client requests and their outcomes, in total and for each node. One that drew a complaint has failed. */
export function watchRequests(
  nodes: readonly NodeId[],
  mission: Pick<Mission, 'workload'>,
): ReportPartWatcher<{
  cluster: RequestMetrics
  byNode: { [node: NodeId]: NodeRequestMetrics }
}> {
  const requestIds = new Set<RequestId>()
  const served = new Map<RequestId, { node: NodeId; tookMs: number }>()
  const availability = watchAvailability(mission)
  let refused = 0
  const nodeCounts = new Map(
    nodes.map(id => [id, { received: 0, answered: 0, refused: 0, sentOn: 0, expired: 0, unreachable: 0 }]),
  )
  const count = (node: NodeId | null, counter: keyof SeatReport['requests'], by = 1): void => {
    const counts = node === null ? undefined : nodeCounts.get(node)
    if (counts !== undefined) counts[counter] += by
  }
  const latenciesAt = (node?: NodeId): number[] =>
    ascending([...served.values()].flatMap(reply => (node === undefined || reply.node === node ? reply.tookMs : [])))
  return {
    onFact(fact) {
      availability.onFact(fact)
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
          served.set(fact.request, fact)
          count(fact.node, 'answered')
          return
        case 'complained': {
          const reply = served.get(fact.request)
          if (reply === undefined) return
          served.delete(fact.request)
          refused++
          count(reply.node, 'answered', -1)
          count(reply.node, 'refused')
          return
        }
        case 'redirected':
          count(fact.node, 'sentOn')
          return
        case 'expired':
          count(fact.node, 'expired')
          return
        // A request that reached no node may have no earlier fact.
        case 'unreachable':
          requestIds.add(fact.request)
          count(fact.to, 'unreachable')
          return
        default:
      }
    },
    result() {
      const all = latenciesAt()
      const { served: answered, ended, overdue = 0 } = availability.result()
      return {
        byNode: Object.fromEntries(
          [...nodeCounts].map(([node, requests]) => [node, { requests, latencyMs: latenciesOf(latenciesAt(node)) }]),
        ),
        cluster: {
          asked: requestIds.size,
          answered,
          refused,
          ended,
          open: requestIds.size - ended,
          overdue,
          latencyMs: latenciesOf(all),
          sortedLatenciesMs: all,
        },
      }
    },
  }
}
