import type { Operation } from 'fast-json-patch'
import { keepsDown } from '../faults/effects.ts'
import { copyDisk, copyList } from '../sim/engine/disk.ts'
import type { Disk } from '../sim/engine/disk.ts'
import type { Fact } from '../sim/model/facts.ts'
import { LEAST } from '../sim/engine/dice.ts'
import { cloneJson } from '../sim/model/json.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { NodeWorld } from '../sim/model/world.ts'
import type { Letter, Self, Shape } from '../sim/model/types.ts'
import { patchBetween } from './json-patch.ts'
import { visibleTo } from './visibility.ts'
import type { Seen } from './visibility.ts'
import type { ToSeat, SelfSnapshot } from './messages.ts'
import { localise } from '../sim/node/student-action.ts'

/** What is played: by a room, or by a page on its own. */
export interface Played {
  readonly header: { readonly round: number; readonly scenario: string }
  readonly scenario: Scenario
  readonly sim: Simulation
}
/** Whoever is told. */
export interface SeatPage {
  send<K extends keyof ToSeat>(type: K, body: ToSeat[K]): void
}

/** Things that happened at a node which a page is given when it comes back. */
export const SEEN_KEPT = 60

/**
 * What the student at one seat is sent, and when: only after a step of their own node, so that silence says nothing
 * about the others. Facts pass through `visibleTo`; beside them goes the node's `self`, as a patch.
 */
export class SeatView {
  readonly #cluster: Played
  readonly #seat: number
  #seen: Seen[] = []
  #fresh: Seen[] = []
  /** The node did something that is not told yet. */
  #stepped = false
  /** What the page holds; null when it has to be told everything. */
  #told: Self | null = null
  #toldBoots = 0
  #toldFrozen = false
  #toldDown = false

  /** `seen`: what happened at the node before, where the view begins in the middle of a round. */
  constructor(cluster: Played, seat: number, seen: readonly Seen[] = []) {
    this.#cluster = cluster
    this.#seat = seat
    this.#seen = seen.slice(-SEEN_KEPT)
  }

  /** The node as the page knows it: of a crashed one, as it was before. Null while no page is there. */
  get told(): Self | null {
    return this.#told
  }

  /** Whether the node did something that `flush` has not seen yet. */
  get hasNews(): boolean {
    return this.#stepped
  }

