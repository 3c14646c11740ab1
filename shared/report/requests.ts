import { serves } from '../analysis/score.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { NodeId, RequestId } from '../sim/model/types.ts'
import type { RequestMetrics, SeatReport } from './report.ts'
import { latenciesOf } from './watch.ts'
import type { Watch } from './watch.ts'

type AtNode = Pick<SeatReport, 'requests' | 'latencyMs'>
const ascending = (values: readonly number[]): number[] => values.toSorted((a, b) => a - b)

/**
 * Counts client requests and their outcomes, in total and for each node. The score decides whether an unserved request
 * counts against the cluster.
 */
export function watchRequests(
  nodes: readonly NodeId[],
  mission: Pick<Mission, 'outcome'>,
): Watch<{ all: Omit<RequestMetrics, 'missed' | 'excused' | 'inTimeShare'>; at: { [node: NodeId]: AtNode } }> {
  const requestIds = new Set<RequestId>()
  const tookMs: number[] = []
  let gaveUp = 0
  let refused = 0
  const seen = new Map(
    nodes.map(id => [
      id,
      {
        requests: { received: 0, answered: 0, refused: 0, sentOn: 0, expired: 0, unreachable: 0 },
        tookMs: [] as number[],
      },
    ]),
  )
  const count = (node: NodeId | null, what: keyof SeatReport['requests']): void => {
    const own = node === null ? undefined : seen.get(node)
    if (own !== undefined) own.requests[what]++
  }
  return {
    take(fact) {
      switch (fact.kind) {
        case 'asked':
          requestIds.add(fact.request)
          return
        case 'requested':
          requestIds.add(fact.request)
          count(fact.node, 'received')
          return
        case 'replied':
          if (!serves(mission, fact)) {
            refused++
            count(fact.node, 'refused')
            return
          }
          tookMs.push(fact.tookMs)
          seen.get(fact.node)?.tookMs.push(fact.tookMs)
          count(fact.node, 'answered')
          return
        case 'redirected':
          count(fact.node, 'sentOn')
          return
        case 'expired':
          gaveUp++
          count(fact.node, 'expired')
          return
        // A request that reached no node may have no earlier fact.
        case 'unreached':
          requestIds.add(fact.request)
          gaveUp++
          count(fact.to, 'unreachable')
          return
        default:
      }
    },
    result() {
      const all = ascending(tookMs)
      const answered = all.length
      return {
        at: Object.fromEntries(
          [...seen].map(([node, own]) => [
            node,
            { requests: own.requests, latencyMs: latenciesOf(ascending(own.tookMs)) },
          ]),
        ),
        all: {
          asked: requestIds.size,
          answered,
          refused,
          open: requestIds.size - answered - refused - gaveUp,
          latencyMs: latenciesOf(all),
          tookMs: all,
        },
      }
    },
  }
}
