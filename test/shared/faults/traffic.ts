import type { FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { faultFreeLatencyMs } from '#shared/sim/network/links.ts'
import { createHarness } from '../sim/probe.ts'
import type { Harness } from '../sim/probe.ts'
import { ensure, ensureEqual } from './statistics.ts'

/** A cluster of five in which all nodes send to each other, for testing what a fault does and what it leaves behind. */

export const FROM_MS = 5_000
export const NODES = 5
const SEND_INTERVAL_MS = 23

/** A fault that lasts for `durationMs`, or is healed or halted halfway through. */
export interface FaultInjection {
  type: string
  params: FaultParams
  durationMs: number
  ending: 'time' | 'heal' | 'halt'
}

export const endTimeOf = ({ durationMs, ending }: FaultInjection): number =>
  FROM_MS + (ending === 'time' ? durationMs : Math.floor(durationMs / 2))

/** A callback that runs at a given simulated time. */
export interface ScheduledCallback {
  atMs: number
  run(sim: Simulation): void
}

/** Runs the traffic with a fault, or without any if `injection` is null. The same messages are sent in every run. */
export function runTraffic(
  registry: FaultRegistry,
  injection: FaultInjection | null,
  untilMs: number,
  ...callbacks: readonly ScheduledCallback[]
): Harness {
  const harness = createHarness({
    registry,
    nodes: NODES,
    seed: 9,
    latency: { shape: 'uniform', minMs: 50, maxMs: 400 },
    clockOffsetsMs: [-900, 0, 10, 800, -30],
  })
  const faultSteps: ScheduledCallback[] =
    injection === null
      ? []
      : [
          {
            atMs: FROM_MS,
            run: () => harness.fault(FROM_MS, 'f', injection.type, injection.params, injection.durationMs),
          },
        ]
  if (injection?.ending === 'heal')
    faultSteps.push({
      atMs: endTimeOf(injection),
      run: sim => sim.submit({ kind: 'heal', atMs: endTimeOf(injection), id: 'f' }),
    })
  if (injection?.ending === 'halt')
    faultSteps.push({
      atMs: endTimeOf(injection),
      run: sim => sim.submit({ kind: 'halt', atMs: endTimeOf(injection) }),
    })
  const steps = [...faultSteps, ...callbacks].toSorted((a, b) => a.atMs - b.atMs)
  let next = steps.shift()
  for (let n = 0, atMs = 1_000; atMs < untilMs; n++, atMs += SEND_INTERVAL_MS) {
    while (next !== undefined && next.atMs < atMs) {
      harness.sim.runUntil(next.atMs)
      next.run(harness.sim)
      next = steps.shift()
    }
    const from = n % NODES
    const to = (from + 1 + (Math.floor(n / NODES) % (NODES - 1))) % NODES
    harness.act(atMs, from, { kind: 'say', to: harness.sim.ids[to] ?? '', text: 'x' })
  }
  harness.sim.runUntil(untilMs)
  return harness
}

/** Returns the outcomes of all messages on each directed link, as text. */
export function outcomesByLink({ facts }: Harness): Map<string, string> {
  const outcomes = new Map<string, string>()
  const append = (from: string, to: string, what: readonly unknown[]): void => {
    outcomes.set(`${from}>${to}`, `${outcomes.get(`${from}>${to}`) ?? ''}${JSON.stringify(what)}`)
  }
  for (const fact of facts) {
    if (fact.kind === 'sent') append(fact.node, fact.to, [fact.message, fact.atMs, fact.body, fact.arrivals])
    else if (fact.kind === 'delivered') append(fact.from, fact.node, [fact.message, fact.atMs, fact.body, fact.copy])
    else if (fact.kind === 'lost') append(fact.from, fact.to, [fact.message, fact.atMs, fact.reason, fact.copy])
  }
  return outcomes
}

/** Checks that no fault, held message or backlog remains. Clocks may have an offset, but no drift. */
export function ensureNothingLeft({ world }: Simulation): void {
  ensureEqual(
    [world.faults, world.heldMessages, world.rateLimiters],
    [[], [], {}],
    'no fault, nothing kept back, no queue',
  )
  for (const { self, isUp, crashedBy, pausedAtMs, processingMs, processedAtMs, backlog, clock } of world.nodes) {
    ensureEqual(
      {
        up: isUp,
        crashedBy,
        pausedAtMs,
        workMs: processingMs,
        workAtMs: processedAtMs,
        held: backlog,
        drift: clock.driftPpm,
      },
      { up: true, crashedBy: null, pausedAtMs: null, workMs: 0, workAtMs: null, held: [], drift: 0 },
      `node ${self.id}`,
    )
  }
}

/** Checks that every message sent after `fromMs` arrived once, intact, and with exactly its base latency. */
export function ensureBaseLatency({ sim, factsOfKind }: Harness, fromMs: number): void {
  const arrived = new Map<string, unknown[]>()
  for (const fact of factsOfKind('delivered'))
    arrived.set(fact.message, [...(arrived.get(fact.message) ?? []), [fact.atMs, fact.body]])
  const lost = new Set(factsOfKind('lost').map(fact => fact.message))
  let checked = 0
  for (const fact of factsOfKind('sent')) {
    const ms = faultFreeLatencyMs(sim.world, fact.message)
    if (fact.atMs <= fromMs || fact.atMs + ms > sim.world.nowMs) continue
    checked++
    ensureEqual(
      [fact.arrivals, arrived.get(fact.message), lost.has(fact.message)],
      [[ms], [[fact.atMs + ms, fact.body]], false],
      `${fact.message}, sent at ${fact.atMs} ms`,
    )
  }
  ensure(checked > 100, `only ${checked} messages were sent after ${fromMs} ms`)
}
