import { describeChain, describeFact, describeViolation } from '#shared/describe/facts.ts'
import type { RoundResult, Blame } from '#shared/sim/model/results.ts'
import { computeResultInSteps } from '#shared/analysis/stars.ts'
import type { ResultWatcher } from '#shared/analysis/stars.ts'
import type { Chain } from '#shared/describe/facts.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import type { ReplayCursor } from '#shared/recording/cursor.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { Fact, FactOf, Severity } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { assignBandRows } from '../timeline-layout.ts'
import type { TimeBand } from '../timeline-layout.ts'
import { faultBandLabel } from './replay-text.ts'
import { createClusterObserver } from '../cluster/observer.ts'
import type { ClusterObserver } from '../cluster/observer.ts'
import { texts as instructorViewTexts } from '#text/instructor-view'

/** A violation with the steps that explain it. */
export interface ViolationWalkthrough {
  n: FactNo
  atMs: SimMs
  invariant: string
  invariantName: string
  severity: Severity
  sentence: string
  prevention: string
  /** The violation's witness: the facts that suffice to demonstrate it, in causal order. */
  steps: readonly { fact: Fact; description: string }[]
}

/** A root cause. `effect` and `violations` are indices into the round's violations. */
interface ReplayCause {
  /** The time of the decision, or else of the first violation. */
  atMs: SimMs
  blame: Blame
  /** Null for a round that is shown from stored facts, in which decisions cannot be evaluated. */
  chain: Chain | null
  effect: number
  violations: readonly number[]
}

/** A replayed round that can be inspected at any time. */
export interface ReplayRound {
  replayed: ReplayResult
  mission: Mission
  observer: ClusterObserver
  cursor: ReplayCursor
  /** In time order. */
  violations: readonly ViolationWalkthrough[]
  /** In the order of `compareCauses`. */
  causes: readonly ReplayCause[]
  /** Null for a round of another version, which may have been played under another rule for stars. */
  result: RoundResult | null
  /** The source of `result` and `causes`, from which a report can be built without another replay. */
  evaluation: ResultWatcher | null
  /** Whether any safety invariant was exercised. If not, the absence of violations proves nothing. */
  isExercised: boolean
  bands: readonly TimeBand[]
  ticks: readonly { atMs: SimMs; label: string }[]
  endMs: SimMs
}

/** Most rows of fault bands on the scrubber. Further overlapping bands are merged. */
export const BAND_ROWS_MAX = 3
/** Facts processed between two yields, so that the page stays responsive. */
const FACTS_PER_SLICE = 2_000

/** Builds a round from a replayed recording, yielding after every slice of facts. */
export function* buildReplayRound(replayed: ReplayResult): Generator<void, ReplayRound, void> {
  const { header } = replayed.recording
  const { mission } = replayed
  const coverage = watchCoverage(mission, header)
  const observer = createClusterObserver(header.nodes, mission, Infinity, header.settings.clockOffsetsMs)
  for (let offset = 0; offset < replayed.facts.length; offset += FACTS_PER_SLICE) {
    const slice = replayed.facts.slice(offset, offset + FACTS_PER_SLICE)
    observer.add(slice)
    for (const fact of slice) coverage.onFact(fact)
    yield
  }
  const results = replayed.fromCache ? null : yield* computeResultInSteps(replayed.recording, mission, replayed.endMs)
  const indices = new Map(replayed.violations.map(({ n }, index) => [n, index]))
  const causes = results?.causes().map((cause): ReplayCause => ({
    atMs: cause.atMs,
    blame: cause.decision,
    chain: describeChain(cause, mission),
    effect: indices.get(cause.effect.n) ?? 0,
    violations: cause.violations.flatMap(({ n }) => indices.get(n) ?? []),
  }))
  return {
    replayed,
    causes: causes ?? groupByInvariant(replayed.violations),
    result: replayed.version === 'same' ? (results?.result() ?? null) : null,
    evaluation: results,
    mission,
    observer,
    isExercised: coverage.isSafetyExercised(),
    cursor: createReplayCursor(replayed),
    endMs: replayed.endMs,
    violations: replayed.violations.map(violation => buildWalkthrough(violation, replayed.facts, mission)),
    bands: buildFaultBands(observer, replayed.endMs),
    ticks: timelineTicks(replayed.endMs),
  }
}

/** Groups violations whose causes cannot be traced, earliest first. */
const groupByInvariant = (violations: readonly FactOf<'violated'>[]): ReplayCause[] =>
  [...new Set(violations.map(({ invariant }) => invariant))].map(invariant => {
    const indices = violations.flatMap((violation, index) => (violation.invariant === invariant ? [index] : []))
    const [effect = 0] = indices
    return { atMs: violations[effect]?.atMs ?? 0, blame: { kind: 'unknown' }, chain: null, effect, violations: indices }
  })

/** Returns the leader at a time, for resolving the `leader` selector, or the first node if there was none. */
export function leaderAt({ replayed, mission }: ReplayRound, atMs: SimMs): NodeId {
  const leaders = watchLeaders(mission)
  for (const fact of replayed.facts) {
    if (fact.atMs > atMs) break
    leaders.onFact(fact)
  }
  return leaders.current()[0] ?? replayed.recording.header.nodes[0] ?? ''
}

