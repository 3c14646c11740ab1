// A client that finds an anomaly in its own history complains to the nodes that answered the requests involved. A
// complaint is for the node's player: it changes no state and triggers no rule.

import { nodeAt, schedule, emitGlobal, emitLocal } from '../engine/context.ts'
import { assert } from '../model/assert.ts'
import { requestIdOf } from '../model/clients.ts'
import type { Run } from '../model/run.ts'
import type { ScheduledEvent, SimulatedClient } from '../model/world.ts'

/** The time that a complaint takes to reach a node, and between attempts while the node is down or paused. */
const COMPLAINT_MS = 1_000

/** Lets a client check its history, after one of its requests has ended. */
export function complainIfHarmed(run: Run, client: number, { history, lastFact }: SimulatedClient): void {
  const { workload } = run.mission
  const anomaly = workload.findAnomaly?.(history) ?? null
  if (anomaly === null || anomaly.harmed.isHarmed) return
  const { code, values, invariant, harmed, evidence } = anomaly
  const requests = [...evidence, harmed]
  assert(
    requests.every(request => history.includes(request)),
    'a client complains only about its own requests',
  )
  harmed.isHarmed = true
  const complaint = { code, values }
  const nodes = [...new Set(requests.map(({ node }) => node))]
  const wasServed = harmed.reply !== null && (workload.outcome?.(harmed.reply) ?? 'served') === 'served'
  const details = { request: requestIdOf(client, harmed.n), client, complaint, invariant, nodes, wasServed }
  const fact = emitGlobal(run, { kind: 'complained', ...details }, [], lastFact < 0 ? [] : [lastFact])
  for (const node of nodes)
    schedule(run, run.world.nowMs + COMPLAINT_MS, {
      kind: 'complain',
      seat: run.ids.indexOf(node),
      complaint,
      wasServedHere: wasServed && node === harmed.node,
      fact,
    })
}

/** Delivers a complaint, or tries again later if the node is not running. */
export function deliverComplaint(run: Run, event: Extract<ScheduledEvent, { kind: 'complain' }>): void {
  const { seat, complaint, wasServedHere, fact } = event
  const node = nodeAt(run, seat)
  if (!node.isUp || node.pausedAtMs !== null) return schedule(run, run.world.nowMs + COMPLAINT_MS, event)
  emitLocal(run, node, { kind: 'complaint-received', complaint, wasServedHere }, [], fact)
}
