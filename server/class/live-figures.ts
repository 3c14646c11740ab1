import { watchFigures } from '#shared/analysis/recent-figures.ts'
import type { FiguresWatch } from '#shared/analysis/recent-figures.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import type { FiguresTold } from '#shared/wire/messages.ts'
import type { ClassContext } from './context.ts'
import type { Cluster } from '../round/cluster/cluster.ts'

/**
 * While the world runs students are told at most this often, in wall ms. It is asked for twice a second, and now and
 * then between.
 */
const TELL_WALL_MS = 400

/** The mission's figures of one cluster, folded on from where they stood whenever somebody asks. */
export class ClusterFigures {
  readonly #cluster: Cluster
  readonly #watch: FiguresWatch
  #next = 0

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.#watch = watchFigures(cluster.scenario, cluster.header)
  }

  /** Whether nobody plays by hand here. Only then may a student know what these figures tell of other nodes. */
  get areOpen(): boolean {
    return this.#cluster.sim.world.nodes.every(({ level }) => level === 'L3')
  }

  /** Folds the facts before this place; absent: all. */
  foldTo(end = Infinity): void {
    const { facts } = this.#cluster
    for (let fact = facts[this.#next]; fact !== undefined && this.#next < end; fact = facts[++this.#next])
      this.#watch.take(fact)
  }

  now(): FiguresTold {
    this.foldTo()
    return this.#watch.at(this.#cluster.nowMs)
  }
}

type Figures = Pick<ClusterFigures, 'areOpen' | 'now'>
type Needs = Pick<ClassContext, 'record' | 'round' | 'connections'>

/**
 * The mission's figures of the students' own clusters: at L3 they watch them while they set their numbers, at every
 * level they have them after the round. A figure tells a node what it cannot know, so while others play by hand nothing
 * of this is sent.
 */
export class LiveFigures {
  readonly #context: Needs
  #clusters: readonly Figures[] = []
  #toldMs = -Infinity
  /** By student, what they were told last. */
  readonly #told = new Map<string, string>()

  constructor(context: Needs) {
    this.#context = context
  }

  /** Keeps the last figures, and lets go of the clusters. */
  keepResults(): void {
    this.#clusters = this.#clusters.map(cluster => {
      const last = cluster.now()
      return { areOpen: cluster.areOpen, now: () => last }
    })
  }

  /** Looks at the clusters of a round from now on. */
  follow(clusters: readonly Figures[]): void {
    this.#clusters = clusters
    this.#toldMs = -Infinity
    this.#told.clear()
  }

  /**
   * Tells all students what is new of their own clusters, now and then while the world runs, and how they stand when it
   * stops.
   */
  tellAll(wallMs: number): void {
    const { round } = this.#context
    if (round === null || (round.running && wallMs - this.#toldMs < TELL_WALL_MS)) return
    this.#toldMs = wallMs
    this.tellNow()
  }

  /** Tells all students what is new of their own clusters, as far as they may know it. */
  tellNow(): void {
    if (!this.#clusters.some(cluster => this.#isTold(cluster))) return
    const known = new Map<number, FiguresTold>()
    for (const id of this.#context.connections.students.keys()) this.#tell(id, known)
  }

  /** The figures of a cluster now; null where no round was played. */
  of(cluster: number): FiguresTold['values'] | null {
    return this.#clusters[cluster]?.now().values ?? null
  }

  /** A page of theirs is new: it is told all that it may know. */
  tellAnew(id: string): void {
    this.#told.delete(id)
    this.#tell(id, new Map())
  }

  /** Whether the students of a cluster may know its figures now. */
  #isTold({ areOpen }: Figures): boolean {
    const { phase } = this.#context.record
    return phase === 'debrief' || (phase === 'round' && areOpen)
  }

  /** `known`: what was reckoned already, by cluster. */
  #tell(id: string, known: Map<number, FiguresTold>): void {
    const { record, connections } = this.#context
    const at = seatOf(record, id)
    const cluster = at === null ? undefined : this.#clusters[at.cluster]
    if (at === null || cluster === undefined || !this.#isTold(cluster)) return
    const figures = known.get(at.cluster) ?? cluster.now()
    const text = JSON.stringify(figures)
    known.set(at.cluster, figures)
    if (this.#told.get(id) === text) return
    this.#told.set(id, text)
    connections.students.get(id)?.send('figures', figures)
  }
}
