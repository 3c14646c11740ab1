import { HOPS_MAX } from '../model/limits.ts'
import { schedule, nodeAt, since, emitAt, emit } from '../engine/context.ts'
import type { Rng } from '../model/scenario.ts'
import type { SimulatedClient, Outgoing } from '../model/world.ts'
import type { Run } from '../model/run.ts'
import type { RequestId, NodeId } from '../model/types.ts'

const DEFAULT_REDIRECT_MS = 500

export const requestIdOf = (client: number, n: number): RequestId => `c${client}/${n}`

const clientOf = (request: RequestId): number => Number(request.slice(1, request.indexOf('/')))

/** Returns the client's outstanding request if it has this id, or null if the client no longer waits for it. */
export function openOf(run: Run, request: RequestId): SimulatedClient['open'] {
  const client = clientOf(request)
  const { open } = run.world.clients[client] as SimulatedClient
  return open !== null && requestIdOf(client, open.n) === request ? open : null
}

export const clientRng = (run: Run, client: number): Rng => run.clientRngs[client] as Rng

/** Closes the client's request and schedules its next one after a random think time. */
export function rest(run: Run, client: number): void {
  const state = run.world.clients[client] as SimulatedClient
  state.open = null
  const [min, max] = run.mission.workload.gapMs(run.world.settings.level)
  schedule(run, run.world.nowMs + clientRng(run, client).between('rest', String(state.n), min, max), {
    kind: 'ask',
    client,
  })
}

/** Passes a reply or a redirect to the client. Does nothing if the request has timed out. */
export function depart(run: Run, seat: number, out: Exclude<Outgoing, { kind: 'send' }>): void {
  const open = openOf(run, out.request)
  if (open === null) return
  const client = clientOf(out.request)
  const state = run.world.clients[client] as SimulatedClient
  const node = nodeAt(run, seat)
  const head = {
    n: 0,
    atMs: 0,
    node: node.self.id,
    request: out.request,
    customer: client,
    local: out.local,
    before: since(node),
    because: [],
  }
  if (out.kind === 'reply') {
    state.lastFact = emitAt(run, node, {
      ...head,
      kind: 'replied',
      reply: out.reply,
      tookMs: run.world.nowMs - open.startedMs,
    })
    state.knows = seat
    const carried = run.mission.workload.carries?.(out.reply) ?? null
    if (carried !== null) state.carried = carried
    rest(run, client)
    return
  }
  state.lastFact = emitAt(run, node, { ...head, kind: 'redirected', to: run.ids[out.to] as NodeId })
  state.knows = out.to
  open.seat = null
  open.local = null
  open.hop++
  if (open.hop > HOPS_MAX) {
    // The client gives up on a redirect loop.
    emit(run, {
      n: 0,
      atMs: 0,
      kind: 'unreached',
      node: null,
      request: out.request,
      customer: client,
      to: run.ids[out.to] as NodeId,
      before: [state.lastFact],
      because: [],
    })
    state.knows = null
    rest(run, client)
  } else
    schedule(run, run.world.nowMs + (run.mission.workload.redirectMs ?? DEFAULT_REDIRECT_MS), {
      kind: 'arrive',
      client,
      n: open.n,
      seat: out.to,
    })
}
