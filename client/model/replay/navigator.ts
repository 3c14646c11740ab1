// Where a reader is in a replay, and every way to move. The replay page and the projector view each have a navigator,
// and the page passes its address on to the other.

import { batch, signal } from '@preact/signals'
import type { Story } from '#shared/review/story/story.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { clamp } from '#shared/util/arithmetic.ts'
import { replayFragment } from './address.ts'
import type { ParsedAddress, ReplayAddress } from './address.ts'
import { createPlaybackClock } from './playback-clock.ts'
import type { PlaybackClock } from './playback-clock.ts'
import type { ReplayRound } from './replay.ts'
import { cursorOf, isDecision, isProblem, nodeOf } from './rows.ts'
import type { ReplayLists, Row } from './rows.ts'

/** A replay that opens on the overview plays a round of five minutes in little more than one. */
const OVERVIEW_SPEED = 4

/** What a replay shows. */
export interface Position {
  atMs: SimMs
  /** Whether the overview is shown, or else the two panes of one node. With the overview, the list is the cluster's. */
  showsCluster: boolean
  /** The node whose screen is shown. In the overview it is the last one that a row was about. */
  node: NodeId
  /** Whether the list is the cluster's, or else that node's. */
  listsCluster: boolean
  /** The chosen row. Null while playing, and after a seek. */
  row: Row | null
  /** The index of the story's step, or null while the story is closed. */
  step: number | null
  showsDiagram: boolean
  /** Whether a projector may show the answer to the chosen mistake. */
  isRevealed: boolean
}

/** Moves through a replayed round. Times on the wall clock come from `now`, in ms. */
export class ReplayNavigator {
  readonly round: ReplayRound
  readonly lists: ReplayLists
  /** The story that the class discussed, as it was stored. */
  readonly featured: Story | null
  readonly clock: PlaybackClock
  /** Whether the link named a moment that the round does not have, until the reader moves. */
  readonly isLinkUnknown = signal(false)
  /** Whether a node's list also has what its score does not count. */
  readonly listsUnscored = signal(false)

  readonly #position
  readonly #now: () => number
  /** Set while the playback runs that a link has started. */
  #stopsAtMistake = false

  constructor(
    round: ReplayRound,
    lists: ReplayLists,
    featured: Story | null,
    address: ParsedAddress,
    now: () => number,
  ) {
    this.round = round
    this.lists = lists
    this.featured = featured
    this.#now = now
    this.clock = createPlaybackClock(round.endMs)
    this.#position = signal(this.#resolve(address))
    this.open(address)
    if (this.position.showsCluster && address.isPlaying !== true) this.clock.setSpeed(OVERVIEW_SPEED, now())
  }

  get position(): Position {
    return this.#position.value
  }

  /** The address of the current position. */
  get address(): ReplayAddress {
    const { row, step, isRevealed: _isRevealed, ...shared } = this.position
    return { ...shared, decision: row?.id, step: step === null ? undefined : step + 1 }
  }

  /** The fragment of the current moment, without the step of its story. */
  get momentFragment(): string {
    return replayFragment({ ...this.address, step: undefined })
  }

  /** The rows of the current list. A harmful mistake is listed even if the score does not count it. */
  get rows(): readonly Row[] {
    const { node, listsCluster, row } = this.position
    const answers = listsCluster ? null : this.lists.answersOf(node)
    if (answers?.scored === undefined || answers.scored === null) return this.lists.cluster
    const isListed = (other: Row): boolean =>
      this.listsUnscored.value || other === row || (other.kind === 'answer' && other.isHarmful)
    const context = [...this.lists.periodsOf(node), ...this.lists.leaderChangesOf(node)]
    return [...context, ...answers.scored, ...answers.unscored.filter(isListed)].toSorted(
      (a, b) => a.atMs - b.atMs || (a.kind === 'answer' && b.kind === 'answer' ? a.decision.fact - b.decision.fact : 0),
    )
  }

  /** Goes to an address. Without a moment, that is a node's best incident, or else the overview at 0:00. */
  open(address: ParsedAddress): void {
    const position = this.#resolve(address)
    const isNamed = address.decision !== undefined || address.violation !== undefined
    this.#moveTo(position)
    if (address.isPlaying === true) this.togglePlayback()
    this.#stopsAtMistake = address.isPlaying === true
    this.isLinkUnknown.value = isNamed && this.#findNamed(address) === undefined
  }

