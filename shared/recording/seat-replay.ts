import type { ReplayResult } from './replay.ts'
import { ReplaySeeker } from './seek.ts'
import { addToTally, EMPTY_TALLY } from '../seat/client-tally.ts'
import type { ClientTally } from '../seat/client-tally.ts'
import { RECENT_FACTS_MAX, SeatView } from '../seat/seat-view.ts'
import type { SeatUpdateSink } from '../seat/seat-view.ts'
import { adjustClock, clockAt, createClock } from '../sim/engine/clock.ts'
import type { Fact } from '../sim/model/facts.ts'
import { cloneJson } from '../util/json.ts'
import type { ClockMs, NodeId, Self, SimMs } from '../sim/model/types.ts'
import type { NodeWorld } from '../sim/model/world.ts'
import { visibleTo } from '../seat/visibility.ts'
import type { VisibleFact } from '../seat/visibility.ts'
import type { SelfSnapshot } from '../seat/messages.ts'
import { partitionPoint } from '../util/collections.ts'

/** A student page that is driven by simulated time. `setTime` sets the time of the messages that follow. */
export interface TimedPage extends SeatUpdateSink {
  setTime(ms: SimMs): void
  /** Replaces the page's whole state after a seek. */
  reset(state: PageState): void
}

/**
 * Everything that a student page needs to display one instant. `selfAt` maps each request still on screen to the node's
 * state when it arrived, because the request's text depends on that state. `clockMinMs` is a lower bound for the
 * displayed clock: after the node's clock jumps back, the display stands still until the clock catches up.
 */
export interface PageState {
  snapshot: SelfSnapshot
  selfAt: ReadonlyMap<VisibleFact, Self>
  clockMinMs: ClockMs
}

/** A fact that the student saw, with its true simulated time. */
interface TimedFact {
  fact: VisibleFact
  atMs: SimMs
}

/** A seek replays this much time before its target, so that messages in flight appear on screen. */
const LEAD_MS = 3_000
/** A forward move longer than this is treated as a seek. */
const SEEK_THRESHOLD_MS = 20_000
/** Number of finished requests that remain on screen. */
const VISIBLE_OUTCOMES = 6

/**
 * Reproduces a student's screen at any time of a replayed round, by sending a page exactly the messages that the server
 * sent to the student. Selections and typed text are not recorded and so do not appear. Does not work for a replay
 * built from cached facts.
 */
export class SeatReplay {
  readonly #replayed: ReplayResult
  readonly #seat: number
  readonly #node: NodeId
  /** Numbers of this node's facts, in ascending order. */
  readonly #ownFacts: readonly number[]
  readonly #seeker: ReplaySeeker
  #view: SeatView | null = null
  #atMs = 0

  constructor(replayed: ReplayResult, seat: number) {
    const node = replayed.recording.header.nodes[seat]
    if (node === undefined) throw new RangeError(`there is no seat ${seat}`)
    this.#replayed = replayed
    this.#seat = seat
    this.#node = node
    this.#ownFacts = replayed.facts.flatMap(fact => (fact.node === node ? [fact.n] : []))
    this.#seeker = new ReplaySeeker(replayed, fact => this.#view?.observe(fact))
  }

