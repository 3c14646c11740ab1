// Draws the sequence diagram of the replay: the exchange behind one decision, or a node's messages around the cursor.
//
// The diagram shares the page with a board, so it has less room than a story's. Each kind therefore has a part that is
// always drawn, and further parts in the order of their importance, which are added while they fit.

import { actionsOf } from '#shared/analysis/decisions/situations.ts'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { decisionFactOf } from '#shared/analysis/incidents/listing.ts'
import { contextAt, contextOf, itemsOf, subjectOf } from '#shared/analysis/incidents/involvement.ts'
import type { Evidence, Involvement } from '#shared/analysis/incidents/involvement.ts'
import { RoundTrace } from '#shared/analysis/round-trace.ts'
import type { TracedMessage } from '#shared/analysis/round-trace.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { ReplaySeeker } from '#shared/recording/seek.ts'
import type { SeekableRound } from '#shared/recording/seek.ts'
import type { DecisionMoment } from '#shared/review/moments/moments.ts'
import { drawScene, intervalOf, requestIdOf } from '#shared/review/story/diagram.ts'
import type { Scene } from '#shared/review/story/diagram.ts'
import { evidenceOfCard } from '#shared/review/story/safeguard.ts'
import { createWorld } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { harmOf } from '#shared/sim/model/incident.ts'
import type { IncidentContext } from '#shared/sim/model/incident.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { Lane, LaneMark, LaneState, SequenceDiagram } from '#shared/sim/model/view/sequence.ts'
import type { SequenceLabels } from '#shared/sim/model/view/story.ts'
import { getOrInsert, partitionPoint } from '#shared/util/collections.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { texts } from '#text/story'
import { COMPACT_WIDTH_MAX, fitsIn } from '../sequence/layout.ts'
import { factIndexAt } from './replay.ts'
import type { ReplayRound } from './replay.ts'

/** What diagrams are drawn from. A debrief has that much without a whole replay. */
export interface DiagramRound extends Pick<ReplayRound, 'mission' | 'evaluation' | 'endMs'> {
  replayed: SeekableRound & Pick<ReplayResult, 'facts' | 'violations'>
}

/** The room for a diagram, in CSS pixels. */
export interface PaneSize {
  width: number
  height: number
}

/** Items that are drawn or left out together, such as the messages of a broadcast. */
type Part = Partial<Involvement & Pick<Scene, 'marks'>>

/** A part of a node's round with one diagram. It excludes `toMs`, except at the round's end. */
export interface Interval {
  node: NodeId
  fromMs: SimMs
  toMs: SimMs
  /** What the node sent, received and was asked in it. */
  events: readonly Fact[]
  /** The same for the interval before. */
  earlier: readonly Fact[]
}

/** The width in CSS pixels that the events of an interval take. A request's bar holds two labels. */
const EVENT_WIDTHS = { margin: 110, message: 68, furtherReceiver: 14, request: 125 }
/** A diagram is drawn for the next card only if that card opens within this time after the interval ends. */
const NEXT_CARD_MS_MAX = 15_000
/** With more nodes, an interval has lanes only for those that take part. */
const STEADY_LANES_MAX = 5
const NO_STATE: LaneState = { label: '', tone: 'idle' }

const kindOf = ({ kind }: { kind: string }): string => kind.replaceAll('-', ' ')
/** For an earlier round, whose contents the current version of the mission need not understand. */
const PLAIN_LABELS: SequenceLabels = { state: () => NO_STATE, message: kindOf, request: kindOf, reply: kindOf }

/** Returns a round's trace. That of an earlier round does not know which messages a slow link delayed. */
function traceOf({ evaluation, mission, replayed }: DiagramRound): RoundTrace {
  if (evaluation !== null) return evaluation.trace
  const { nodes, seed, settings } = replayed.recording.header
  const world = createWorld(mission, seed, settings)
  const trace = new RoundTrace(nodes, () => world)
  for (const fact of replayed.facts) trace.onFact(fact)
  return trace
}

const union = <T>(a: readonly T[], b: readonly T[] = []): T[] => [...new Set([...a, ...b])]

const withPart = (scene: Scene, part: Part): Scene => ({
  ...scene,
  messages: union(scene.messages, part.messages).toSorted((a, b) => a.sent.n - b.sent.n),
  requests: union(scene.requests, part.requests).toSorted((a, b) => a.start.n - b.start.n),
  marks: union(scene.marks, part.marks),
})

