import { describeViolation, describeFact } from '../../localized/fact-words.ts'
import { sortWorstFirst } from '#shared/analysis/worst-first.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { watchCoverage } from '#shared/analysis/trials.ts'
import { createCursor } from '#shared/recording/cursor.ts'
import type { ReplayCursor } from '#shared/recording/cursor.ts'
import { missionOf } from '#shared/recording/replay.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { Fact, FactOf, Severity } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { bandRows } from '../timeline.ts'
import type { TimeBand } from '../timeline.ts'
import { bandWord } from './replay-words.ts'
import { above } from '../cluster/observer.ts'
import type { Above } from '../cluster/observer.ts'
import { allMissions as missions } from '../../localized/all-missions.ts'
import { texts as instructorViewTexts } from '../../texts/cockpit.ts'

/** A violation with the steps that explain it. */
export interface ViolationWalkthrough {
  n: FactNo
  atMs: SimMs
  invariant: string
  severity: Severity
  sentence: string
  prevention: string
  /** The witness, in causal order. */
  steps: readonly { fact: Fact; description: string }[]
}

/** A replayed round that can be inspected at any time. */
export interface Round {
  replayed: ReplayResult
  mission: Mission
  above: Above
  cursor: ReplayCursor
  violations: readonly ViolationWalkthrough[]
  /** Whether any safety invariant was exercised. If not, the absence of violations proves nothing. */
  isTried: boolean
  bands: readonly TimeBand[]
  ticks: readonly { atMs: SimMs; label: string }[]
  endMs: SimMs
}

/** Most rows of fault bands on the scrubber. Further overlapping bands are merged. */
export const BAND_ROWS_MAX = 3
/** Facts processed between two yields, so that the page stays responsive. */
const FACTS_PER_SLICE = 2_000

/** Builds a round from a replayed recording, yielding after every slice of facts. */
export function* roundSteps(replayed: ReplayResult): Generator<void, Round, void> {
  const { header } = replayed.recording
  const mission = missions[header.scenario] ?? missionOf(header)
  const trials = watchCoverage(mission, header)
  const seen = above(header.nodes, mission, Infinity, header.settings.clockOffsetsMs)
  for (let at = 0; at < replayed.facts.length; at += FACTS_PER_SLICE) {
    const slice = replayed.facts.slice(at, at + FACTS_PER_SLICE)
    seen.add(slice)
    for (const fact of slice) trials.onFact(fact)
    yield
  }
  return {
    replayed,
    mission,
    above: seen,
    isTried: trials.isSafetyExercised(),
    cursor: createCursor(replayed, mission),
    endMs: replayed.endMs,
    violations: replayed.violations.map(violation => walkOf(violation, replayed.facts, mission)),
    bands: bandsOf(seen, replayed.endMs),
    ticks: ticksOf(replayed.endMs),
  }
}

/** Returns the leader at a time, for resolving the `leader` selector, or the first node if there was none. */
export function leaderAt({ replayed, mission }: Round, atMs: SimMs): NodeId {
  const leaders = watchLeaders(mission)
  for (const fact of replayed.facts) {
    if (fact.atMs > atMs) break
    leaders.onFact(fact)
  }
  return leaders.current()[0] ?? replayed.recording.header.nodes[0] ?? ''
}

function walkOf(violation: FactOf<'breached'>, facts: readonly Fact[], mission: Mission): ViolationWalkthrough {
  return {
    n: violation.n,
    atMs: violation.atMs,
    invariant: violation.claim,
    severity: violation.severity,
    sentence: describeViolation(violation, mission),
    prevention: mission.invariants[violation.claim]?.prevention ?? '',
    steps: violation.because.flatMap(n => {
      const fact = facts[n]
      return fact === undefined ? [] : [{ fact, description: describeFact(fact, mission, violation) }]
    }),
  }
}

/** Returns a labelled band for each fault. Bands that do not fit are merged into the last row. */
function bandsOf(seen: Above, endMs: SimMs): TimeBand[] {
  const all = seen.faults.map((fault): TimeBand => ({
    key: `${fault.id}.${fault.fact}`,
    label: `${bandWord(fault.type)} ${targetOf(fault)}`.trim(),
    fromMs: fault.startedMs,
    toMs: fault.endedMs ?? endMs,
    kind: 'ran',
  }))
  const rows = bandRows(all)
  const fits = (at: number): boolean => (rows[at] ?? 0) < BAND_ROWS_MAX - 1
  if (all.every((_, at) => (rows[at] ?? 0) < BAND_ROWS_MAX)) return all
  const separate = all.filter((_, at) => fits(at))
  const rest = all.filter((_, at) => !fits(at))
  const merged: TimeBand[] = []
  for (const band of rest) {
    const last = merged[merged.length - 1]
    if (last === undefined || last.toMs < band.fromMs) merged.push({ ...band })
    else {
      last.toMs = Math.max(last.toMs, band.toMs)
      last.label = `${last.label}, ${band.label}`
    }
  }
  return [...separate, ...merged].sort((a, b) => a.fromMs - b.fromMs)
}

