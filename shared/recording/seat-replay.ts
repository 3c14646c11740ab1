import { missionOf } from './replay.ts'
import type { Replayed } from './replay.ts'
import { Runner } from './seek.ts'
import { SEEN_KEPT, SeatView } from '../seat/seat-view.ts'
import type { SeatPage } from '../seat/seat-view.ts'
import { bend, clockAt, trueClock } from '../sim/engine/clock.ts'
import type { Fact } from '../sim/model/facts.ts'
import { cloneJson } from '../sim/model/json.ts'
import type { ClockMs, NodeId, Self, SimMs } from '../sim/model/types.ts'
import type { NodeWorld } from '../sim/model/world.ts'
import { visibleTo } from '../seat/visibility.ts'
import type { Seen } from '../seat/visibility.ts'
import type { SelfSnapshot } from '../seat/messages.ts'

/** A page that is told in simulated time: what follows happens at `ms`. */
export interface TimedPage extends SeatPage {
  at(ms: SimMs): void
  /** Another moment: everything anew. */
  anew(moment: Moment): void
}

/**
 * All that a student's page has to know of a moment. `selfAt`: what the node was when requests came that are still on
 * the screen, whose words depend on it. `clockLeastMs`: what its clock has shown; a page's clock waits where the node's
 * was put back.
 */
export interface Moment {
  snapshot: SelfSnapshot
  selfAt: ReadonlyMap<Seen, Self>
  clockLeastMs: ClockMs
}

/** Something that the student saw, and when it truly was. */
interface Past {
  seen: Seen
  atMs: SimMs
}

/** Told step by step from so long before a jump's end: what was in the air on the screen is in the air. */
const LEAD_MS = 3_000
/** A step forward that is longer is a jump. */
const LEAP_MS = 20_000
/** Requests that ended and are still on the screen. */
const OUTCOMES_SHOWN = 6

/**
 * The screen of a student's seat at any time of a replayed round: tells a page what the room told the student's, step
 * by step and no more, as of each moment. What the student had picked or typed is in no recording. Not for a round of
 * which only the facts were kept.
 */
export class SeatReplay {
  readonly #replayed: Replayed
  readonly #seat: number
  readonly #node: NodeId
  /** Numbers of the facts that the node lived through. */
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
   * Brings a page to a time; forward from where it is, or told everything anew a little before. Tells who plays the
   * seats then.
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

  /** When the screen of a node that stands still at a time stopped; else the time itself. */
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
    const { past, clockLeastMs } = this.#until(fromMs)
    const seen = past.map(one => one.seen)
    const view = new SeatView({ header, scenario: missionOf(header), sim }, this.#seat, seen)
    page.at(Math.max(0, fromMs))
    // Who was there all the time has seen more than who comes back is told.
    view.tellAll({
      send: (_type, body) =>
        page.anew({ snapshot: { ...(body as SelfSnapshot), seen }, selfAt: this.#selvesOf(past), clockLeastMs }),
    })
    this.#view = view
    this.#atMs = fromMs
    return view
  }

  /**
   * What the student has seen until a time: all since the node last came up, and what a page is given then. And how far
   * its clock has been.
   */
  #until(ms: SimMs): { past: Past[]; clockLeastMs: ClockMs } {
    const {
      facts,
      recording: { header },
    } = this.#replayed
    const clock = trueClock(header.settings.clockOffsetsMs[this.#seat] ?? 0)
    const past: Past[] = []
    let clockLeastMs = 0
    let stoodMs: SimMs | null = null
    for (const n of this.#own) {
      const fact = facts[n] as Fact
      if (fact.atMs > ms) break
      if (fact.kind === 'paused' || fact.kind === 'crashed') stoodMs ??= fact.atMs
      if (fact.kind === 'resumed' || fact.kind === 'restarted') stoodMs = null
      if (fact.kind === 'clock-bent') {
        clockLeastMs = Math.max(clockLeastMs, clockAt(clock, stoodMs ?? fact.atMs))
        bend(clock, fact.atMs, fact.byMs, fact.driftPpm)
      }
      const seen = visibleTo(fact, { kind: 'student', node: this.#node, clock })
      if (seen === null) continue
      past.push({ seen, atMs: fact.atMs })
      if (seen.kind !== 'restarted') continue
      past.splice(0, past.length - SEEN_KEPT)
      // The page was told anew then, and put all of it into words by what the node was then.
      for (const one of past) one.atMs = fact.atMs
    }
    return { past, clockLeastMs }
  }

  /** What the node was when the requests came that are still on the screen, or open. */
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

  /** When something happened at the node between where the page is and a time, each moment once. */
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

  /** Place in the node's facts of the first one after a time. */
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
