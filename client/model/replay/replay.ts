import type { RoundResult } from '#shared/sim/model/results.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { incidentTitle } from '#shared/describe/incident.ts'
import { harmOf } from '#shared/sim/model/incident.ts'
import type { IncidentOutline } from '#shared/sim/model/incident.ts'
import { untracedIncidents } from '#shared/analysis/incidents/untraced.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import type { ReplayCursor } from '#shared/recording/cursor.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { assignBandRows, timelineTicks } from '../timeline-layout.ts'
import type { TimeBand } from '../timeline-layout.ts'
import { faultBandLabel } from './replay-text.ts'
import { createClusterObserver } from '../cluster/observer.ts'
import type { ClusterObserver } from '../cluster/observer.ts'
import { texts as instructorViewTexts } from '#text/instructor-view'

/** A wrong decision. `fact` is the move, or the event to which the node did not respond. */
interface MistakeMark {
  fact: FactNo
  node: NodeId
  atMs: SimMs
  title: string
}

/** A replayed round that can be inspected at any time. */
export interface ReplayRound {
  replayed: ReplayResult
  mission: Mission
  observer: ClusterObserver
  cursor: ReplayCursor
  /** In time order. */
  mistakes: readonly MistakeMark[]
  /** The few incidents that the menu offers, in rank order. */
  incidents: readonly IncidentOutline[]
  /** Null for a round of another version, which may have been judged by other rules. */
  result: RoundResult | null
  /** The source of `result` and `incidents`, from which a report can be built without another replay. */
  evaluation: ResultWatcher | null
  /** Whether any safety invariant was exercised. If not, the absence of violations proves nothing. */
  isExercised: boolean
  bands: readonly TimeBand[]
  ticks: readonly { atMs: SimMs; label: string }[]
  endMs: SimMs
}

/** Most rows of fault bands on the scrubber. Further overlapping bands are merged. */
export const BAND_ROWS_MAX = 3
const MENU_INCIDENTS = 6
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
  return {
    replayed,
    incidents:
      results === null
        ? untracedIncidents(replayed.violations)
        : yield* results.incidents.highlightsInSteps(MENU_INCIDENTS),
    result: replayed.version === 'same' ? (results?.result() ?? null) : null,
    evaluation: results,
    mission,
    observer,
    isExercised: coverage.isSafetyExercised(),
    cursor: createReplayCursor(replayed),
    endMs: replayed.endMs,
    mistakes: results === null ? [] : listMistakes(results, mission),
    bands: buildFaultBands(observer, header.nodes, replayed.endMs),
    ticks: timelineTicks(replayed.endMs),
  }
}

/** Returns the decisions of all incidents, except for harmless slowness. */
function listMistakes({ incidents }: ResultWatcher, mission: Mission): MistakeMark[] {
  const presses = new Set(incidents.wrongPresses().map(({ fact }) => fact))
  return incidents
    .outlines()
    .flatMap(outline => {
      const { node, decision } = outline
      if (node === null || (harmOf(outline) === null && !presses.has(decision.n))) return []
      return { fact: decision.n, node, atMs: decision.atMs, title: incidentTitle(outline, mission) }
    })
    .toSorted((a, b) => a.fact - b.fact)
}

/** Returns a labelled band for each fault. Bands that do not fit are merged into the last row. */
function buildFaultBands(observer: ClusterObserver, nodes: readonly NodeId[], endMs: SimMs): TimeBand[] {
  const all = observer.faults.map((fault): TimeBand => ({
    key: `${fault.id}.${fault.fact}`,
    label: `${faultBandLabel(fault.type)} ${describeFaultTarget(fault, nodes)}`.trim(),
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
function describeFaultTarget(
  fault: { params: { readonly [name: string]: unknown } },
  nodes: readonly NodeId[],
): string {
  const lists = Object.values(fault.params).filter((value): value is string[] => Array.isArray(value))
  const labels = lists.map(list => list.join(' '))
  const { to, eachToEach } = instructorViewTexts.faults
  if (lists.length === 2 && lists.every(list => list.length === nodes.length)) return `(${eachToEach})`
  return labels[0] === labels[1] && labels[0]?.includes(' ') === true
    ? `${labels[0]}, ${eachToEach}`
    : labels.join(` ${to} `)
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
  const walk = (from: number, step: 1 | -1, count: number): number[] => {
    const next = count > 0 ? adjacentFact(facts, from, step, node) : null
    return next === null ? [] : [next, ...walk(next, step, count - 1)]
  }
  const current = index >= 0 && (node === null || facts[index]?.node === node) ? [index] : []
  return [...walk(index, -1, before).toReversed(), ...current, ...walk(index, 1, after)]
}
