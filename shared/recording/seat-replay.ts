import { missionOf } from './replay.ts'
import type { Replayed } from './replay.ts'
import { Runner } from './seek.ts'
import { RECENT_FACTS_MAX, SeatView } from '../seat/seat-view.ts'
import type { SeatPage } from '../seat/seat-view.ts'
import { adjustClock, clockAt, createClock } from '../sim/engine/clock.ts'
import type { Fact } from '../sim/model/facts.ts'
import { cloneJson } from '../sim/model/json.ts'
import type { ClockMs, NodeId, Self, SimMs } from '../sim/model/types.ts'
import type { NodeWorld } from '../sim/model/world.ts'
import { visibleTo } from '../seat/visibility.ts'
import type { Seen } from '../seat/visibility.ts'
import type { SelfSnapshot } from '../seat/messages.ts'

/** A student page that is driven by simulated time. `setTime` sets the time of the messages that follow. */
export interface TimedPage extends SeatPage {
  at(ms: SimMs): void
  /** Replaces the page's whole state after a seek. */
  anew(moment: Moment): void
}

/**
 * Everything that a student page needs to display one instant. `selfAt` maps each request still on screen to the node's
 * state when it arrived, because the request's text depends on that state. `clockMinMs` is a lower bound for the
 * displayed clock, which holds its value after the node's clock jumps back.
 */
export interface Moment {
  snapshot: SelfSnapshot
  selfAt: ReadonlyMap<Seen, Self>
  clockMinMs: ClockMs
}

/** A fact that the student saw, with its true simulated time. */
interface Past {
  seen: Seen
  atMs: SimMs
}

/** A seek replays this much time before its target, so that messages in flight appear on screen. */
const LEAD_MS = 3_000
/** A forward move longer than this is treated as a seek. */
const LEAP_MS = 20_000
/** Number of finished requests that remain on screen. */
const OUTCOMES_SHOWN = 6

/**
 * Reproduces a student's screen at any time of a replayed round, by sending a page exactly the messages that the server
 * sent to the student. Selections and typed text are not recorded and so do not appear. Does not work for a replay
 * built from cached facts.
 */
export class SeatReplay {
  readonly #replayed: Replayed
  readonly #seat: number
  readonly #node: NodeId
  /** Numbers of this node's facts, in ascending order. */
  readonly #own: readonly number[]
  readonly #runner: Runner
  #view: SeatView | null = null
  #atMs = 0

  constructor(replayed: Replayed, seat: number) {
    const node = replayed.recording.header.nodes[seat]
    if (node === undefined) throw new RangeError(`there is no seat ${seat}`)
    this.#replayed = replayed
    this.#seat = seat
    this.#node = node
    this.#own = replayed.facts.flatMap(fact => (fact.node === node ? [fact.n] : []))
    this.#runner = new Runner(replayed, fact => this.#view?.take(fact))
  }

