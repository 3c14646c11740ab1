import { FactPacker } from '#shared/recording/compact-facts.ts'
import type { PackedFact } from '#shared/recording/compact-facts.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Badge } from '#shared/sim/model/shown/screen.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { visibleTo } from '#shared/seat/visibility.ts'
import type { CockpitCluster, PlanBegun, ToClient } from '#shared/wire/messages.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { Page } from './page.ts'

/**
 * Facts in one message: a cockpit that opens in the middle of a round is told the past in pieces, and nobody's delivery
 * waits for it.
 */
const FACTS_PER_MESSAGE = 400
/**
 * A page asks for everything again when it has missed something. That is a lot in a large class: the next time it waits
 * so long, in ms.
 */
const SHOW_EVERY_MS = 5_000

/** Which round it is: its number, mission and level. */
type Named = Omit<ToClient['cockpit'], 'clusters'>

/** One page of an instructor, and how far it was told. */
interface Told {
  readonly page: Page
  readonly shownAtMs: number
  again: NodeJS.Timeout | null
  readonly packers: readonly FactPacker[]
  next: number[]
  plans: (readonly PlanBegun[])[]
  marks: (readonly SimMs[])[]
}
const packed = (facts: readonly Fact[], packer: FactPacker): PackedFact[] =>
  facts.map(fact => packer.pack(visibleTo(fact, { kind: 'all' })))

/**
 * What the instructors' pages are sent: every fact of every cluster, in order, from wherever each page is, which plans
 * run, and which moments were marked.
 */
export class CockpitView {
  readonly #clusters: readonly Cluster[]
  readonly #round: Named
  readonly #told = new Map<Page, Told>()
  readonly #due = new Set<Cluster>()

  constructor(clusters: readonly Cluster[], round: Named) {
    this.#clusters = clusters
    this.#round = round
  }

  /** A page opens, or asks for everything again. */
  show(page: Page, wallMs: number): void {
    const before = this.#told.get(page)
    const restMs = before === undefined ? 0 : before.shownAtMs + SHOW_EVERY_MS - wallMs
    if (before !== undefined && restMs > 0) {
      before.again ??= setTimeout(() => {
        if (this.#told.get(page) === before) this.show(page, wallMs + restMs)
      }, restMs).unref()
      return
    }
    const packers = this.#clusters.map(() => new FactPacker())
    const told: Told = {
      page,
      shownAtMs: wallMs,
      again: null,
      packers,
      next: this.#clusters.map(cluster => Math.min(cluster.facts.length, FACTS_PER_MESSAGE)),
      plans: this.#clusters.map(({ plans }) => plans),
      marks: this.#clusters.map(({ marks }) => marks),
    }
    this.#told.set(page, told)
    page.send('cockpit', {
      ...this.#round,
      clusters: this.#clusters.map((cluster, index) =>
        this.#cluster(cluster, packed(cluster.facts.slice(0, told.next[index]), packers[index] as FactPacker), wallMs),
      ),
    })
    for (const cluster of this.#clusters) this.#flush(cluster, told)
  }

  /** A page is gone. */
  forget(page: Page): void {
    this.#told.delete(page)
  }

  #cluster(cluster: Cluster, facts: PackedFact[], wallMs: number): CockpitCluster {
    return {
      cluster: cluster.index,
      name: cluster.header.cluster,
      nodes: [...cluster.header.nodes],
      seed: cluster.header.seed,
      clockOffsetsMs: [...cluster.header.settings.clockOffsetsMs],
      chosen: cluster.header.settings.chosen ?? {},
      nowMs: cluster.shownMs(wallMs),
      facts,
      badges: cluster.header.nodes.map((_, seat) => badgeOf(cluster, seat)),
      plans: cluster.plans,
      marks: cluster.marks,
    }
  }

  /**
   * Tells what is new of a cluster once the students were told of theirs, whose clusters may be due in this very
   * moment.
   */
  flushSoon(cluster: Cluster): void {
    if (this.#told.size === 0) return
    this.#due.add(cluster)
    if (this.#due.size > 1) return
    setImmediate(() => this.#flushDue())
  }

  #flushDue(): void {
    const due = [...this.#due]
    this.#due.clear()
    for (const one of due) for (const told of this.#told.values()) this.#flush(one, told)
  }

  /** Tells a page what is new of a cluster now; where that is too much for one message, the rest soon. */
  #flush(cluster: Cluster, told: Told): void {
    const { page, next, plans, marks } = told
    if (plans[cluster.index] !== cluster.plans) {
      plans[cluster.index] = cluster.plans
      page.send('plans', { cluster: cluster.index, plans: cluster.plans })
    }
    if (marks[cluster.index] !== cluster.marks) {
      marks[cluster.index] = cluster.marks
      page.send('marks', { cluster: cluster.index, marks: cluster.marks })
    }
    const from = next[cluster.index] ?? 0
    const facts = cluster.facts.slice(from, from + FACTS_PER_MESSAGE)
    const last = facts.at(-1)
    if (last === undefined) return
    next[cluster.index] = from + facts.length
    const isLast = from + facts.length === cluster.facts.length
    const stepped = new Set(facts.map(fact => fact.node))
    const badges = cluster.header.nodes.flatMap((node, seat) =>
      isLast && stepped.has(node) ? [[node, badgeOf(cluster, seat)] as const] : [],
    )
    page.send('facts', {
      cluster: cluster.index,
      nowMs: isLast ? cluster.nowMs : last.atMs,
      facts: packed(facts, told.packers[cluster.index] as FactPacker),
      badges: Object.fromEntries(badges),
    })
    if (!isLast) this.flushSoon(cluster)
  }

  /** Tells what time it is in every cluster. */
  tick(wallMs: number): void {
    this.#flushDue()
    const nowMs = this.#clusters.map(cluster => cluster.shownMs(wallMs))
    for (const page of this.#told.keys()) page.send('times', { nowMs })
  }
}

function badgeOf(cluster: Cluster, seat: number): Badge {
  const node = cluster.sim.world.nodes[seat]
  if (node === undefined) throw new RangeError(`cluster ${cluster.index} has no seat ${seat}`)
  return cluster.scenario.badge(node.self, node.self)
}
