// The network and the clients of the stages of `latency-budget`. Some pages have one straggler: a part whose first
// replica answers too late for the client, so that only a hedge saves the page. Any other part that is late stays
// away until the node hedges.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import { delayBy, runningNodes } from '../kit/stages.ts'
import { findRequest, isStalled, possibleHedges, replicasOf } from './protocol.ts'
import { CLIENT_DEADLINE_MS, PAGE_PARTS } from './state.ts'
import type { LatencyBudgetTypes, PartRef, Self } from './state.ts'
import { drawPage, thinkTimeMs, workload } from './workload.ts'

const STRAGGLER_PERCENT = 30
/** A hedge is answered within about this time after the straggler would have arrived. */
const HEDGE_WITHIN_MS = 15_000

/** A part is held back once its hedge is this much overdue. */
const OVERDUE_MS = 3_000

/** Returns whether a node still waits for a part that it should have hedged. */
function isHedgeOverdue(self: Self, { request: n, part }: PartRef): boolean {
  const request = findRequest(self, n)
  const hedges = request === undefined ? [] : possibleHedges(self, request)
  return hedges.some(hedge => hedge.part === part && self.clockMs >= hedge.dueAtMs + OVERDUE_MS)
}

/** Delays one part of some pages. */
export function adversary(arrival: AdversaryContext<LatencyBudgetTypes>): AdversaryVerdict {
  const { from, to, body, rng } = arrival
  const nodes = runningNodes(arrival)
  const self = nodes.find(({ id }) => id === to)
  if (body.kind !== 'part' || self === undefined) return 'deliver'
  if (isHedgeOverdue(self, body)) return 'hold'
  const request = `${to} ${body.request}`
  if (PAGE_PARTS[rng.between('straggler', request, 0, PAGE_PARTS.length - 1)] !== body.part) return 'deliver'
  const [first, second] = replicasOf(self, body.page, body.part)
  if (from !== first || rng.between('page', request, 1, 100) > STRAGGLER_PERCENT) return 'deliver'
  // If the other replica is stalled too, no hedge could save the page.
  const other = nodes.find(({ id }) => id === second)
  const canHedge = other && !isStalled(other) && !isStalled({ ...other, clockMs: other.clockMs + HEDGE_WITHIN_MS })
  return canHedge ? delayBy(arrival, CLIENT_DEADLINE_MS) : 'deliver'
}

const FIRST_REQUEST_MS = 500

/** Each client stays with one node, so that every student has a page from the start. */
export const homeClients: StageClients<LatencyBudgetTypes> = {
  clientCount: (nodes, level) => workload.clientCount(nodes, level),
  script: ({ client, n, nowMs, nodes, level, timings, rng }) => ({
    atMs: n === 1 ? FIRST_REQUEST_MS : nowMs + rng.between('rest', String(n), ...thinkTimeMs(level)),
    node: nodes[client % nodes.length] ?? 'A',
    operation: drawPage(client, n, rng, timings),
  }),
}