  /**
   * Moves `page` to time `ms`, either forward from its position or from a snapshot taken shortly before `ms`. Returns
   * whether a student or a bot plays each seat at that time.
   */
  seek(ms: SimMs, page: TimedPage): readonly NodeWorld['playedBy'][] {
    const atMs = Math.round(Math.max(0, Math.min(ms, this.#replayed.endMs)))
    const view =
      this.#view === null || atMs < this.#atMs || atMs - this.#atMs > SEEK_THRESHOLD_MS
        ? this.#reset(this.#snapshotTimeBefore(this.#pausedSince(atMs) - LEAD_MS), page)
        : this.#view
    for (const stepMs of this.#stepsUntil(atMs)) {
      page.setTime(stepMs)
      this.#seeker.advanceTo(stepMs)
      view.flush(page)
    }
    page.setTime(atMs)
    const { world } = this.#seeker.advanceTo(atMs)
    this.#atMs = atMs
    return world.nodes.map(({ playedBy }) => playedBy)
  }

  /** Returns the time of the node's last step up to `ms`. A page extrapolates a drifting clock from there. */
  #lastStepMs(ms: SimMs): SimMs {
    return this.#replayed.facts[this.#ownFacts[this.#firstAfter(ms) - 1] ?? -1]?.atMs ?? ms
  }

  /**
   * Returns a time just before one of the node's steps up to `ms`. It avoids a step that changes the clock, because a
   * snapshot has the true reading, and the display would stop at that one instead of the extrapolated one.
   */
  #snapshotTimeBefore(ms: SimMs): SimMs {
    const changesClock = (stepMs: SimMs): boolean =>
      this.#ownFacts
        .slice(this.#firstAfter(stepMs - 1), this.#firstAfter(stepMs))
        .some(n => this.#replayed.facts[n]?.kind === 'clock-changed')
    let stepMs = this.#lastStepMs(ms)
    while (changesClock(stepMs)) stepMs = this.#lastStepMs(stepMs - 1)
    return stepMs - 1
  }

  /** Returns the start of the pause if the node is paused at `ms`, otherwise `ms`. */
  #pausedSince(ms: SimMs): SimMs {
    for (let index = this.#firstAfter(ms) - 1; index >= 0; index--) {
      const fact = this.#replayed.facts[this.#ownFacts[index] as number] as Fact
      if (fact.kind === 'paused') return fact.atMs
      if (fact.kind === 'resumed' || fact.kind === 'crashed' || fact.kind === 'restarted') return ms
    }
    return ms
  }

  #reset(fromMs: SimMs, page: TimedPage): SeatView {
    const { header } = this.#replayed.recording
    const sim = fromMs < 0 ? this.#seeker.rewind() : this.#seeker.seek(fromMs)
    const { past, clockMinMs, tally } = this.#historyUntil(fromMs)
    const visible = past.map(entry => entry.fact)
    const view = new SeatView({ header, mission: this.#replayed.mission, sim }, this.#seat, visible, tally)
    page.setTime(Math.max(0, fromMs))
    // A snapshot has only the latest facts. Substitute all that a continuously connected student would have seen.
    view.sendSnapshot({
      send: (_type, body) =>
        page.reset({
          snapshot: { ...(body as SelfSnapshot), visibleFacts: visible },
          selfAt: this.#statesAtArrival(past),
          clockMinMs,
        }),
    })
    this.#view = view
    this.#atMs = fromMs
    return view
  }

  /**
   * Returns the facts that the student's page held at `ms`: those since the node's last restart, and those in the
   * snapshot sent at that restart. Also returns the tally, and the highest value that the clock showed before any jump.
   */
  #historyUntil(ms: SimMs): { past: TimedFact[]; clockMinMs: ClockMs; tally: ClientTally } {
    const { facts, recording } = this.#replayed
    const clock = createClock(recording.header.settings.clockOffsetsMs[this.#seat] ?? 0)
    const past: TimedFact[] = []
    let clockMinMs = 0
    let tally = EMPTY_TALLY
    let stoppedAtMs: SimMs | null = null
    let restartedAtMs: SimMs | null = null
    for (const n of this.#ownFacts) {
      const fact = facts[n] as Fact
      if (fact.atMs > ms) break
      if (fact.kind === 'paused' || fact.kind === 'crashed') stoppedAtMs ??= fact.atMs
      if (fact.kind === 'resumed' || fact.kind === 'restarted') stoppedAtMs = null
      if (fact.kind === 'clock-changed') {
        // A running page extrapolates the clock from its last step, without the drift.
        const lastStepMs = this.#lastStepMs(fact.atMs - 1)
        const displayedMs =
          stoppedAtMs === null ? clockAt(clock, lastStepMs) + fact.atMs - lastStepMs : clockAt(clock, stoppedAtMs)
        clockMinMs = Math.max(clockMinMs, displayedMs)
        adjustClock(clock, fact.atMs, fact.byMs, fact.driftPpm)
      }
      const { hiddenFields } = this.#replayed.mission.protocol
      const visible = visibleTo(fact, { node: this.#node, clock, hiddenFields })
      if (visible === null) continue
      tally = addToTally(this.#replayed.mission, tally, visible)
      past.push({ fact: visible, atMs: fact.atMs })
      if (visible.kind === 'restarted') restartedAtMs = fact.atMs
      // The snapshot also includes what the node did at the moment of its restart.
      if (fact.atMs !== restartedAtMs) continue
      past.splice(0, past.length - RECENT_FACTS_MAX)
      // The restart sent a new snapshot, so the page rendered all these facts with the node's state at that time.
      for (const entry of past) entry.atMs = fact.atMs
    }
    return { past, clockMinMs, tally }
  }

  /** Returns the node's state at the arrival of each request that is open, or finished and still on screen. */
  #statesAtArrival(past: readonly TimedFact[]): Map<VisibleFact, Self> {
    const open = new Map<number, TimedFact>()
    const ended: TimedFact[] = []
    const selves = new Map<VisibleFact, Self>()
    const seeker = new ReplaySeeker(this.#replayed)
    for (const entry of past) {
      if (entry.fact.kind === 'requested') open.set(entry.fact.request, entry)
      if (entry.fact.kind !== 'replied' && entry.fact.kind !== 'redirected' && entry.fact.kind !== 'expired') continue
      const request = open.get(entry.fact.request)
      if (request !== undefined) ended.push(request)
      open.delete(entry.fact.request)
    }
    const onScreen = [...ended.slice(-VISIBLE_OUTCOMES), ...open.values()].toSorted((a, b) => a.atMs - b.atMs)
    for (const { fact, atMs } of onScreen) selves.set(fact, cloneJson(seeker.seek(atMs).self(this.#seat)))
    return selves
  }

  /** Returns the distinct times of this node's facts after the page's position, up to and including `ms`. */
  #stepsUntil(ms: SimMs): SimMs[] {
    const due = this.#ownFacts.slice(this.#firstAfter(this.#atMs), this.#firstAfter(ms))
    return [...new Set(due.map(n => (this.#replayed.facts[n] as Fact).atMs))]
  }

  /** Returns the index in `#ownFacts` of the first fact after `ms`. */
  #firstAfter(ms: SimMs): number {
    return partitionPoint(this.#ownFacts, n => (this.#replayed.facts[n] as Fact).atMs <= ms)
  }
}