/** Returns for how long a decision's card had been open. */
const openMsOf = ({ judged }: NodeDecision): number =>
  judged?.situation ? Math.max(0, judged.self.clockMs - judged.situation.sinceMs) : 0

/** Marks a right answer that came late at the time of the answer, because only then was it right. */
function markOf({ node, kind, atMs, answeredAtMs, mistake }: NodeDecision): LaneMark {
  const mark = { id: 'decision', node, atMs }
  if (answeredAtMs !== undefined) return { ...mark, kind: 'correct', atMs: answeredAtMs, label: texts.labels.late }
  if (mistake === null) return { ...mark, kind: 'correct', label: texts.labels.right }
  return { ...mark, kind: 'mistake', label: kind === 'late' ? texts.labels.overdue : texts.labels.mistake }
}

/** Returns the harm of an incident, with the request that went wrong. */
function harmPartOf(incident: IncidentContext, { harmed, harmedNode: node }: Evidence): Part {
  const harm = harmOf(incident)
  if (harm === null || node === null) return {}
  const label = harm.kind === 'complained' ? texts.labels.complaint : texts.labels.violation
  const atMs = Math.max(harmed?.end?.atMs ?? harm.atMs, incident.decision.atMs)
  return { requests: harmed ? [harmed] : [], marks: [{ id: 'harm', kind: 'violation', node, atMs, label }] }
}

/**
 * Splits the evidence of a decision into parts. `near` has the node's own messages: first those that it had received,
 * and then the nearest in time. `far` has the rest. The messages of one kind in one exchange stay together, so that no
 * broadcast seems to have skipped a node. So does all that belongs to a request other than the card's, which would
 * otherwise seem to have been answered on fewer messages.
 */
function splitEvidence({ messages, requests }: Involvement, own: Involvement, { node, atMs }: NodeDecision) {
  const exchanges = new Set([...own.messages.map(({ exchange }) => exchange), ...own.requests.map(requestIdOf)])
  const others = requests.filter(request => !exchanges.has(requestIdOf(request)))
  const foreign = others.map(request => ({
    requests: [request],
    messages: messages.filter(({ exchange }) => exchange === requestIdOf(request)),
  }))
  const isReceived = ({ endings }: TracedMessage): boolean => endings.some(end => end.node === node && end.atMs <= atMs)
  // A card without a request, such as the bank's in Exactly-once, can be about a message of another node's request.
  const isOwn = (message: TracedMessage): boolean => own.requests.length === 0 && isReceived(message)
  const rest = messages.filter(message => isOwn(message) || !foreign.some(part => part.messages.includes(message)))
  const distanceOf = (group: readonly TracedMessage[]): number =>
    Math.min(...group.map(({ sent }) => Math.abs(sent.atMs - atMs)))
  const groups = [...groupBy(rest, ({ exchange, sent }) => `${exchange} ${sent.body.kind}`).values()]
    .toSorted((a, b) => Number(b.some(isReceived)) - Number(a.some(isReceived)) || distanceOf(a) - distanceOf(b))
    .map(group => ({ messages: group }))
  const isOfNode = (part: Involvement['messages']): boolean =>
    part.some(({ sent, exchange }) => exchanges.has(exchange) || sent.node === node || sent.to === node)
  return {
    near: groups.filter(group => isOfNode(group.messages)),
    far: [...foreign, ...groups.filter(group => !isOfNode(group.messages))],
  }
}

/** Returns the interval in which an instant lies. `intervals` is a result of `ReplayDiagrams.divide`. */
export const intervalAt = (intervals: readonly Interval[], atMs: SimMs): Interval | undefined =>
  intervals[Math.max(0, partitionPoint(intervals, ({ fromMs }) => fromMs <= atMs) - 1)]

/** Draws the diagrams of one round. Each diagram replays the round once from the nearest checkpoint. */
export class ReplayDiagrams {
  readonly #round: DiagramRound
  readonly #trace: RoundTrace
  /** Null for an earlier round, which has no node's state. */
  readonly #seeker: ReplaySeeker | null
  /** By node and width. */
  readonly #intervals = new Map<string, Interval[]>()

  constructor(round: DiagramRound) {
    this.#round = round
    this.#trace = traceOf(round)
    this.#seeker = round.evaluation === null ? null : new ReplaySeeker(round.replayed)
  }