function buildWalkthrough(
  violation: FactOf<'violated'>,
  facts: readonly Fact[],
  mission: Mission,
): ViolationWalkthrough {
  return {
    n: violation.n,
    atMs: violation.atMs,
    invariant: violation.invariant,
    invariantName: invariantName(mission, violation.invariant),
    severity: violation.severity,
    sentence: describeViolation(violation, mission),
    prevention: mission.scoring.invariants[violation.invariant]?.prevention ?? '',
    steps: violation.because.flatMap(n => {
      const fact = facts[n]
      return fact === undefined ? [] : [{ fact, description: describeFact(fact, mission, violation) }]
    }),
  }
}

/** Returns a labelled band for each fault. Bands that do not fit are merged into the last row. */
function buildFaultBands(observer: ClusterObserver, endMs: SimMs): TimeBand[] {
  const all = observer.faults.map((fault): TimeBand => ({
    key: `${fault.id}.${fault.fact}`,
    label: `${faultBandLabel(fault.type)} ${describeFaultTarget(fault)}`.trim(),
    fromMs: fault.startedMs,
    toMs: fault.endedMs ?? endMs,
    kind: 'ran',
  }))
  const rows = assignBandRows(all)
  const fits = (index: number): boolean => (rows[index] ?? 0) < BAND_ROWS_MAX - 1
  if (all.every((_, index) => (rows[index] ?? 0) < BAND_ROWS_MAX)) return all
  const separate = all.filter((_, index) => fits(index))
  const overflow = all.filter((_, index) => !fits(index))
  const merged: TimeBand[] = []
  for (const band of overflow) {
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
export function describeFaultTarget(fault: { params: { readonly [name: string]: unknown } }): string {
  const lists = Object.values(fault.params).filter((value): value is string[] => Array.isArray(value))
  const labels = lists.map(list => list.join(' '))
  const { to, eachToEach } = instructorViewTexts.faults
  return labels[0] === labels[1] && labels[0]?.includes(' ') === true
    ? `${labels[0]}, ${eachToEach}`
    : labels.join(` ${to} `)
}

/** Returns a tick for every minute, or for every ten minutes in a long round. */
function timelineTicks(endMs: SimMs): { atMs: SimMs; label: string }[] {
  const intervalMs = endMs > 1_200_000 ? 600_000 : 60_000
  return Array.from({ length: Math.floor(endMs / intervalMs) + 1 }, (_, n) => ({
    atMs: n * intervalMs,
    label: `${(n * intervalMs) / 60_000}:00`,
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

/**
 * Returns the index of the next or previous fact at `node` (at any node if `node` is null), or null if there is none.
 */
export function adjacentFact(facts: readonly Fact[], from: number, step: 1 | -1, node: NodeId | null): number | null {
  for (let position = from + step; position >= 0 && position < facts.length; position += step)
    if (node === null || facts[position]?.node === node) return position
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
  for (let position = index, n = 0; n < before; n++) {
    const adjacent = adjacentFact(facts, position, -1, node)
    if (adjacent === null) break
    list.unshift(adjacent)
    position = adjacent
  }
  if (current !== null) list.push(current)
  for (let position = index, n = 0; n < after; n++) {
    const adjacent = adjacentFact(facts, position, 1, node)
    if (adjacent === null) break
    list.push(adjacent)
    position = adjacent
  }
  return list
}

/**
 * Returns the index of the violation to go to from the fact at the cursor, or null if there are none. That is the
 * selected violation until the cursor is on it. The order is the effect of each cause, then their other violations, and
 * it wraps around.
 */
export function nextViolation(
  { causes, violations }: Pick<ReplayRound, 'causes' | 'violations'>,
  selected: number | null,
  cursor: FactNo,
): number | null {
  if (selected !== null && violations[selected]?.n !== cursor) return selected
  const order = [...new Set([...causes.map(({ effect }) => effect), ...causes.flatMap(cause => cause.violations)])]
  return order[(order.indexOf(selected ?? -1) + 1) % order.length] ?? null
}

/**
 * Returns the next or previous step of a walkthrough, which runs through the witness to the violation. Stepping forward
 * wraps around; stepping back from the first step returns null.
 */
export function adjacentWitnessStep(
  { n, steps }: Pick<ViolationWalkthrough, 'n' | 'steps'>,
  from: FactNo,
  direction: 1 | -1,
): FactNo | null {
  const stops = [...steps.map(({ fact }) => fact.n), n]
  return direction === 1
    ? (stops.find(stop => stop > from) ?? stops[0] ?? null)
    : (stops.findLast(stop => stop < from) ?? null)
}

/** Returns the node where a fact happened and, for a message, its sender and receiver. */
export function factEndpoints(fact: Fact): { at: NodeId | null; from: NodeId | null; to: NodeId | null } {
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
    case 'unreachable':
      return { at: fact.to, from: null, to: null }
    default:
      return { at: fact.node, from: null, to: null }
  }
}
