// Divides a whole round into pages, each with few enough messages and requests for one sequence diagram.

import { ARRIVAL_MS, contextAt, contextOf, itemsOf } from '#shared/analysis/incidents/involvement.ts'
import { RoundTrace } from '#shared/analysis/round-trace.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import { createWorld } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import type { Lane, LaneMark, LaneState, SequenceDiagram } from '#shared/sim/model/view/sequence.ts'
import type { SequenceLabels } from '#shared/sim/model/view/story.ts'
import { drawScene, intervalOf } from '#shared/review/story/diagram.ts'
import type { Scene } from '#shared/review/story/diagram.ts'
import type { Story } from '#shared/review/story/story.ts'
import { texts } from '#text/story'
import { factIndexAt } from './replay.ts'
import type { ReplayRound } from './replay.ts'

/** The facts from `from` up to but excluding `to`. */
export interface DiagramPage {
  from: FactNo
  to: FactNo
  /** Those whose message or request is drawn. */
  subjects: readonly Fact[]
}

/** The room on a page, in messages. */
export const PAGE_SIZE = 20
/** The room that the start or the end of a request takes. */
const REQUEST_SIZE = 2
const NO_STATE: LaneState = { label: '', tone: 'idle' }

const kindOf = ({ kind }: { kind: string }): string => kind.replaceAll('-', ' ')
/** For stored facts, whose contents the current version of the mission need not understand. */
const PLAIN_LABELS: SequenceLabels = { state: () => NO_STATE, message: kindOf, request: kindOf, reply: kindOf }

/** Returns a round's trace. One from stored facts does not know which messages a slow link delayed. */
export function traceOf({ evaluation, mission, replayed }: ReplayRound): RoundTrace {
  if (evaluation !== null) return evaluation.trace
  const { nodes, seed, settings } = replayed.recording.header
  const world = createWorld(mission, seed, settings)
  const trace = new RoundTrace(nodes, () => world)
  for (const fact of replayed.facts) trace.onFact(fact)
  return trace
}

/** Returns the room that a fact takes. A message that ends long after it was sent is drawn again on that page. */
function sizeOf(trace: RoundTrace, fact: Fact, node: NodeId | null): number {
  const request = trace.requestOf(fact)
  if (fact === request?.start || fact === request?.end) return node === null || node === request.node ? REQUEST_SIZE : 0
  const sent = trace.messageOf(fact)?.sent
  if (sent === undefined || (node !== null && node !== sent.node && node !== sent.to)) return 0
  const isEnding = fact.kind === 'delivered' || fact.kind === 'lost'
  return Number(fact === sent || (isEnding && fact.atMs > sent.atMs + ARRIVAL_MS))
}

/**
 * Returns the pages of a round, or of one node's messages and requests. A page ends at the longest silence in its
 * second half, which seldom separates a message from its reply.
 */
export function paginate(trace: RoundTrace, node: NodeId | null): DiagramPage[] {
  const pages: DiagramPage[] = []
  const pending: Fact[] = []
  const closePage = (count: number): void => {
    const subjects = pending.splice(0, count)
    pages.push({ from: pages.at(-1)?.to ?? 0, to: pending[0]?.n ?? trace.facts.length, subjects })
  }
  for (const fact of trace.facts) {
    if (sizeOf(trace, fact, node) === 0) continue
    pending.push(fact)
    if (pending.reduce((sum, other) => sum + sizeOf(trace, other, node), 0) <= PAGE_SIZE) continue
    const silencesMs = pending.map(({ atMs }, index) =>
      index < pending.length / 2 ? -1 : atMs - (pending[index - 1]?.atMs ?? 0),
    )
    closePage(silencesMs.lastIndexOf(Math.max(...silencesMs)))
  }
  closePage(pending.length)
  return pages
}

