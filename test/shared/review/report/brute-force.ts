import { faults } from '#shared/faults/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { offsetAt } from '#shared/sim/engine/clock.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { missionOf } from '#shared/missions/index.ts'

/**
 * Slow, simple reference implementations of the report's metrics. Each recomputes its value from scratch after every
 * fact.
 */

const factsOfKind = <K extends Fact['kind']>(facts: readonly Fact[], kind: K): FactOf<K>[] =>
  facts.filter((fact): fact is FactOf<K> => fact.kind === kind)

/** Returns the smallest value that at least `percent` of the values do not exceed. */
export function percentile(values: readonly number[], percent: number): number | null {
  const enough = values.filter(
    item => values.filter(other => other <= item).length * 1_000 >= Math.round(percent * 10) * values.length,
  )
  return enough.length === 0 ? null : Math.min(...enough)
}

/** Returns true if a reply is a refusal in any mission. */
export const isRefusal = ({ kind }: { kind: string }): boolean =>
  ['failed', 'refused', 'partial', 'not-charged'].includes(kind)

/** Returns true if a reply is a refusal, or if its client complained about it. */
export const isUnserved = ({ reply, request }: FactOf<'replied'>, facts: readonly Fact[]): boolean =>
  isRefusal(reply) || facts.some(fact => fact.kind === 'complained' && fact.request === request)

/** Counts requests by their final outcome. */
export function countOutcomes(facts: readonly Fact[]): {
  answered: number
  refused: number
  timeout: number
  unreachable: number
  open: number
} {
  const outcomes = new Map<string, 'answered' | 'refused' | 'timeout' | 'unreachable' | 'open'>()
  for (const fact of facts) {
    if (!('request' in fact) || fact.request === null || fact.kind === 'acted') continue
    outcomes.set(
      fact.request,
      fact.kind === 'replied'
        ? isUnserved(fact, facts)
          ? 'refused'
          : 'answered'
        : fact.kind === 'expired'
          ? 'timeout'
          : fact.kind === 'unreachable'
            ? 'unreachable'
            : (outcomes.get(fact.request) ?? 'open'),
    )
  }
  const count = (item: string): number => [...outcomes.values()].filter(other => other === item).length
  return {
    answered: count('answered'),
    refused: count('refused'),
    timeout: count('timeout'),
    unreachable: count('unreachable'),
    open: count('open'),
  }
}

/** Returns the maximum and time-weighted mean of `value`, which is evaluated on every prefix of the facts. */
export function overTime(
  facts: readonly Fact[],
  endMs: number,
  value: (factsSoFar: readonly Fact[]) => number,
): { max: number; mean: number } {
  let area = 0
  let max = 0
  let from = 0
  let last = value([])
  for (const [index, fact] of facts.entries()) {
    area += last * (fact.atMs - from)
    from = fact.atMs
    last = value(facts.slice(0, index + 1))
    max = Math.max(max, last)
  }
  return { max, mean: (area + last * (endMs - from)) / endMs }
}

/** Counts a node's unhandled messages and pending requests since its last crash. */
export function queueDepthAt(node: string, factsSoFar: readonly Fact[]): number {
  const down = factsSoFar.findLastIndex(fact => fact.kind === 'crashed' && fact.node === node)
  const since = factsSoFar.slice(down + 1)
  const delivered = factsOfKind(since, 'delivered')
    .filter(fact => fact.node === node)
    .map(({ inboxNumber }) => inboxNumber)
  const newest = Math.max(0, ...delivered)
  const handled = new Set(
    factsOfKind(since, 'acted')
      .filter(fact => fact.node === node)
      .map(({ action }) => action.message),
  )
  const requests = new Set(
    factsOfKind(since, 'requested')
      .filter(fact => fact.node === node)
      .map(({ request }) => request),
  )
  const pending = [...requests].filter(request => {
    const last = since.findLast(fact => 'request' in fact && fact.request === request && fact.kind !== 'acted')
    return last?.kind === 'requested' && last.node === node
  })
  return delivered.filter(message => message > newest - 24 && !handled.has(message)).length + pending.length
}