  get #run() {
    return { mission: this.#round.mission, recording: this.#round.replayed.recording, trace: this.#trace }
  }

  /**
   * Returns the diagram of a decision. It always has the decision's mark and the message or request on its card. As far
   * as they fit, it also has the messages that the decision sent or rested on, the harm, and the rest of the evidence.
   * `essential` are facts whose messages it must have.
   */
  drawDecision(
    { source, incident }: Pick<DecisionMoment, 'source' | 'incident'>,
    size: PaneSize,
    essential: readonly Fact[] = [],
  ): SequenceDiagram {
    const trace = this.#trace
    const context = incident === null ? this.#contextOfCard(source) : contextOf(trace.facts, incident)
    const ofIncident = incident && this.#round.evaluation?.incidents.evidenceOf(incident)
    const evidence = ofIncident?.messages.length ? ofIncident : evidenceOfCard(this.#run, context, openMsOf(source))
    const request = trace.requests.get(source.request ?? '')
    const own = itemsOf(trace, [...this.#promptOf(source), context.decision, ...(request ? [request.start] : [])])
    const { near, far } = splitEvidence(evidence, own, source)
    const scene: Scene = {
      ...own,
      labels: this.#round.mission.story.labels(context, { clocks: 'messages' }),
      marks: [markOf(source)],
      instantsMs: [source.atMs],
      fault: trace.faultBehind(incident?.fault?.start?.n) ?? null,
      harmed: ofIncident?.harmed,
    }
    const [nearest = {}, ...rest] = near
    const harm = ofIncident ? harmPartOf(context, ofIncident) : {}
    return this.#drawFitted([nearest, itemsOf(trace, essential)].reduce(withPart, scene), [...rest, harm, ...far], size)
  }

  /** Divides a node's round into intervals, whose events fit a pane. Events of one instant stay together. */
  divide(node: NodeId, size: PaneSize): Interval[] {
    const width = Math.min(size.width, COMPACT_WIDTH_MAX)
    return getOrInsert(this.#intervals, `${node} ${width}`, () => this.#divide(node, width))
  }

  #divide(node: NodeId, width: number): Interval[] {
    const { endMs } = this.#round
    let current = { node, fromMs: 0, toMs: endMs, events: [] as Fact[], earlier: [] as Fact[] }
    const intervals = [current]
    let used = EVENT_WIDTHS.margin
    const events = this.#trace.facts.filter(fact => this.#isEventOf(node, fact))
    for (const [atMs, facts] of groupBy(events, fact => fact.atMs)) {
      const { messages, requests } = itemsOf(this.#trace, facts)
      const broadcasts = new Set(messages.map(({ sent }) => `${sent.node} ${sent.body.kind}`)).size
      const forMessages =
        broadcasts * EVENT_WIDTHS.message + (messages.length - broadcasts) * EVENT_WIDTHS.furtherReceiver
      const drawn = itemsOf(this.#trace, current.events).requests
      const added = requests.filter(request => !drawn.includes(request))
      if (current.events.length > 0 && used + forMessages + added.length * EVENT_WIDTHS.request > width) {
        current.toMs = atMs
        current = { node, fromMs: atMs, toMs: endMs, events: [], earlier: current.events }
        intervals.push(current)
        used = EVENT_WIDTHS.margin + (requests.length - added.length) * EVENT_WIDTHS.request
      }
      used += forMessages + added.length * EVENT_WIDTHS.request
      current.events.push(...facts)
    }
    return intervals
  }

  /** Returns the decision on the card that a node has at `atMs`, or gets soon after its interval. A bot has none. */
  nextDecision({ node, toMs }: Interval, atMs: SimMs): NodeDecision | null {
    const decisions = this.#round.evaluation?.quality.decisions() ?? []
    const next = decisions.find(other => other.node === node && other.atMs > atMs && other.card !== null)
    return next !== undefined && next.atMs - openMsOf(next) <= toMs + NEXT_CARD_MS_MAX ? next : null
  }

  /**
   * Returns the diagram of an interval, with as much of the one before as fits. `#contextOfInterval` chooses what its
   * lanes are about.
   */
  drawInterval(interval: Interval, next: NodeDecision | null, size: PaneSize): SequenceDiagram {
    const trace = this.#trace
    const { node, fromMs, toMs, events, earlier } = interval
    const { mission, evaluation } = this.#round
    const about = evaluation && this.#contextOfInterval(interval, next)
    const scene: Scene = {
      ...itemsOf(trace, events),
      labels: about ? mission.story.labels(about, { clocks: 'lanes' }) : PLAIN_LABELS,
      marks: [],
      instantsMs: [fromMs, toMs],
      fault: null,
      hasAllFaults: true,
      harmed: undefined,
      nodes: trace.nodes.length <= STEADY_LANES_MAX ? trace.nodes : [node],
    }
    const leadIn = [...groupBy(earlier, ({ atMs }) => atMs).values()].toReversed()
    const [mark, ...marks] = this.#marksIn(interval).map(one => ({ marks: [one] }))
    // Each part includes the later ones, so that no event is skipped.
    const parts = leadIn.map((_, index) => itemsOf(trace, leadIn.slice(0, index + 1).flat()))
    const diagram = this.#drawFitted(withPart(scene, mark ?? {}), [...marks, ...parts], size)
    return { ...diagram, lanes: trace.nodes.flatMap(id => diagram.lanes.filter(lane => lane.node === id)) }
  }

  /** A message to the node counts when it arrives or is lost, because it may be under way for a long time. */
  #isEventOf(node: NodeId, fact: Fact): boolean {
    const request = this.#trace.requestOf(fact)
    if (fact.kind === 'requested' || fact === request?.end) return request?.node === node
    if (fact.kind === 'lost') return fact.to === node
    return (fact.kind === 'sent' || fact.kind === 'delivered') && fact.node === node
  }

  /** Returns the node's wrong presses in an interval, and the first violation at any node. */
  #marksIn({ node, fromMs, toMs }: Interval): LaneMark[] {
    const { evaluation, replayed } = this.#round
    const isWithin = ({ atMs }: { atMs: SimMs }): boolean => atMs >= fromMs && atMs < toMs
    const presses = evaluation?.incidents.wrongPresses().filter(press => press.node === node && isWithin(press)) ?? []
    const violations = replayed.violations.filter(isWithin).flatMap(({ atMs, because }): LaneMark[] => {
      const where = because.map(n => replayed.facts[n]?.node).findLast(other => typeof other === 'string')
      return where ? [{ id: 'harm', kind: 'violation', node: where, atMs, label: texts.labels.violation }] : []
    })
    return [...presses.map(press => ({ ...markOf(press), id: `mistake ${press.fact}` })), ...violations.slice(0, 1)]
  }

  /** Returns the arrival of the message or request on a decision's card. A timer's card has none. */
  #promptOf({ node, atMs, judged }: NodeDecision): Fact[] {
    const event = judged?.situation?.event
    const isPrompt = (fact: Fact): boolean =>
      event?.on === 'message'
        ? fact.kind === 'delivered' && fact.inboxNumber === event.message.n
        : event?.on === 'request' && fact.kind === 'requested' && fact.local === event.request.n
    const prompt = this.#trace.facts.findLast(fact => fact.node === node && fact.atMs <= atMs && isPrompt(fact))
    return prompt === undefined ? [] : [prompt]
  }

  /** Returns the context of a decision without its verdict. A Wait takes its subject from its card. */
  #contextOfCard(source: NodeDecision): IncidentContext {
    const { mission } = this.#round
    const trace = this.#trace
    const { node, request = null, judged } = source
    const decision = decisionFactOf(trace, source)
    const { n, atMs, before, because } = decision
    const offered = actionsOf(judged?.situation?.options ?? []).map((action): Fact => ({
      n,
      atMs,
      before,
      because,
      node,
      kind: 'acted',
      action,
      rule: null,
      message: null,
      request,
    }))
    const subjectsOf = (facts: readonly Fact[]): string[] => [
      ...new Set(facts.flatMap(fact => subjectOf(mission, trace, fact, null, request) ?? [])),
    ]
    const prompt = this.#promptOf(source)
    const ofOptions = subjectsOf(offered)
    const [subject = null] = [
      ...subjectsOf(source.kind === 'late' ? prompt : [decision, ...prompt]),
      ...(ofOptions.length === 1 ? ofOptions : []),
      ...subjectsOf(itemsOf(trace, prompt).messages.map(({ sent }) => sent)),
    ]
    return { ...contextAt(mission, trace, decision), node, request, subject, violation: null, witness: [] }
  }

  /**
   * Returns the context of the card of `next`, or else of the first event that has a subject. If the lanes show one key
   * of several, they must be about a request that is drawn above them, unless the card opens within the interval.
   */
  #contextOfInterval(interval: Interval, next: NodeDecision | null): IncidentContext | null {
    const { mission } = this.#round
    const context = next ? this.#contextOfCard(next) : this.#contextOfEvents(interval)
    const hasCard = next !== null && next.atMs - openMsOf(next) < interval.toMs
    if (hasCard || mission.view.badgeOfSubject === undefined) return context
    const { requests } = itemsOf(this.#trace, interval.events)
    const ofRequests = requests.map(({ start }) => contextAt(mission, this.#trace, start))
    return ofRequests.some(({ subject }) => subject === context?.subject) ? context : (ofRequests[0] ?? context)
  }

  /** Returns the context of an interval without a card. Null if nothing at all happened in the round. */
  #contextOfEvents({ node, events }: Interval): IncidentContext | null {
    const { mission } = this.#round
    const trace = this.#trace
    const contexts = events
      .filter(fact => fact.node === node)
      .map(fact => {
        const context = contextAt(mission, trace, fact)
        const sent = fact.kind === 'delivered' ? trace.messageOf(fact)?.sent : undefined
        return sent ? { ...context, subject: subjectOf(mission, trace, sent) ?? context.subject } : context
      })
    const [start] = trace.facts
    const found = contexts.find(({ subject }) => subject !== null && subject !== node) ?? contexts[0]
    return found ?? (start ? contextAt(mission, trace, start) : null)
  }

  /** Parts that do not fit even between blank lanes are dropped first, so that no states are read for their time. */
  #drawFitted(essential: Scene, parts: readonly Part[], size: PaneSize): SequenceDiagram {
    const select = (candidates: readonly Part[], draw: (scene: Scene) => SequenceDiagram) => {
      let scene = essential
      const taken = candidates.filter(part => {
        const larger = withPart(scene, part)
        const fits = fitsIn(draw(larger), size)
        if (fits) scene = larger
        return fits
      })
      return { scene, taken }
    }
    const blank = this.#trace.nodes.map(node => ({ node, role: null, states: [{ ...NO_STATE, fromMs: 0 }] }))
    const largest = select(parts, scene => this.#draw(scene, blank))
    const lanes = this.#readLanes(largest.scene) ?? blank
    return this.#draw(select(largest.taken, scene => this.#draw(scene, lanes)).scene, lanes)
  }

  /** `lanes` may cover more time than the scene. */
  #draw(scene: Scene, lanes: readonly Lane[]): SequenceDiagram {
    const { fromMs, toMs } = intervalOf(scene, this.#round.endMs)
    const clipped = lanes.map(({ states, ...lane }) => ({
      ...lane,
      states: states
        .filter((state, index) => state.fromMs <= toMs && (states[index + 1]?.fromMs ?? Infinity) > fromMs)
        .map(state => ({ ...state, fromMs: Math.max(fromMs, state.fromMs) })),
    }))
    return drawScene(this.#run, scene, clipped)
  }

  #readLanes(scene: Scene): Lane[] | null {
    const seeker = this.#seeker
    if (seeker === null) return null
    const { facts, nodes } = this.#trace
    const { fromMs, toMs } = intervalOf(scene, this.#round.endMs)
    const start = seeker.seek(fromMs)
    const lanes = nodes.map((node, seat) => ({
      node,
      role: this.#round.mission.lesson.roles?.[start.self(seat).role ?? '']?.name ?? null,
      states: [] as Lane['states'][number][],
    }))
    const timesMs = facts.slice(factIndexAt(facts, fromMs) + 1, factIndexAt(facts, toMs) + 1).map(({ atMs }) => atMs)
    for (const atMs of new Set([fromMs, ...timesMs])) {
      const sim = seeker.seek(atMs)
      for (const [seat, { states }] of lanes.entries()) {
        const state = sim.world.nodes[seat]?.isUp ? scene.labels.state(sim.self(seat)) : NO_STATE
        const last = states.at(-1)
        if (state.label !== last?.label || state.tone !== last.tone) states.push({ ...state, fromMs: atMs })
      }
    }
    return lanes
  }
}