/** Describes the nodes in a fault's parameters, e.g. `A B`. */
export function targetOf(fault: { params: { readonly [name: string]: unknown } }): string {
  const lists = Object.values(fault.params).filter((value): value is string[] => Array.isArray(value))
  const named = lists.map(list => list.join(' '))
  const { to, eachToEach } = instructorViewTexts.faults
  return named[0] === named[1] && named[0]?.includes(' ') === true
    ? `${named[0]}, ${eachToEach}`
    : named.join(` ${to} `)
}

/** Returns a tick for every minute, or for every ten minutes in a long round. */
function ticksOf(endMs: SimMs): { atMs: SimMs; label: string }[] {
  const everyMs = endMs > 1_200_000 ? 600_000 : 60_000
  return Array.from({ length: Math.floor(endMs / everyMs) + 1 }, (_, n) => ({
    atMs: n * everyMs,
    label: `${(n * everyMs) / 60_000}:00`,
  }))
}

/** Returns the index of the last fact at or before `ms`, or -1, by binary search. */
export function factIndexAt(facts: readonly Fact[], ms: SimMs): number {
  let low = 0
  let high = facts.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((facts[middle]?.atMs ?? Infinity) <= ms) low = middle + 1
    else high = middle
  }
  return low - 1
}

/** Returns the index of the next or previous fact at `node` (anywhere if null), or null if there is none. */
export function factBeside(facts: readonly Fact[], from: number, step: 1 | -1, node: NodeId | null): number | null {
  for (let at = from + step; at >= 0 && at < facts.length; at += step)
    if (node === null || facts[at]?.node === node) return at
  return null
}

/** Returns the indices around `index` in order: at most `before` earlier and `after` later ones. */
export function factsAround(
  facts: readonly Fact[],
  index: number,
  before: number,
  after: number,
  node: NodeId | null,
): number[] {
  const list: number[] = []
  const current = index >= 0 && (node === null || facts[index]?.node === node) ? index : null
  for (let at = index, n = 0; n < before; n++) {
    const found = factBeside(facts, at, -1, node)
    if (found === null) break
    list.unshift(found)
    at = found
  }
  if (current !== null) list.push(current)
  for (let at = index, n = 0; n < after; n++) {
    const found = factBeside(facts, at, 1, node)
    if (found === null) break
    list.push(found)
    at = found
  }
  return list
}

/** Returns indices into `violations`, most severe first. The list itself is in time order. */
export const byWorst = ({ violations }: Pick<Round, 'violations'>): number[] =>
  sortWorstFirst(violations.map(({ severity, atMs }, at) => ({ severity, atMs, at }))).map(({ at }) => at)

/** Returns the index of the next violation after a fact, wrapping around, or null if there are none. */
export function nextViolation(round: Pick<Round, 'violations'>, afterFact: FactNo): number | null {
  if (round.violations.length === 0) return null
  const next = round.violations.findIndex(violation => violation.n > afterFact)
  return next === -1 ? 0 : next
}

/**
 * Returns the next or previous step of a walkthrough, which runs through the witness to the violation. Stepping forward
 * wraps around; stepping back from the first step returns null.
 */
export function witnessBeside(
  { n, steps }: Pick<ViolationWalkthrough, 'n' | 'steps'>,
  from: FactNo,
  by: 1 | -1,
): FactNo | null {
  const stops = [...steps.map(({ fact }) => fact.n), n]
  return by === 1
    ? (stops.find(stop => stop > from) ?? stops[0] ?? null)
    : (stops.findLast(stop => stop < from) ?? null)
}

/** Returns the node where a fact happened and, for a message, its sender and receiver. */
export function nodesOf(fact: Fact): { at: NodeId | null; from: NodeId | null; to: NodeId | null } {
  switch (fact.kind) {
    case 'sent':
    case 'redirected':
      return { at: fact.node, from: fact.node, to: fact.to }
    case 'delivered':
      return { at: fact.node, from: fact.from, to: fact.node }
    case 'lost':
    case 'held':
    case 'released':
    case 'caught':
      return { at: null, from: fact.from, to: fact.to }
    case 'asked':
    case 'unreached':
      return { at: fact.to, from: null, to: null }
    default:
      return { at: fact.node, from: null, to: null }
  }
}
