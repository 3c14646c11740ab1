import { requestIdOf } from '../model/clients.ts'
import { complainIfHarmed } from './complaints.ts'
import { CLIENT_HISTORY_MAX, REDIRECTS_MAX } from '../model/limits.ts'
import { schedule, nodeAt, predecessorsOf, emitAtNode, emitGlobal } from '../engine/context.ts'
import { createRng } from '../engine/rng.ts'
import { assert, fail } from '../model/assert.ts'
import type { SimulatedClient, OutgoingMessage } from '../model/world.ts'
import type { Run } from '../model/run.ts'
import type { MissionTypes, NodeId, RequestId, Rng, SimMs, FactNo } from '../model/types.ts'
import type { RandomClients, ScriptedClients } from '../model/workload.ts'
import { clientsOfStage } from '../model/stages.ts'
import { linkAt } from '../network/links.ts'

const DEFAULT_REDIRECT_MS = 500

const clientOf = (request: RequestId): number => Number(request.slice(1, request.indexOf('/')))

/** Returns the client's outstanding request if it has this id, or null if the client no longer waits for it. */
export function findPendingRequest(run: Run, request: RequestId): SimulatedClient['pending'] {
  const client = clientOf(request)
  const { pending } = run.world.clients[client] as SimulatedClient
  return pending !== null && requestIdOf(client, pending.n) === request ? pending : null
}

export const clientRng = (run: Run, client: number): Rng => run.clientRngs[client] as Rng

/** Returns the generator that gives all clients the same draws. */
export const sharedClientRng = (run: Run): Rng => createRng(run.world.seed, 'crowd')

/** Returns the next time on the client's schedule, or else the end of a random think time. */
function nextRequestAtMs(run: Run, workload: RandomClients<MissionTypes>, client: number, n: number): SimMs {
  const { nowMs, settings } = run.world
  const fixed = workload.schedule?.(client, settings.nodes, settings.level) ?? null
  if (fixed !== null) return nowMs + fixed.periodMs - ((nowMs - fixed.firstAtMs) % fixed.periodMs)
  const [min, max] = workload.thinkTimeMs(settings.level)
  return nowMs + clientRng(run, client).between('rest', String(n), min, max)
}

function reachableFrom(run: Run, node: NodeId): NodeId[] {
  const from = run.ids.indexOf(node)
  const isOpen = (a: number, b: number): boolean =>
    (linkAt(run.links, run.ids.length, a, b)?.partition ?? null) === null
  return run.ids.filter((_, to) => to !== from && nodeAt(run, to).isUp && isOpen(from, to) && isOpen(to, from))
}

/** Asks the script for a client's next request, given the current state. */
function runScript(run: Run, workload: ScriptedClients<MissionTypes>, client: number) {
  const { nowMs, settings, clients } = run.world
  const { n, history } = clients[client] as SimulatedClient
  return workload.script({
    client,
    n: n + 1,
    nowMs,
    previous: history.at(-1) ?? null,
    history,
    nodes: run.ids,
    cluster: run.world,
    timings: nodeAt(run, 0).self.timings,
    stage: settings.stage,
    level: settings.level,
    position: settings.position,
    rng: clientRng(run, client),
    sharedRng: sharedClientRng(run),
    reachableFrom: node => reachableFrom(run, node),
  })
}

/** Returns the operation that replaces a client's scheduled one by `Settings.refreshesFirstRequests`, if any. */
export function refreshedOperation(run: Run, client: number): MissionTypes['operation'] | undefined {
  const { settings, clients } = run.world
  if (settings.refreshesFirstRequests !== true || clients[client]?.n !== 0) return undefined
  const workload = clientsOfStage(run.mission, settings)
  const request = workload.script === undefined ? null : runScript(run, workload, client)
  return request !== null && 'operation' in request ? request.operation : undefined
}

/** Schedules the client's next request, unless its script has ended. */
export function scheduleNextRequest(run: Run, client: number): void {
  const { nowMs, settings, clients } = run.world
  const workload = clientsOfStage(run.mission, settings)
  const { n } = clients[client] as SimulatedClient
  if (workload.script === undefined)
    return schedule(run, nextRequestAtMs(run, workload, client, n), { kind: 'ask', client })
  const request = runScript(run, workload, client)
  if (request === null) return
  if ('decideAtMs' in request)
    return schedule(run, Math.max(request.decideAtMs, nowMs + 1), { kind: 'run-script', client })
  const { atMs, ...scripted } = request
  assert(run.seatById.has(scripted.node), `client ${client} has a request for the unknown node ${scripted.node}`)
  // Time must pass, or a client that retries at a crashed node would never let the round advance.
  schedule(run, Math.max(atMs, nowMs + 1), { kind: 'ask', client, scripted })
}

/** Closes the client's request, with the reply if it got one, and schedules its next request. */
export function finishRequest(run: Run, client: number, reply: MissionTypes['reply'] | null = null): void {
  const state = run.world.clients[client] as SimulatedClient
  const { n, contacted, operation, startedMs } = state.pending ?? fail(`client ${client} has no request to finish`)
  state.pending = null
  state.history.push({ n, node: contacted, operation, reply, startedMs, endedMs: run.world.nowMs })
  if (state.history.length > CLIENT_HISTORY_MAX) state.history.shift()
  complainIfHarmed(run, client, state)
  scheduleNextRequest(run, client)
}

/** Ends a request that cannot reach the node at `seat`. */
export function abandonRequest(run: Run, request: RequestId, seat: number, because: readonly FactNo[] = []): void {
  const client = clientOf(request)
  const state = run.world.clients[client] as SimulatedClient
  const before = state.lastFact < 0 ? [] : [state.lastFact]
  emitGlobal(run, { kind: 'unreachable', request, client, to: run.ids[seat] as NodeId }, because, before)
  finishRequest(run, client)
}

/** Passes a reply or a redirect to the client. Does nothing if the request has timed out. */
export function sendToClient(run: Run, seat: number, out: Exclude<OutgoingMessage, { kind: 'send' }>): void {
  const pending = findPendingRequest(run, out.request)
  if (pending === null) return
  const client = clientOf(out.request)
  const state = run.world.clients[client] as SimulatedClient
  const node = nodeAt(run, seat)
  const common = {
    n: 0,
    atMs: 0,
    node: node.self.id,
    request: out.request,
    client,
    local: out.localNumber,
    before: predecessorsOf(node),
    because: [],
  }
  if (out.kind === 'reply') {
    state.lastFact = emitAtNode(run, node, {
      ...common,
      kind: 'replied',
      reply: out.reply,
      tookMs: run.world.nowMs - pending.startedMs,
    })
    const session = run.mission.workload.sessionFrom?.(out.reply) ?? null
    if (session !== null) state.session = session
    finishRequest(run, client, out.reply)
    return
  }
  state.lastFact = emitAtNode(run, node, { ...common, kind: 'redirected', to: run.ids[out.to] as NodeId })
  pending.seat = null
  pending.localNumber = null
  pending.hop++
  if (pending.hop > REDIRECTS_MAX) {
    // The client gives up on a redirect loop.
    abandonRequest(run, out.request, out.to)
  } else
    schedule(run, run.world.nowMs + (run.mission.workload.redirectMs ?? DEFAULT_REDIRECT_MS), {
      kind: 'arrive',
      client,
      n: pending.n,
      seat: out.to,
    })
}