/** Returns the story's labels on the pages that its diagram overlaps. Any other page has a subject of its own. */
function labelsOf(
  { mission, replayed }: ReplayRound,
  trace: RoundTrace,
  onPage: readonly Fact[],
  story: Story | null,
): SequenceLabels {
  const violation = onPage.find(fact => fact.kind === 'violated')
  const decision = onPage.find(({ kind }) => kind === 'requested' || kind === 'replied') ?? onPage[0]
  if (replayed.fromCache || decision === undefined) return PLAIN_LABELS
  const { fromMs = Infinity, toMs = 0 } = story?.steps[0]?.diagram ?? {}
  const shown = onPage.some(({ atMs }) => atMs >= fromMs && atMs <= toMs) ? story : null
  return mission.story.labels(
    shown?.incident
      ? contextOf(trace.facts, shown.incident)
      : contextAt(mission, trace, shown?.decision ?? violation ?? decision),
  )
}

/** Returns one mistake and one violation at each node: the story's, or else the first. */
function marksOf({ mistakes, replayed }: ReplayRound, { from, to }: DiagramPage, story: Story | null): LaneMark[] {
  const storyFacts = [story?.decision.n, story?.incident?.violation?.n]
  const violations = replayed.violations.map(({ n, atMs, because }) => ({
    fact: n,
    atMs,
    node: because.map(cause => replayed.facts[cause]?.node).findLast(node => node !== null),
  }))
  return replayed.recording.header.nodes.flatMap(node =>
    (['mistake', 'violation'] as const).flatMap(kind => {
      const events = kind === 'mistake' ? mistakes : violations
      const own = events.filter(event => event.node === node && event.fact >= from && event.fact < to)
      const first = own.find(({ fact }) => storyFacts.includes(fact)) ?? own[0]
      return first === undefined
        ? []
        : { id: `${kind} ${node}`, kind, node, atMs: first.atMs, label: texts.labels[kind] }
    }),
  )
}

/** Reads the nodes' states from the nearest checkpoint on, so a late page costs no more than an early one. */
function lanesOf({ mission, replayed, endMs }: ReplayRound, scene: Scene): Lane[] {
  const { facts, recording } = replayed
  const { fromMs, toMs } = intervalOf(scene, endMs)
  const cursor = createReplayCursor(replayed)
  const roles = cursor.at(fromMs).selves.map(({ role }) => mission.lesson.roles?.[role ?? '']?.name)
  const timesMs = facts.slice(factIndexAt(facts, fromMs) + 1, factIndexAt(facts, toMs) + 1).map(({ atMs }) => atMs)
  const samples = [fromMs, ...new Set(timesMs)].map(atMs => {
    const { selves, up } = cursor.at(atMs)
    return { atMs, states: selves.map((self, seat) => (up[seat] ? scene.labels.state(self) : NO_STATE)) }
  })
  return recording.header.nodes.map((node, seat) => ({
    node,
    role: roles[seat] ?? null,
    states: samples
      .map(({ atMs, states }) => ({ ...(states[seat] ?? NO_STATE), fromMs: atMs }))
      .filter(({ label, tone }, index, all) => label !== all[index - 1]?.label || tone !== all[index - 1]?.tone),
  }))
}

/** Returns the diagram of a page. All pages have the same lanes in the same order. */
export function drawPage(
  round: ReplayRound,
  trace: RoundTrace,
  page: DiagramPage,
  story: Story | null = null,
): SequenceDiagram {
  const onPage = trace.facts.slice(page.from, page.to)
  const scene: Scene = {
    ...itemsOf(trace, page.subjects),
    labels: labelsOf(round, trace, onPage, story),
    marks: marksOf(round, page, story),
    instantsMs: [onPage[0]?.atMs ?? 0, onPage.at(-1)?.atMs ?? 0],
    fault: trace.faults.findLast(({ start, endMs }) => start.n < page.to && endMs > (onPage[0]?.atMs ?? 0)) ?? null,
    harmed: undefined,
    nodes: trace.nodes,
  }
  return drawScene({ mission: round.mission, recording: round.replayed.recording, trace }, scene, lanesOf(round, scene))
}
