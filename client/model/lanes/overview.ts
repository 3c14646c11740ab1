// A cluster's round at a glance: its faults, a lane of states for each node, its violations and its clients' requests.
// The replay and a student's ending draw the same overview, and each decides which mistakes its reader may see.

import { isServed } from '#shared/analysis/served.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import type { NodeLane, Segment } from '#shared/review/lanes.ts'
import { OVERDUE_AFTER_MS } from '#shared/sim/model/availability.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId, RequestId, SimMs } from '#shared/sim/model/types.ts'
import type { LaneBadge } from '#shared/sim/model/view/screen.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { texts } from '#text/lanes'
import { listFaults } from '../cluster/listed-faults.ts'
import { createFaultTracker } from '../cluster/observed-faults.ts'
import type { ObservedFault } from '../cluster/observed-faults.ts'

/** Something that happened at one instant. `id` names its moment in a replay. */
export interface Mark {
  id: string
  atMs: SimMs
  text: string
}

/** `isHarmful` is set if a harm was traced to it. */
export interface MistakeMark extends Mark {
  isHarmful?: boolean
}

/** Something that lasted. */
export interface Span {
  id: string
  fromMs: SimMs
  toMs: SimMs
  text: string
}

/** A segment of a lane. `shortText` stands in where `text` does not fit, and may be empty. */
export interface StateSpan extends Span {
  fill: LaneBadge['fill'] | 'down'
  shortText: string
}

/** `nodes` are those whose lanes the fault marks. */
interface FaultSpan extends Span {
  nodes: readonly NodeId[]
}

interface Lane {
  node: NodeId
  states: readonly StateSpan[]
  mistakes: readonly MistakeMark[]
  /** When the mission's adversary dropped or held a message of this node. The fault's band does not show when. */
  interceptedMs: readonly SimMs[]
}

export type Shade = Exclude<LaneBadge['fill'], 'empty'>

/** Every list is in time order. */
export interface Overview {
  endMs: SimMs
  faults: readonly FaultSpan[]
  /** Empty for an earlier round, like `requests`. */
  lanes: readonly Lane[]
  /** What each shade stands for in this round, for the states that have no room for their labels. */
  shades: readonly { fill: Shade; text: string }[]
  violations: readonly Mark[]
  /** The requests of the share served, each at its end, its complaint, or the time at which it became overdue. */
  requests: readonly (Omit<Mark, 'text'> & { isServed: boolean })[]
}

interface OverviewSource {
  mission: Mission
  nodes: readonly NodeId[]
  facts: readonly Fact[]
  endMs: SimMs
  /** Null for an earlier round, whose states and share served this version cannot tell. */
  lanes: readonly NodeLane[] | null
  /** The mistakes to mark. */
  mistakes: readonly (MistakeMark & { node: NodeId })[]
  /** The violations to mark. They have a row of their own, so that none is pinned on a node. */
  violations: readonly FactOf<'violated'>[]
}

export const factId = ({ n }: Fact): string => `fact-${n}`

export const segmentId = ({ node, fromMs }: Segment): string => `state-${node}-${fromMs}`

/** Words a segment's state, such as "T3 leader". */
export const describeState = ({ view }: Mission, { state }: Segment): string =>
  state === null ? texts.down : `${state.label} ${view.describeBadge(state.summary)}`.trim()

/**
 * Returns a fault's nodes, or else those with the most of its links: both ends of one, or a partition's minority. A
 * fault on all links marks none, because its lines would hide those of the others.
 */
function nodesHitBy({ nodes, links }: ObservedFault, all: readonly NodeId[]): readonly NodeId[] {
  if (nodes.length > 0 || links.length === 0 || links.length === all.length * (all.length - 1)) return nodes
  const counts = all.map(node => links.filter(link => link.includes(node)).length)
  return all.filter((_, seat) => counts[seat] === Math.max(...counts))
}

/** Returns the words with which all of some texts begin. */
function commonStart([first = '', ...others]: readonly string[]): string {
  const words = first.split(' ')
  const count = words.findIndex((word, index) => others.some(other => other.split(' ')[index] !== word))
  return count === -1 ? first : words.slice(0, count).join(' ').replace(/,$/, '')
}

type KindNames = ReadonlyMap<string | undefined, string>

