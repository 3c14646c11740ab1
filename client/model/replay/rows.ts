// The lists of a replay: what happened to the cluster, and what one node's student answered. Each row is a moment.

import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { incidentIdOf } from '#shared/analysis/incidents/listing.ts'
import { isHarmful } from '#shared/analysis/incidents/ranking.ts'
import { untracedIncidents } from '#shared/analysis/incidents/untraced.ts'
import type { StoredAnswer, StoredAnswers } from '#shared/analysis/stored-answers.ts'
import type { Segment } from '#shared/review/lanes.ts'
import type { Story } from '#shared/review/story/story.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { isAnsweredLate } from '#shared/sim/model/incident.ts'
import type { IncidentOutline } from '#shared/sim/model/incident.ts'
import type { StudentScore } from '#shared/sim/model/results.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import type { RecordingInfo, SeatInfo } from '#shared/wire/recording-info.ts'
import { faultId, listFaults } from '../cluster/listed-faults.ts'
import type { ListedFault } from '../cluster/listed-faults.ts'
import { factId, segmentId } from '../lanes/overview.ts'
import { bookmarksOf, recordedQuestions } from './notes.ts'
import type { RecordedQuestion } from './notes.ts'
import { playersOf } from './players.ts'
import type { Player } from './players.ts'
import { periodsOf } from './periods.ts'
import type { Period } from './periods.ts'
import type { ReplayRound } from './replay.ts'

/** A fault's effect shows best just before it ends. */
const FAULT_END_MARGIN_MS = 1_000

/** A row of a list. `id` names it in an address. */
export type Row = { id: string; atMs: SimMs } & (
  | ({ kind: 'fault'; endMs: SimMs } & ListedFault)
  /** The beginning of a segment of a node's lane. Only those that change who leads are listed. */
  | { kind: 'state'; segment: Segment; leadership: 'gained' | 'lost' | null }
  | { kind: 'period'; period: Period; endMs: SimMs }
  /** A mistake with its harm, or violations that were traced to no node. */
  | { kind: 'incident'; outline: IncidentOutline }
  /** A violation or the end of a request. Only the violation that followed a classmate's mistake is listed. */
  | { kind: 'fact'; fact: Fact }
  | { kind: 'question'; question: RecordedQuestion }
  | { kind: 'bookmark'; text: string }
  | { kind: 'answer'; decision: NodeDecision; isHarmful: boolean }
  /** An answer as it was stored. */
  | { kind: 'stored'; node: NodeId; answer: StoredAnswer }
)

/** A student's score for the whole round. `elsewhereCount` of its answers were given at other nodes. */
export interface PlayerScore {
  player: Player
  score: StudentScore
  elsewhereCount: number
  /** Set if the seat changed hands and the student is not known, so that only their answers here are counted. */
  isPartial: boolean
}

/** The answers at one node, limited to the students whose answers the reader may see. */
export interface AnswerList {
  /** The stored scores, if there are any. Only a round of this version is ever scored here. */
  scores: readonly PlayerScore[]
  /** Null if they are not known, because the mission has changed and none were stored. */
  scored: readonly Row[] | null
  /** The presses that the score does not count, and the overdue cards. */
  unscored: readonly Row[]
}

const byTime = (a: Row, b: Row): number => a.atMs - b.atMs

/** Returns the time to which choosing a row moves the cursor. */
export const cursorOf = (row: Row): SimMs =>
  'endMs' in row ? Math.max(row.atMs, row.endMs - FAULT_END_MARGIN_MS) : row.atMs

/** Returns the node that a row is about, or null if it concerns the cluster. */
export function nodeOf(row: Row): NodeId | null {
  if (row.kind === 'incident') return row.outline.node
  if (row.kind === 'stored') return row.node
  if (row.kind === 'period') return row.period.node
  if (row.kind === 'state') return row.segment.node
  return row.kind === 'answer' ? row.decision.node : null
}

/** Returns whether a row is a wrong answer or a harm. */
export function isProblem(row: Row): boolean {
  if (row.kind === 'stored') return row.answer.mistake !== undefined
  if (row.kind !== 'answer') return row.kind === 'incident'
  return row.isHarmful || (row.decision.mistake !== null && row.decision.kind !== 'late')
}

/** Returns whether a row is about a node's decision, which takes both panes to show. */
export const isDecision = (row: Row): boolean =>
  row.kind === 'answer' || row.kind === 'stored' || (row.kind === 'incident' && row.outline.node !== null)

