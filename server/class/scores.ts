import { toldAt } from '#shared/analysis/decisions/decision-quality.ts'
import { watchEarned } from '#shared/analysis/earned.ts'
import type { EarnedWatch } from '#shared/analysis/earned.ts'
import { foldScore, newScore, publicScoreOf, serves } from '#shared/analysis/score.ts'
import type { ScoreState } from '#shared/analysis/score.ts'
import { worstFirst } from '#shared/analysis/worst-first.ts'
import { watchTrials } from '#shared/analysis/trials.ts'
import type { TrialsWatch } from '#shared/analysis/trials.ts'
import { CLUSTER_SIZE_MAX } from '#shared/classroom/limits.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import type { Commanded } from '#shared/classroom/class-record.ts'
import { showScores } from '#shared/classroom/asking/questions.ts'
import type { Fact, Severity } from '#shared/sim/model/facts.ts'
import type { RequestId } from '#shared/sim/model/types.ts'
import type { QualityTold, Score } from '#shared/analysis/public-figures.ts'
import type { WallCluster } from '#shared/wire/messages.ts'
import { change } from './commands/apply-change.ts'
import type { ClassContext } from './context.ts'
import type { Cluster } from '../round/cluster/cluster.ts'
import { ClusterFigures, LiveFigures } from './live-figures.ts'
import type { Round } from '../round/round.ts'

/** While scores are live, students are told at most this often, in wall ms. */
const TELL_WALL_MS = 1_000
/** Customers that the wall shows. */
const LAST_MAX = 10
/** Facts that are folded in one step of `foldAhead`. */
const FACTS_PER_STEP = 200

type Shown = Pick<WallCluster, 'play' | 'score' | 'figures' | 'broken'>
type Outcome = NonNullable<WallCluster['play']>['last'][number]
type Customer = { request: RequestId; replied: number | null; outcome: Outcome }

/**
 * What is public of one cluster: its score, its last customers, and what broke; folded on from where it stood whenever
 * somebody asks.
 */