  /** Goes to a row, and to its node if it has one. A fault leads to a node that it affects. */
  choose(row: Row, showsCluster = this.position.listsCluster && !isDecision(row)): void {
    const { node } = this.position
    const affected = row.kind === 'fault' ? [...row.fault.nodes, ...row.fault.links.map(([, to]) => to)] : []
    const target = nodeOf(row) ?? (affected.includes(node) ? node : (affected[0] ?? node))
    this.#moveTo({ atMs: cursorOf(row), node: target, row, showsCluster, step: null, isRevealed: false })
  }

  /** Goes to what has an id in the lanes. A decision opens both panes, and anything else leaves the view as it is. */
  chooseInLanes(id: string): void {
    const { node, listsCluster, showsCluster } = this.position
    const row = this.lists.find(id, listsCluster ? undefined : node)
    if (row === undefined) return
    const isOfOtherNode = row.kind === 'incident' && row.outline.node !== node
    batch(() => {
      this.#update({ listsCluster: isOfOtherNode || (listsCluster && row.kind !== 'answer') })
      this.choose(row, showsCluster && !isDecision(row))
    })
  }

  /** Returns the incident of the chosen violation, or else the best of the cluster's list, if it has any. */
  incidentToTell(): Row | undefined {
    const chosen = this.position.row
    const isViolation = chosen?.kind === 'fact' && chosen.fact.kind === 'violated'
    const row = isViolation ? this.lists.findViolation(chosen.fact.n) : this.#findBest(undefined, undefined)
    return row?.kind === 'incident' ? row : undefined
  }

  /** Shows a node's screen at the same time, and its answers. Null shows the overview instead. */
  chooseNode(node: NodeId | null): void {
    const { row } = this.position
    if (node === null) {
      const sameRow = (row && this.lists.find(row.id)) ?? null
      // The overview has no place for an answer that did no harm.
      const isShown = sameRow?.kind !== 'answer' && sameRow?.kind !== 'stored'
      return this.#update({ listsCluster: true, showsCluster: true, row: isShown ? sameRow : null, step: null })
    }
    const owner = row && nodeOf(row)
    const isSameMoment = row !== null && (owner === null || owner === node)
    const sameRow = isSameMoment ? (this.lists.find(row.id, node) ?? row) : null
    this.#update({ node, listsCluster: false, showsCluster: false, row: sameRow, step: null })
  }

  /** Returns the row after or before the position, if any. */
  adjacentRow(direction: 1 | -1): Row | undefined {
    const { rows } = this
    const { row, atMs } = this.position
    const index = rows.findIndex(({ id }) => id === row?.id)
    if (index >= 0) return rows[index + direction]
    return direction === 1 ? rows.find(other => other.atMs >= atMs) : rows.findLast(other => other.atMs <= atMs)
  }

  /** Goes to the row after or before the position, if there is one. */
  chooseAdjacent(direction: 1 | -1): void {
    const row = this.adjacentRow(direction)
    if (row !== undefined) this.choose(row)
  }

  /** Pauses in the second that begins at `atMs`: at a press of the list's node or at an incident, if it has one. */
  goToSecond(atMs: SimMs): void {
    const { node, listsCluster } = this.position
    const unscored = listsCluster ? [] : (this.lists.answersOf(node)?.unscored ?? [])
    const within = [...this.rows, ...unscored].filter(
      row => !('endMs' in row) && row.atMs >= atMs && row.atMs < atMs + 1_000,
    )
    const row = within.find(isProblem) ?? within[0]
    if (row === undefined) this.#moveTo({ atMs: Math.min(atMs, this.round.endMs), row: null, step: null })
    else this.choose(row)
  }