/** Returns a row for each segment of each lane. A leader that leads on in another term gains the leadership again. */
const listStates = ({ lanes }: ReplayRound): Extract<Row, { kind: 'state' }>[] =>
  (lanes ?? []).flatMap(lane =>
    lane.map((segment, index) => {
      const { state } = segment
      const before = lane[index - 1]?.state
      const isGained = state?.isLeader === true && (before?.isLeader !== true || before.label !== state.label)
      const isLost = state?.isLeader !== true && before?.isLeader === true
      const leadership = index === 0 ? null : isGained ? 'gained' : isLost ? 'lost' : null
      return { kind: 'state', id: segmentId(segment), atMs: segment.fromMs, segment, leadership }
    }),
  )

const factRow = (fact: Fact): Row => ({ kind: 'fact', id: factId(fact), atMs: fact.atMs, fact })

/** The facts that the lanes mark. */
const MARKED_KINDS: ReadonlySet<Fact['kind']> = new Set(['violated', 'replied', 'expired', 'unreachable', 'complained'])

const incidentRow = (outline: IncidentOutline): Row => ({
  kind: 'incident',
  id: outline.id,
  atMs: outline.decision.atMs,
  outline,
})

/** Returns the incidents that the cluster's list has, and the number of the other mistakes. */
function listIncidents({ evaluation, mission, replayed }: ReplayRound) {
  if (evaluation === null) return { listed: untracedIncidents(replayed.violations), otherCount: 0 }
  const all = evaluation.incidents.outlines()
  const listed = all.filter(outline => isHarmful(mission, outline))
  const others = all.filter(outline => !isHarmful(mission, outline) && outline.isOverdue !== true)
  return { listed, otherCount: others.length }
}

/** Returns the rows of stored answers. */
export const storedRowsOf = (node: NodeId, { kinds, list }: StoredAnswers): Extract<Row, { kind: 'stored' }>[] =>
  list.flatMap(([atMs, index], n) => {
    const answer = kinds[index]
    return answer === undefined ? [] : { kind: 'stored', id: `answer-${node}-${n + 1}`, atMs, node, answer }
  })

/** The lists of one round, for one reader. */
export class ReplayLists {
  /** Faults, changes of leader, harmful mistakes, other violations, questions and bookmarks, in time order. */
  readonly cluster: readonly Row[]
  /** The number of wrong presses that the cluster's list leaves out, because no harm was traced to them. */
  readonly otherMistakeCount: number
  /** The reader's node, if they played one. Of several, it is the one at which they answered most. */
  readonly ownNode: NodeId | null

  readonly #round: ReplayRound
  readonly #info: RecordingInfo | null
  readonly #states: ReadonlyMap<string, Extract<Row, { kind: 'state' }>>
  /** The rows of all harmful mistakes, also of those that the reader's list leaves out. */
  readonly #incidents: readonly Row[]
  readonly #players = new Map<NodeId, Player[]>()
  readonly #answers = new Map<NodeId, AnswerList | null>()
  readonly #periods = new Map<NodeId, Extract<Row, { kind: 'period' }>[]>()