/** Names each kind of state by its code, such as "suspects" for all suspicions. A name may be empty. */
const nameKinds = ({ view }: Mission, states: readonly LaneBadge[]): KindNames =>
  new Map(
    Array.from(
      groupBy(states, ({ summary }) => summary?.code),
      ([code, ofKind]) => [code, commonStart(ofKind.map(({ summary }) => view.describeBadge(summary)))],
    ),
  )

/** Returns a state's label, or else the words that set it apart from others of its kind, such as the suspect. */
function shortenState({ view }: Mission, { state }: Segment, kindNames: KindNames): string {
  if (state === null || state.label !== '') return state?.label ?? ''
  const name = kindNames.get(state.summary?.code) ?? ''
  return view.describeBadge(state.summary).slice(name.length).replace(/^,? /, '')
}

/** Names each shade by the kinds of state that have it. */
const listShades = (states: readonly LaneBadge[], kindNames: KindNames): Overview['shades'] =>
  (['third', 'full'] as const).flatMap(fill => {
    const names = new Set(
      states.flatMap(state => (state.fill === fill ? (kindNames.get(state.summary?.code) ?? '') : [])),
    )
    return names.size === 0 || names.has('') ? [] : { fill, text: [...names].join(' / ') }
  })

function listRequests({ mission, facts }: OverviewSource): Overview['requests'] {
  const waitingSinceMs = new Map<RequestId, SimMs>()
  const ended = new Map<RequestId, Overview['requests'][number]>()
  for (const fact of facts) {
    const { kind, atMs } = fact
    if (kind === 'asked' || kind === 'requested') getOrInsert(waitingSinceMs, fact.request, () => atMs)
    if (kind === 'replied' || kind === 'expired' || kind === 'unreachable') {
      waitingSinceMs.delete(fact.request)
      ended.set(fact.request, { id: factId(fact), atMs, isServed: kind === 'replied' && isServed(mission, fact) })
    }
    if (kind === 'complained' && fact.wasServed) ended.set(fact.request, { id: factId(fact), atMs, isServed: false })
  }
  const overdue = [...waitingSinceMs.values()]
    .map(sinceMs => ({ id: '', atMs: sinceMs + OVERDUE_AFTER_MS, isServed: false }))
    .filter(({ atMs }) => atMs < (facts.at(-1)?.atMs ?? 0))
  return [...ended.values(), ...overdue].toSorted((a, b) => a.atMs - b.atMs)
}

/** Builds the overview of a finished round, in time proportional to its facts. */
export function buildOverview(source: OverviewSource): Overview {
  const { mission, nodes, facts, endMs, lanes } = source
  const faults = createFaultTracker(nodes)
  for (const fact of facts) faults.add(fact)
  const mistakes = source.mistakes.toSorted((a, b) => a.atMs - b.atMs)
  const intercepted = facts.flatMap(fact =>
    (fact.kind === 'lost' && fact.reason === 'adversary') || (fact.kind === 'held' && fact.why === 'adversary')
      ? fact
      : [],
  )
  const states = (lanes ?? []).flat().flatMap(({ state }) => state ?? [])
  const kindNames = nameKinds(mission, states)
  return {
    endMs,
    faults: listFaults(faults.all, nodes).map(({ id, label, fault }) => ({
      id,
      fromMs: fault.startedMs,
      toMs: fault.endedMs ?? endMs,
      text: label,
      nodes: nodesHitBy(fault, nodes),
    })),
    lanes: (lanes ?? []).map((segments, seat) => ({
      node: nodes[seat] ?? '',
      states: segments.map(segment => ({
        id: segmentId(segment),
        fromMs: segment.fromMs,
        toMs: segment.toMs,
        text: describeState(mission, segment),
        shortText: shortenState(mission, segment, kindNames),
        fill: segment.state?.fill ?? 'down',
      })),
      mistakes: mistakes.filter(({ node }) => node === nodes[seat]),
      interceptedMs: intercepted.flatMap(({ from, atMs }) => (from === nodes[seat] ? atMs : [])),
    })),
    shades: listShades(states, kindNames),
    violations: source.violations.map(violation => ({
      id: factId(violation),
      atMs: violation.atMs,
      text: texts.violated({ name: invariantName(mission, violation.invariant) }),
    })),
    requests: lanes === null ? [] : listRequests(source),
  }
}