class Tally {
  readonly #cluster: Cluster
  readonly #score: ScoreState
  readonly #earned: EarnedWatch
  readonly #trials: TrialsWatch
  readonly #customers: Customer[] = []
  readonly #broken: (WallCluster['broken'][number] & { severity: Severity })[] = []
  #next = 0

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.#score = newScore(cluster.header.nodes)
    this.#earned = watchEarned(cluster.scenario, cluster.header)
    this.#trials = watchTrials(cluster.scenario, cluster.header)
  }

  /** Folds the facts before this place; absent: all. */
  foldTo(end = Infinity): void {
    const { facts } = this.#cluster
    for (let fact = facts[this.#next]; fact !== undefined && this.#next < end; fact = facts[++this.#next])
      this.#fold(fact)
  }

  #fold(fact: Fact): void {
    foldScore(this.#score, fact, this.#cluster.scenario)
    this.#earned.take(fact)
    this.#trials.take(fact)
    if (fact.kind === 'replied')
      this.#note({
        request: fact.request,
        replied: fact.n,
        outcome: serves(this.#cluster.scenario, fact) ? 'answered' : 'ran-out',
      })
    if (fact.kind === 'expired' || fact.kind === 'unreached')
      this.#note({ request: fact.request, replied: null, outcome: 'ran-out' })
    if (fact.kind !== 'breached') return
    // The answer that a breach names last is the one that broke it.
    const wrong = this.#customers.findLast(
      ({ replied }) => replied !== null && (fact.before.includes(replied) || fact.because.includes(replied)),
    )
    if (wrong !== undefined) wrong.outcome = 'wrong'
    this.#broken.push({ claim: fact.claim, severity: fact.severity, atMs: fact.atMs, values: fact.values })
  }

  #note(customer: Customer): void {
    this.#customers.push(customer)
    if (this.#customers.length > LAST_MAX) this.#customers.shift()
  }

  score(): Score {
    this.foldTo()
    return publicScoreOf(this.#score, this.#earned.result(this.#cluster.nowMs), this.#trials.isSafetyTried())
  }

  /** How the decisions at a seat were; null where no student ever sat. */
  quality(seat: number): QualityTold | null {
    return toldAt(this.#cluster.quality, seat)
  }

  /** `open`: whether safety may be shown, which an answer that is wrong gives away too. */
  wall(open: boolean): Omit<Shown, 'figures'> {
    const score = this.score()
    return {
      play: {
        inTime: score.inTime,
        last: this.#customers.map(({ outcome }) => (open || outcome !== 'wrong' ? outcome : 'answered')),
      },
      score: open ? score : null,
      broken: open ? worstFirst(this.#broken) : [],
    }
  }
}

type Results = Pick<Tally, 'score' | 'quality' | 'wall'>

/** What a tally says after the round, without the cluster that it was folded from. */
function finalOf(tally: Results): Results {
  const score = tally.score()
  const open = tally.wall(true)
  const closed = tally.wall(false)
  const qualities: (QualityTold | null)[] = []
  // A loop, since a callback that names the tally would keep it alive for as long as the functions below.
  for (let seat = 0; seat < CLUSTER_SIZE_MAX; seat++) qualities.push(tally.quality(seat))
  return { score: () => score, quality: seat => qualities[seat] ?? null, wall: isOpen => (isOpen ? open : closed) }
}

type Needs = Pick<ClassContext, 'record' | 'recordStore' | 'round' | 'connections' | 'changed'>

/** The scores of the round that is or was played: for the wall, and for students as far as they may see them. */
export class Scores {
  readonly #context: Needs
  #tallies: readonly Results[] = []
  readonly #folds = new WeakMap<Cluster, { tally: Tally; figures: ClusterFigures }>()
  readonly #figures: LiveFigures
  #toldMs = -Infinity
  /** By student, what they were told last. */
  readonly #told = new Map<string, string>()

  constructor(context: Needs) {
    this.#context = context
    this.#figures = new LiveFigures(context)
  }

  /** Whether there are scores to tell, of a round in memory or kept from it. */
  get areKnown(): boolean {
    return this.#tallies.length > 0
  }

  #foldsOf(cluster: Cluster) {
    const folds = this.#folds.get(cluster) ?? { tally: new Tally(cluster), figures: new ClusterFigures(cluster) }
    this.#folds.set(cluster, folds)
    return folds
  }

  /** Folds the facts that a round has so far, in steps: else whoever asks first has all of them folded in one go. */
  *foldAhead(round: Round): Generator<void, void, void> {
    for (const cluster of round.clusters) {
      const { tally, figures } = this.#foldsOf(cluster)
      for (let end = FACTS_PER_STEP; end < cluster.facts.length; end += FACTS_PER_STEP) {
        tally.foldTo(end)
        figures.foldTo(end)
        yield
      }
    }
  }

  /** Looks at a round from now on, or at none. */
  follow(round: Round | null): void {
    const folds = round?.clusters.map(cluster => this.#foldsOf(cluster)) ?? []
    this.#tallies = folds.map(({ tally }) => tally)
    this.#told.clear()
    this.#figures.follow(folds.map(({ figures }) => figures))
  }

  /** Keeps what came of a round that is over, and lets go of the round. */
  keepResults(): void {
    this.#tallies = this.#tallies.map(finalOf)
    this.#figures.keepResults()
  }

  async setLive(by: Commanded, live: boolean): Promise<string | null> {
    const refusal = await change(this.#context, by, record => showScores(record, live))
    if (refusal === null && live) this.tellAll()
    return refusal
  }

  /**
   * While scores are live and the round runs: tells students what is new of their own cluster, now and then. At L3 the
   * mission's figures too.
   */
  tellLive(wallMs: number): void {
    this.#figures.tellAll(wallMs)
    const { record } = this.#context
    if (record.scoresLive !== true || record.phase !== 'round' || wallMs - this.#toldMs < TELL_WALL_MS) return
    this.#toldMs = wallMs
    this.tellAll()
  }

  /**
   * Tells students the score and the mission's figures of their own cluster, if they may know them and were not told
   * the same.
   */
  tellAll(): void {
    for (const id of this.#context.connections.students.keys()) this.tell(id)
    this.#figures.tellNow()
  }

  tell(id: string): void {
    const { record, connections } = this.#context
    const at = seatOf(record, id)
    const tally = this.#tallies[at?.cluster ?? -1]
    if (tally === undefined || !this.areOpen) return
    const quality = record.phase === 'debrief' && at !== null ? tally.quality(at.seat) : null
    const score = tally.score()
    const text = JSON.stringify([score, quality])
    if (this.#told.get(id) === text) return
    this.#told.set(id, text)
    connections.students.get(id)?.send('score', score)
    if (quality !== null) connections.students.get(id)?.send('quality', quality)
  }

  /** A page of theirs is new: it is told all again that it may know. */
  tellAnew(id: string): void {
    this.#told.delete(id)
    this.tell(id)
    this.#figures.tellAnew(id)
  }

  /** Whether all may see safety and p99 now: live if the instructor says so, and after the round. */
  get areOpen(): boolean {
    const { record } = this.#context
    return record.phase === 'debrief' || (record.phase === 'round' && record.scoresLive === true)
  }

  /** What the wall shows of a cluster; nothing of it where no round was played. */
  wall(cluster: number): Shown {
    const { phase } = this.#context.record
    const tally = phase === 'round' || phase === 'debrief' ? this.#tallies[cluster] : undefined
    return tally === undefined
      ? { play: null, score: null, figures: null, broken: [] }
      : { ...tally.wall(this.areOpen), figures: this.areOpen ? this.#figures.of(cluster) : null }
  }
}