  /** Moves the cursor. Playback goes on from there. */
  seek(atMs: SimMs): void {
    batch(() => {
      this.clock.seek(atMs, this.#now())
      this.#update({ atMs: this.#clockMs(), row: null, step: null })
    })
  }

  /** Plays from the cursor, or pauses. */
  togglePlayback(): void {
    this.#stopsAtMistake = false
    batch(() => {
      if (this.clock.playing.value) this.clock.pause(this.#now())
      else this.clock.play(this.#now())
      this.#update({ atMs: this.#clockMs(), row: null, step: null })
    })
  }

  /** Follows the clock while it plays, and stops at the end. */
  tick(): void {
    if (!this.clock.playing.value) return
    const [fromMs, atMs] = [this.position.atMs, this.#clockMs()]
    const isReached = (row: Row): boolean => isProblem(row) && row.atMs > fromMs && row.atMs <= atMs
    const reached = this.#stopsAtMistake ? this.rows.find(isReached) : undefined
    if (reached !== undefined) this.choose(reached)
    else if (atMs >= this.round.endMs) this.#moveTo({ atMs })
    else this.#update({ atMs })
  }

  /** Opens the story at a step, or closes it with null. The moment stays the same. */
  showStep(step: number | null): void {
    this.#moveTo({ step, isRevealed: true })
  }

  showDiagram(showsDiagram: boolean): void {
    this.#update({ showsDiagram })
  }

  /** Uncovers the answer on the projector, or covers it again. */
  reveal(isRevealed: boolean): void {
    this.#update({ isRevealed })
  }

  #clockMs(): SimMs {
    return Math.round(this.clock.at(this.#now()))
  }

  #update(change: Partial<Position>): void {
    batch(() => {
      this.isLinkUnknown.value = false
      this.#position.value = { ...this.position, ...change }
    })
  }

  /** Pauses at a position. */
  #moveTo(change: Partial<Position>): void {
    batch(() => {
      this.#update(change)
      this.clock.pause(this.#now())
      this.clock.seek(this.position.atMs, this.#now())
    })
  }

  #ownerOf({ node, isOwnNode }: ParsedAddress): NodeId | undefined {
    const named = isOwnNode === true ? this.lists.ownNode : node
    return this.round.replayed.recording.header.nodes.find(id => id === named)
  }

  /** Returns the row that an address names. */
  #findNamed(address: ParsedAddress): Row | undefined {
    const { decision, violation, listsCluster } = address
    if (violation !== undefined) return this.lists.findViolation(violation)
    const isCluster = listsCluster === true || address.showsCluster === true
    return decision === undefined
      ? undefined
      : this.lists.find(decision, isCluster ? undefined : this.#ownerOf(address))
  }

  /** Returns the best incident of a node or of the cluster. Failing that, it is the list's first problem or row. */
  #findBest(node: NodeId | undefined, stint: number | undefined): Row | undefined {
    const { cluster } = this.lists
    const scored = node === undefined ? null : this.lists.scoredRowsOf(node, stint)
    const rows = scored ?? cluster.filter(row => node === undefined || (nodeOf(row) ?? node) === node)
    const ids = new Set(rows.filter(isProblem).map(({ id }) => id))
    const discussed = this.featured?.incident?.id
    const bestId =
      discussed !== undefined && ids.has(discussed)
        ? discussed
        : this.round.evaluation?.incidents.best(({ id }) => ids.has(id))?.id
    return rows.find(({ id }) => id === bestId) ?? rows.find(isProblem) ?? rows[0]
  }

  #resolve(address: ParsedAddress): Position {
    const { nodes, settings } = this.round.replayed.recording.header
    const owner = this.#ownerOf(address)
    const named = this.#findNamed(address)
    const isOpenEnded = address.atMs === undefined && address.decision === undefined && address.violation === undefined
    const listed = owner ?? (isOpenEnded ? (this.lists.ownNode ?? undefined) : undefined)
    // A story and a question to the room need an incident.
    const needsRow =
      listed !== undefined || !isOpenEnded || address.step !== undefined || address.projector !== undefined
    const isBest = address.atMs === undefined && needsRow
    const row = named ?? (isBest ? this.#findBest(listed, address.stint) : undefined) ?? null
    const showsCluster = address.showsCluster === true || (listed === undefined && !(row !== null && isDecision(row)))
    const firstStudent = nodes.find((_, seat) => settings.playedBy[seat] === 'student')
    const isAnswer = row?.kind === 'answer' || row?.kind === 'stored'
    return {
      atMs: row === null ? clamp(address.atMs ?? 0, 0, this.round.endMs) : cursorOf(row),
      node: (row && nodeOf(row)) ?? listed ?? this.lists.ownNode ?? firstStudent ?? nodes[0] ?? '',
      showsCluster,
      listsCluster: showsCluster || address.listsCluster === true || (listed === undefined && !isAnswer),
      row,
      step: address.step === undefined ? null : Math.max(0, address.step - 1),
      showsDiagram: address.showsDiagram === true,
      isRevealed: address.projector === 'answer',
    }
  }
}
