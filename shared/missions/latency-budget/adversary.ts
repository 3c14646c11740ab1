// The network and the clients of the stages of `latency-budget`. Many pages have one straggler: a part whose first
// replica answers too late for the budget, so that only a hedge saves the page. The others arrive without help.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import { delayBy, observeNode } from '../kit/stages.ts'
import { replicasOf } from './protocol.ts'
import { hasSliders, LATENCY_BUDGET_MS, PAGE_PARTS } from './state.ts'
import type { LatencyBudgetTypes } from './state.ts'
import { drawPage, thinkTimeMs, workload } from './workload.ts'

const STRAGGLER_PERCENT = 40
/** After the guided stage, this share of pages never gets its straggler, and must be sent as partial. */
const LOST_PERCENT = 8

/** Delays one part of some pages. It rests at help level L3, where it would put the p99 objective out of reach. */
export function adversary(arrival: AdversaryContext<LatencyBudgetTypes>): AdversaryVerdict {
  const { from, to, body, cluster, stage, rng } = arrival
  const { self } = observeNode(cluster, to)
  if (body.kind !== 'part' || hasSliders(self.timings)) return 'deliver'
  const request = `${to} ${body.request}`
  if (PAGE_PARTS[rng.between('straggler', request, 0, PAGE_PARTS.length - 1)] !== body.part) return 'deliver'
  const percentile = rng.between('page', request, 1, 100)
  if (stage === 'unguided' && percentile <= LOST_PERCENT) return 'drop'
  const [first] = replicasOf(self, body.page, body.part)
  return percentile <= STRAGGLER_PERCENT && from === first ? delayBy(arrival, LATENCY_BUDGET_MS) : 'deliver'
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