  /** `featured` is the story that the class discussed. Its incident is listed even if this version lacks it. */
  constructor(round: ReplayRound, info: RecordingInfo | null, featured: Story | null) {
    this.#round = round
    this.#info = info
    const own = info?.seats.filter(({ isOwn }) => isOwn).map(({ node }) => node) ?? []
    const countAnswers = (node: NodeId): number => this.#disclosedDecisionsOf(node).length
    this.ownNode = (own.length > 1 ? own.toSorted((a, b) => countAnswers(b) - countAnswers(a)) : own)[0] ?? null
    const { recording, digest } = round.replayed
    const { listed, otherCount } = listIncidents(round)
    const discussed = featured?.incident
    const isMissing = discussed && listed.every(({ id }) => id !== discussed.id)
    // Without a trace, the violation of the discussed mistake would be listed once more by itself.
    const incidents = isMissing
      ? [discussed, ...listed.filter(({ id }) => id !== String(discussed.violation?.n))]
      : listed
    this.otherMistakeCount = otherCount
    this.#incidents = incidents.map(incidentRow).toSorted((a, b) => factOf(a) - factOf(b))
    this.#states = new Map(listStates(round).map(row => [row.id, row]))
    // A student knows who played each node. Of a classmate's mistake they get only the harm, unless the class saw it.
    const forReader = (row: Row): Row | Row[] => {
      if (row.kind !== 'incident' || info?.viewer !== 'student' || row.id === discussed?.id) return row
      const { violation } = row.outline
      if (!this.#isPrivate(row.outline)) return row
      return violation === null ? [] : factRow(violation)
    }
    this.cluster = [
      ...listFaults(round.observer.faults, recording.header.nodes).map((listed): Row => {
        const { startedMs, endedMs } = listed.fault
        return { ...listed, kind: 'fault', atMs: startedMs, endMs: endedMs ?? round.endMs }
      }),
      ...this.#incidents.flatMap(forReader),
      ...[...this.#states.values()].filter(({ leadership }) => leadership !== null),
      ...recordedQuestions(recording).map((question): Row => ({
        kind: 'question',
        id: `question-${question.n}`,
        atMs: question.atMs,
        question,
      })),
      ...bookmarksOf(recording, digest).map(({ atMs, text }): Row => ({
        kind: 'bookmark',
        id: `bookmark-${atMs}`,
        atMs,
        text,
      })),
    ].toSorted(byTime)
  }

  /** Whether the round had a harmful mistake or a violation, even one that the reader's list leaves out. */
  get hasIncidents(): boolean {
    return this.#incidents.length > 0
  }

  /** If the reader is a student, the nodes that a classmate played at any time. */
  get classmateNodes(): NodeId[] {
    const nodes = this.#info?.viewer === 'student' ? this.#round.replayed.recording.header.nodes : []
    return nodes.filter(node => this.playersOf(node).some(({ isDisclosed }) => !isDisclosed))
  }

  playersOf(node: NodeId): readonly Player[] {
    return getOrInsert(this.#players, node, () => playersOf(this.#round, this.#info, node))
  }

  /** Returns the rows at which a node became the leader or stopped leading. */
  leaderChangesOf(node: NodeId): Row[] {
    return this.cluster.filter(row => row.kind === 'state' && row.segment.node === node)
  }

  /** Returns the cluster's harmful mistakes and, unless `isOnlyHarmful`, the wrong answers that the reader may see. */
  mistakes(isOnlyHarmful: boolean): Row[] {
    const harmful = this.cluster.filter(isDecision)
    if (isOnlyHarmful) return harmful
    const ids = new Set(harmful.map(({ id }) => id))
    const answers = this.#round.replayed.recording.header.nodes.flatMap(node => this.answersOf(node)?.scored ?? [])
    return [...harmful, ...answers.filter(row => isProblem(row) && !ids.has(row.id))]
  }

  /** Returns the incident that accounts for a violation, or else the violation's own row. */
  findViolation(n: FactNo): Row | undefined {
    const { evaluation, replayed } = this.#round
    const id = evaluation?.incidents.idOfViolation(n)
    if (id !== undefined) return this.cluster.find(row => row.id === id) ?? this.find(`fact-${n}`)
    const { invariant } = replayed.violations.find(violation => violation.n === n) ?? {}
    return this.cluster.find(row => row.kind === 'incident' && row.outline.violation?.invariant === invariant)
  }

  /** Returns the answers of a node, or null if it had no student whose answers the reader may see. */
  answersOf(node: NodeId): AnswerList | null {
    if (!this.#answers.has(node)) this.#answers.set(node, this.#listAnswers(node))
    return this.#answers.get(node) ?? null
  }

  /**
   * Returns a node's scored answers. With `stint`, returns only those of that stint's student, or the periods in which
   * they played if they gave none.
   */
  scoredRowsOf(node: NodeId, stint?: number): readonly Row[] | null {
    const scored = this.answersOf(node)?.scored ?? null
    const player = this.playersOf(node).find(({ stints }) => stints.some(({ handover }) => (handover ?? 0) === stint))
    if (scored === null || player === undefined) return scored
    const own = scored.filter(({ id }) => hasDecision(player, id))
    return own.length > 0 ? own : this.periodsOf(node).filter(({ period }) => period.player === player)
  }

  /** Returns the rows of the times in which a node was down or cut off, or played by somebody else. */
  periodsOf(node: NodeId): readonly Extract<Row, { kind: 'period' }>[] {
    return getOrInsert(this.#periods, node, () =>
      periodsOf(this.#round, node, this.playersOf(node)).map(period => {
        const { reason, fromMs: atMs, toMs: endMs } = period
        return { kind: 'period', id: `${reason}-${node}-${atMs}`, atMs, endMs, period }
      }),
    )
  }

  /** Returns who played a node at a time, or who made the decision of `row`. A paused node performs a press later. */
  playerAt(node: NodeId, atMs: SimMs, row: Row | null = null): Player | 'bot' | 'earlier-student' {
    const players = this.playersOf(node)
    const id = row?.kind === 'answer' || row?.kind === 'incident' ? row.id : null
    const author = id === null ? undefined : players.find(player => hasDecision(player, id))
    const lastMs = Math.min(atMs, this.#round.endMs - 1)
    const periods = this.periodsOf(node).flatMap(({ period }) =>
      period.fromMs <= lastMs && lastMs < period.toMs ? period : [],
    )
    const other = (['bot', 'earlier-student'] as const).find(reason => periods.some(one => one.reason === reason))
    return author ?? other ?? periods.find(({ player }) => player)?.player ?? players[0] ?? 'bot'
  }

  /** Returns the node that was the reader's at a time, for sentences that say "your node". */
  ownNodeAt(atMs: SimMs): NodeId | null {
    const wasOwn = ({ node, isOwn }: SeatInfo): boolean => {
      if (!isOwn || this.playersOf(node).length < 2) return isOwn
      return this.periodsOf(node).some(
        ({ period }) => period.player?.isOwn && period.fromMs <= atMs && atMs <= period.toMs,
      )
    }
    const own = this.#info?.seats.filter(wasOwn).map(({ node }) => node) ?? []
    return own.find(node => typeof this.playerAt(node, atMs) === 'object') ?? own[0] ?? null
  }

  /**
   * Returns the row with an id, also one that no list has, such as a harmless mistake of a bot. `node` says whose
   * answers to search first, because a harmful mistake is in two lists.
   */
  find(id: string, node?: NodeId): Row | undefined {
    const state = this.#states.get(id)
    if (state !== undefined) return state
    const { evaluation, replayed } = this.#round
    const fact = replayed.facts[Number(/^fact-(\d+)$/.exec(id)?.[1])]
    if (fact !== undefined && MARKED_KINDS.has(fact.kind))
      return this.cluster.find(row => row.id === id) ?? factRow(fact)
    const answersOf = (other: NodeId): Row[] => {
      const { scored, unscored = [] } = this.answersOf(other) ?? {}
      return [...(scored ?? []), ...unscored, ...(other === node ? this.periodsOf(other) : [])]
    }
    const listed = [
      ...(node === undefined ? [] : answersOf(node)),
      ...this.cluster,
      ...this.#incidents,
      ...replayed.recording.header.nodes.flatMap(answersOf),
    ].find(row => row.id === id || (row.kind === 'fault' && row.twins.some(twin => faultId(twin) === id)))
    const outline = evaluation?.incidents.outlines().find(other => other.id === id)
    if (listed !== undefined || outline === undefined) return listed
    return this.#isPrivate(outline) ? undefined : incidentRow(outline)
  }

  #isPrivate({ id, node }: IncidentOutline): boolean {
    return node !== null && this.playersOf(node).some(player => !player.isDisclosed && hasDecision(player, id))
  }

  #disclosedDecisionsOf(node: NodeId): NodeDecision[] {
    return this.playersOf(node).flatMap(({ isDisclosed, stints }) =>
      isDisclosed ? stints.flatMap(({ decisions }) => decisions) : [],
    )
  }

  #listAnswers(node: NodeId): AnswerList | null {
    const { evaluation } = this.#round
    const players = this.playersOf(node).filter(({ isDisclosed }) => isDisclosed)
    if (players.length === 0) return null
    const scores = players.flatMap(player => {
      const here = evaluation?.scoreOf(player.stints) ?? null
      const score = player.score ?? here
      const countOf = ({ moves }: StudentScore): number => moves.right + moves.wrong
      if (score === null) return []
      const isPartial = player.score === undefined && evaluation?.quality.hasChangedHands(node) === true
      return { player, score, elsewhereCount: countOf(score) - countOf(here ?? score), isPartial }
    })
    if (evaluation === null) {
      const answers = players[0]?.answers
      return { scores, scored: answers === undefined ? null : storedRowsOf(node, answers), unscored: [] }
    }
    const decisions = this.#disclosedDecisionsOf(node)
    const harmful = new Set(this.#incidents.map(({ id }) => id))
    const toRow = (decision: NodeDecision): Row => {
      const id = incidentIdOf(decision)
      return { kind: 'answer', id, atMs: decision.atMs, decision, isHarmful: harmful.has(id) }
    }
    const isWorthListing = (decision: NodeDecision): boolean =>
      !isAnsweredLate(decision) || harmful.has(incidentIdOf(decision))
    return {
      scores,
      scored: decisions.filter(({ isCounted }) => isCounted).map(toRow),
      unscored: decisions.filter(decision => !decision.isCounted && isWorthListing(decision)).map(toRow),
    }
  }
}

const hasDecision = ({ stints }: Player, id: string): boolean =>
  stints.some(({ decisions, excusedMistakes }) =>
    [...decisions, ...excusedMistakes].some(one => incidentIdOf(one) === id),
  )

const factOf = (row: Row): number => (row.kind === 'incident' ? row.outline.decision.n : 0)
