// Runs one node of a mission on its own, for the coach. The node executes the real protocol at help level L2, and a
// script stands in for the network, the clients and the other nodes. The result therefore depends on no seed.

import { clusterInfoOf } from '../sim/create-world.ts'
import { ALWAYS_MIN_RNG } from '../sim/engine/rng.ts'
import { fail } from '../sim/model/assert.ts'
import { cloneJson } from '../util/json.ts'
import type { Effects } from '../sim/model/mission-model.ts'
import type { Mission } from '../sim/model/mission.ts'
import { triggerOf } from '../sim/model/types.ts'
import type { Level, MissionTypes, NodeEvent, NodeId, Self } from '../sim/model/types.ts'
import type { ScriptStep } from '../sim/model/view/play.ts'
import { completeAction } from './decisions/situations.ts'
import { actionSpecOf } from '../sim/model/wait.ts'

export const COACH_LEVEL: Level = 'L2'
const NODE_COUNT = 5
/** The node's clock at the start of a script. It leaves room for a script to place events in the past. */
const START_MS = 100_000
/** The resolution with which timers fire. */
const TICK_MS = 250

/** Something that the node did or received, which the page animates. */
type ScriptEvent =
  | { kind: 'sent'; to: NodeId; body: MissionTypes['message'] }
  | { kind: 'delivered'; from: NodeId; body: MissionTypes['message'] }
  | { kind: 'replied'; reply: MissionTypes['reply'] }
  | { kind: 'redirected'; to: NodeId }

export interface ScriptedNode {
  readonly self: Self
  /** The number of requests that have arrived. */
  readonly requestCount: number
  /** What happened in the latest call of `runScript`. */
  readonly events: readonly ScriptEvent[]
}

/**
 * Returns node A in its initial state. In a mission with roles, the role that only one node has goes to A if that is
 * `role`, and otherwise to the first of the other nodes that leaves A with `role`.
 */
export function createScriptedNode(mission: Mission, role?: string): ScriptedNode {
  const clusters = Array.from({ length: NODE_COUNT }, (_, turn) =>
    clusterInfoOf(mission, { seed: 0, settings: { nodes: NODE_COUNT, level: COACH_LEVEL, turn } }),
  )
  const { nodes, timings, roles } =
    clusters.find(cluster => cluster.roles?.['A'] === role) ?? fail(`${mission.id} has no role ${role}`)
  const peers = nodes.slice(1)
  const state = mission.protocol.initialState({
    id: 'A',
    peers,
    clockMs: START_MS,
    timings,
    restarted: false,
    rng: ALWAYS_MIN_RNG,
  })
  const self: Self = { id: 'A', peers, clockMs: START_MS, ...state, inbox: [], requests: [], timings }
  if (roles !== undefined && role !== undefined) Object.assign(self, { role, roles })
  createRunner(mission, self, []).handle({ on: 'start', restarted: false })
  return { self, requestCount: 0, events: [] }
}

function createRunner({ protocol }: Mission, self: Self, events: ScriptEvent[]) {
  const finish = (n: number, event: ScriptEvent): void => {
    self.requests = self.requests.filter(request => request.n !== n)
    events.push(event)
  }
  const out: Effects<MissionTypes> = {
    send: (to, body) => void events.push({ kind: 'sent', to, body }),
    reply: ({ n }, reply) => finish(n, { kind: 'replied', reply }),
    redirect: ({ n }, to) => finish(n, { kind: 'redirected', to }),
    choose: values => void (self.timings = { ...self.timings, ...values }),
    sync: () => undefined,
  }
  function perform(action: MissionTypes['action']): void {
    const spec = actionSpecOf({ protocol }, action.kind) ?? fail(`there is no action ${action.kind}`)
    if ((spec.refusal?.(self, action) ?? null) !== null) return
    const message = self.inbox.find(({ n }) => n === action.message)
    if (message !== undefined) message.handled = true
    spec.perform(self, action, out)
  }
  function handle(event: NodeEvent): void {
    for (const id of protocol.levels[COACH_LEVEL]) {
      const rule = protocol.rules[id]
      if (rule?.on.includes(triggerOf(event)) === true && rule.when(self, event))
        for (const action of rule.act(self, event, ALWAYS_MIN_RNG)) perform(action)
    }
  }
  function advance(byMs: number): void {
    for (const endMs = self.clockMs + byMs; self.clockMs < endMs;) {
      const fromMs = self.clockMs
      self.clockMs = Math.min(endMs, fromMs + TICK_MS)
      for (const [name, dueMs] of Object.entries(protocol.timers(self)))
        if (dueMs !== null && dueMs >= fromMs && dueMs <= self.clockMs) handle({ on: 'timer', name, dueMs })
    }
  }
  return { perform, handle, advance }
}

/** Returns the node after the steps. The given node is not modified. An action that the node refuses is skipped. */
export function runScript(mission: Mission, node: ScriptedNode, steps: readonly ScriptStep[]): ScriptedNode {
  const self = cloneJson(node.self)
  const events: ScriptEvent[] = []
  const { perform, handle, advance } = createRunner(mission, self, events)
  let { requestCount } = node
  for (const step of steps) {
    const atMs = self.clockMs
    if ('afterMs' in step) advance(step.afterMs)
    else if ('act' in step) perform(completeAction(mission, self, step.act))
    else if ('set' in step) step.set(self)
    else if ('request' in step) {
      const request = {
        n: ++requestCount,
        operation: step.request,
        atMs,
        deadlineAtMs: atMs + mission.workload.deadlineMs,
      }
      self.requests.push(request)
      handle({ on: 'request', request })
    } else {
      const message = { n: self.inbox.length + 1, from: step.from, body: cloneJson(step.message), atMs, handled: false }
      self.inbox.push(message)
      events.push({ kind: 'delivered', from: step.from, body: message.body })
      mission.protocol.onDelivery(self, step.from, message.body)
      handle({ on: 'message', message })
    }
  }
  return { self, requestCount, events }
}