  /**
   * Moves `page` to time `ms`, either forward from its position or from a snapshot taken shortly before `ms`. Returns
   * whether a student or a bot plays each seat at that time.
   */
  to(ms: SimMs, page: TimedPage): readonly NodeWorld['playedBy'][] {
    const atMs = Math.round(Math.max(0, Math.min(ms, this.#replayed.endMs)))
    const view =
      this.#view === null || atMs < this.#atMs || atMs - this.#atMs > LEAP_MS
        ? this.#anew(this.#stoodSince(atMs) - LEAD_MS, page)
        : this.#view
    for (const stepMs of this.#stepsUntil(atMs)) {
      page.at(stepMs)
      this.#runner.through(stepMs)
      view.flush(page)
    }
    page.at(atMs)
    const { world } = this.#runner.through(atMs)
    this.#atMs = atMs
    return world.nodes.map(({ playedBy }) => playedBy)
  }

  /** Returns the start of the pause if the node is paused at `ms`, otherwise `ms`. */
  #stoodSince(ms: SimMs): SimMs {
    for (let at = this.#firstAfter(ms) - 1; at >= 0; at--) {
      const fact = this.#replayed.facts[this.#own[at] as number] as Fact
      if (fact.kind === 'paused') return fact.atMs
      if (fact.kind === 'resumed' || fact.kind === 'crashed' || fact.kind === 'restarted') return ms
    }
    return ms
  }

  #anew(fromMs: SimMs, page: TimedPage): SeatView {
    const { header } = this.#replayed.recording
    const sim = fromMs < 0 ? this.#runner.rewind() : this.#runner.to(fromMs)
    const { past, clockMinMs } = this.#until(fromMs)
    const seen = past.map(one => one.seen)
    const view = new SeatView({ header, mission: missionOf(header), sim }, this.#seat, seen)
    page.at(Math.max(0, fromMs))
    // A snapshot has only the latest facts. Substitute all that a continuously connected student would have seen.
    view.sendSnapshot({
      send: (_type, body) =>
        page.anew({ snapshot: { ...(body as SelfSnapshot), seen }, selfAt: this.#selvesOf(past), clockMinMs }),
    })
    this.#view = view
    this.#atMs = fromMs
    return view
  }

  /**
   * Returns the facts that the student's page held at `ms`: those since the node's last restart, and those in the
   * snapshot sent at that restart. Also returns the highest value that the clock showed before any jump.
   */
  #until(ms: SimMs): { past: Past[]; clockMinMs: ClockMs } {
    const {
      facts,
      recording: { header },
    } = this.#replayed
    const clock = createClock(header.settings.clockOffsetsMs[this.#seat] ?? 0)
    const past: Past[] = []
    let clockMinMs = 0
    let stoodMs: SimMs | null = null
    for (const n of this.#own) {
      const fact = facts[n] as Fact
      if (fact.atMs > ms) break
      if (fact.kind === 'paused' || fact.kind === 'crashed') stoodMs ??= fact.atMs
      if (fact.kind === 'resumed' || fact.kind === 'restarted') stoodMs = null
      if (fact.kind === 'clock-bent') {
        clockMinMs = Math.max(clockMinMs, clockAt(clock, stoodMs ?? fact.atMs))
        adjustClock(clock, fact.atMs, fact.byMs, fact.driftPpm)
      }
      const seen = visibleTo(fact, { kind: 'student', node: this.#node, clock })
      if (seen === null) continue
      past.push({ seen, atMs: fact.atMs })
      if (seen.kind !== 'restarted') continue
      past.splice(0, past.length - RECENT_FACTS_MAX)
      // The restart sent a new snapshot, so the page rendered all these facts with the node's state at that time.
      for (const one of past) one.atMs = fact.atMs
    }
    return { past, clockMinMs }
  }

  /** Returns the node's state at the arrival of each request that is open, or finished and still on screen. */
  #selvesOf(past: readonly Past[]): Map<Seen, Self> {
    const open = new Map<number, Past>()
    const ended: Past[] = []
    const selves = new Map<Seen, Self>()
    const runner = new Runner(this.#replayed)
    for (const one of past) {
      if (one.seen.kind === 'requested') open.set(one.seen.request, one)
      if (one.seen.kind !== 'replied' && one.seen.kind !== 'redirected' && one.seen.kind !== 'expired') continue
      const request = open.get(one.seen.request)
      if (request !== undefined) ended.push(request)
      open.delete(one.seen.request)
    }
    const shown = [...ended.slice(-OUTCOMES_SHOWN), ...open.values()].toSorted((a, b) => a.atMs - b.atMs)
    for (const { seen, atMs } of shown) selves.set(seen, cloneJson(runner.to(atMs).self(this.#seat)))
    return selves
  }

  /** Returns the distinct times of this node's facts after the page's position, up to and including `ms`. */
  #stepsUntil(ms: SimMs): SimMs[] {
    const { facts } = this.#replayed
    const times: SimMs[] = []
    for (let at = this.#firstAfter(this.#atMs); at < this.#own.length; at++) {
      const { atMs } = facts[this.#own[at] as number] as Fact
      if (atMs > ms) break
      if (times.at(-1) !== atMs) times.push(atMs)
    }
    return times
  }

  /** Returns the index in `#ownFacts` of the first fact after `ms`. */
  #firstAfter(ms: SimMs): number {
    let low = 0
    let high = this.#own.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.#replayed.facts[this.#own[middle] as number] as Fact).atMs <= ms) low = middle + 1
      else high = middle
    }
    return low
  }
}