/** Returns how far a node's disk is behind the most advanced one, or -1 if the mission does not measure lag. */
export function lagAt(node: string, { recording: { header } }: ReplayResult, factsSoFar: readonly Fact[]): number {
  const {
    scoring: { replicationProgress },
  } = missionOf(header)
  if (replicationProgress === undefined) return -1
  const progressOf = (item: string): number => {
    const stored = factsOfKind(factsSoFar, 'stored').findLast(fact => fact.node === item)
    return stored === undefined ? 0 : replicationProgress.of(stored.disk)
  }
  return Math.max(...header.nodes.map(progressOf)) - progressOf(node)
}

/** Returns the longest run of consecutive lost heartbeats to a node. */
export function longestMissed(node: string, { facts, recording: { header } }: ReplayResult): number {
  const heartbeatKinds = Object.entries(missionOf(header).protocol.messages)
    .filter(([, spec]) => spec.family === 'beat')
    .map(([kind]) => kind)
  const heartbeatIds = new Set(
    facts.flatMap(fact => (fact.kind === 'sent' && heartbeatKinds.includes(fact.body.kind) ? [fact.message] : [])),
  )
  const runs = facts
    .flatMap(fact =>
      fact.kind === 'delivered' && fact.node === node && heartbeatKinds.includes(fact.body.kind)
        ? ['|']
        : fact.kind === 'lost' && fact.to === node && heartbeatIds.has(fact.message)
          ? ['x']
          : [],
    )
    .join('')
    .split('|')
  return Math.max(...runs.map(run => run.length))
}

/** Returns whether a node is up and whether it is running. */
export function stateAt(node: string, factsSoFar: readonly Fact[]): { up: boolean; runs: boolean } {
  const ownFacts = factsSoFar.filter(fact => fact.node === node)
  const crashed = ownFacts.findLastIndex(({ kind }) => kind === 'crashed')
  const up = crashed <= ownFacts.findLastIndex(({ kind }) => kind === 'restarted') || crashed < 0
  const paused = ownFacts.findLastIndex(({ kind }) => kind === 'paused')
  return { up, runs: up && !(paused > crashed && paused > ownFacts.findLastIndex(({ kind }) => kind === 'resumed')) }
}

/** Replays a round and samples the world directly, to measure clock skew and the time without a running leader. */
export function sampleWorld(
  { recording, facts, endMs }: ReplayResult,
  intervalMs: number,
): { skewMs: number; offsets: number[]; leaderlessMs: number } {
  const { header } = recording
  const mission = missionOf(header)
  const inputs = inputsOf(recording)
  const sim = startSimulation({ mission, faults, sink: () => {} }, header.seed, header.settings)
  const clockChangeTimes = factsOfKind(facts, 'clock-changed').flatMap(({ atMs }) => [atMs - 1, atMs])
  const times = [
    ...new Set([
      0,
      ...Array.from({ length: Math.floor(endMs / intervalMs) }, (_, n) => (n + 1) * intervalMs),
      ...clockChangeTimes,
      ...facts.map(({ atMs }) => atMs),
      endMs,
    ]),
  ]
    .filter(ms => ms >= 0 && ms <= endMs)
    .toSorted((a, b) => a - b)
  let skewMs = 0
  let leaderlessMs = 0
  let hasLeader = false
  let previousMs = 0
  let inputIndex = 0
  const offsets = header.nodes.map(() => 0)
  for (const ms of times) {
    if (!hasLeader) leaderlessMs += ms - previousMs
    previousMs = ms
    for (let next = inputs[inputIndex]; next !== undefined && next.atMs <= ms; next = inputs[++inputIndex])
      sim.submit(next)
    sim.runUntil(Math.max(ms, sim.world.nowMs))
    const { nodes } = sim.world
    const now = nodes.map(({ clock }) => offsetAt(clock, ms))
    skewMs = Math.max(skewMs, ...now.flatMap(item => now.map(other => item - other)))
    now.forEach((item, seat) => {
      if (Math.abs(item) > Math.abs(offsets[seat] ?? 0)) offsets[seat] = item
    })
    hasLeader = nodes.some(
      node => node.isUp && node.pausedAtMs === null && (node.self.memory as { role?: string }).role === 'leader',
    )
  }
  return { skewMs, offsets, leaderlessMs }
}