  get #node(): NodeWorld {
    return this.#cluster.sim.world.nodes[this.#seat] as NodeWorld
  }

  /** A fact of the cluster, of whichever node. */
  take(fact: Fact): void {
    const node = this.#node
    if (fact.node !== node.self.id) return
    this.#stepped = true
    const seen = visibleTo(fact, { kind: 'student', node: node.self.id, clock: node.clock })
    if (seen === null) return
    this.#fresh.push(seen)
    this.#seen.push(seen)
    if (this.#seen.length > SEEN_KEPT * 2) this.#seen = this.#seen.slice(-SEEN_KEPT)
  }

  /** Tells the page what its node went through since the last time; nothing when that is nothing. */
  flush(page: SeatPage | null): void {
    if (!this.#stepped) return
    const seen = this.#fresh
    this.#stepped = false
    this.#fresh = []
    if (page === null || this.#told === null) {
      this.#told = null
      return
    }
    const node = this.#node
    if (!node.up) {
      // One that came up and went down again in one moment has another time to come back.
      if (!this.#toldDown || node.boots !== this.#toldBoots) page.send('crashed', { backInMs: this.#backInMs() })
      this.#toldDown = true
      this.#toldBoots = node.boots
      return
    }
    if (this.#toldDown || node.boots !== this.#toldBoots) return this.tellAll(page)
    const frozen = node.pausedAtMs !== null
    // A node that stands still has no news, and its page none either; what it did just before still goes out.
    if (!frozen || seen.length > 0) {
      this.#tellStep(page, this.#told, seen)
    }
    if (frozen !== this.#toldFrozen) page.send('frozen', { frozen })
    this.#toldFrozen = frozen
  }

  /**
   * Time leapt while the world stood still: the page's own clock, or its countdown to the restart, leaps too. A paused
   * node's clock shows what it showed, and the seconds of its pause leap.
   */
  leapt(page: SeatPage | null): void {
    const node = this.#node
    if (page === null || this.#told === null) return
    if (!node.up) return page.send('crashed', { backInMs: this.#backInMs() })
    if (node.pausedAtMs !== null) return this.tellAll(page)
    this.#tellStep(page, this.#told, [])
  }

  #tellStep(page: SeatPage, told: Self, seen: Seen[]): void {
    const { patch, self } = patchOf(told, this.#node.self, kept => this.#selfNow(kept))
    page.send('step', { patch, seen, clockMs: self.clockMs })
    this.#told = self
  }

  /**
   * Tells the page everything that its student may know: at the start of a round, after a gap, after a restart of the
   * node.
   */
  tellAll(page: SeatPage): void {
    const snapshot = this.snapshot()
    this.#told = snapshot.self
    this.#toldBoots = this.#node.boots
    this.#toldFrozen = snapshot.frozen
    this.#toldDown = snapshot.crashed !== null
    this.#stepped = false
    this.#fresh = []
    page.send('self', snapshot)
  }

  /** The page is gone: the next one is told everything. */
  forget(): void {
    this.#told = null
  }

  snapshot(): SelfSnapshot {
    const { header, sim } = this.#cluster
    const node = this.#node
    return {
      round: header.round,
      scenario: header.scenario,
      level: node.level,
      self: this.#selfNow(),
      seen: this.#seen.slice(-SEEN_KEPT),
      frozen: node.pausedAtMs !== null,
      ...(node.pausedAtMs === null
        ? {}
        : { asleep: { forMs: sim.world.nowMs - node.pausedAtMs, pressed: pressedAt(node) } }),
      crashed: node.up ? null : { backInMs: this.#backInMs() },
    }
  }

  /**
   * A copy for the page. What never changes is shared with the world: who the node is, requests, letters but for
   * whether they were answered, entries of settled lists. What is as it was in `told` is taken from there, so that what
   * is new is found at a glance, however long a book is.
   */
  #copyOf(self: Self, told: Self | null): Self {
    const letter = (one: Letter, at: number): Letter => {
      const before = told?.inbox[at]
      return before !== undefined && before.n === one.n && before.handled === one.handled ? before : { ...one }
    }
    return {
      ...self,
      disk: copyDisk(self.disk as Disk, (told?.disk ?? {}) as Disk, this.#cluster.scenario.settled),
      memory: copyDisk(self.memory as Disk, (told?.memory ?? {}) as Disk),
      inbox: copyList(self.inbox.map(letter), told?.inbox),
      requests: copyList(self.requests, told?.requests),
    }
  }

  /**
   * `self` as the node knows it now. A paused node's clock shows what it showed last; a crashed one has nothing but its
   * disk. `before`: what the page holds.
   */
  #selfNow(before: Self | null = null): Self {
    const node = this.#node
    if (node.up && node.pausedAtMs === null) return this.#copyOf(this.#cluster.sim.self(this.#seat), before)
    const self = this.#copyOf(node.self, before)
    if (node.up) return self
    // What a fresh node would draw is not for a page to know.
    const { memory } = this.#cluster.scenario.state(self.id, self.peers, self.clockMs, self.timings, true, LEAST)
    return { ...self, memory: cloneJson(memory) }
  }

  /** Until when the node stays down, if that is fixed: the last end of the faults that keep it there. */
  #backInMs(): number | null {
    const { faults: active, nowMs } = this.#cluster.sim.world
    const { ids } = this.#cluster.sim
    let backInMs = 0
    for (const fault of active) {
      if (!keepsDown(fault, this.#node.self.id, { ids, phase: fault.phase })) continue
      const { endsAtMs } = fault
      if (endsAtMs === null) return null
      backInMs = Math.max(backInMs, endsAtMs - nowMs)
    }
    return backInMs
  }
}

/** The student's clicks that wait at a node, by its own numbers. Nothing else that waits there is theirs to know. */
function pressedAt(node: NodeWorld): Shape['action'][] {
  return node.held.flatMap(held => {
    if (held.kind !== 'act') return []
    const found = localise(node, held.action)
    return found.ok ? [{ ...found.local, kind: held.action.kind }] : []
  })
}

/**
 * What turns `told` into what `copy` gives, which is asked for a copy of `now`. Letters and requests that are gone are
 * taken out first: compared by position, each of those behind them would count as changed. `copy` is told what is left,
 * and may share with it.
 */
export function patchOf(told: Self, now: Self, copy: (left: Self) => Self): { patch: Operation[]; self: Self } {
  const removed: Operation[] = []
  const left = <T extends { readonly n: number }>(name: string, before: T[], after: readonly T[]): T[] => {
    // They come in order and never come back: where the first and the last are in their places, so are all between
    // them.
    if (before.length === 0 || (before[0]?.n === after[0]?.n && before.at(-1)?.n === after[before.length - 1]?.n))
      return before
    const there = new Set(after.map(({ n }) => n))
    for (let at = before.length - 1; at >= 0; at--)
      if (!there.has((before[at] as T).n)) removed.push({ op: 'remove', path: `/${name}/${at}` })
    return before.filter(({ n }) => there.has(n))
  }
  const kept = {
    ...told,
    inbox: left('inbox', told.inbox, now.inbox),
    requests: left('requests', told.requests, now.requests),
  }
  const self = copy(kept)
  return { patch: [...removed, ...patchBetween(kept, self)], self }
}
