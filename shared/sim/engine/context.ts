import type { Run } from '../model/run.ts'
import { clockAt } from './clock.ts'
import { digestFact } from './digest.ts'
import type { Disk } from './disk.ts'
import type { Fact } from '../model/facts.ts'
import { fail } from '../model/assert.ts'
import { FACTS_MAX } from '../model/limits.ts'
import { heapPush } from './event-queue.ts'
import type { FactNo, SimMs, NodeId } from '../model/types.ts'
import type { NodeWorld, ScheduledEvent } from '../model/world.ts'

/** Most facts have no cause, and a round keeps all its facts in memory, so they share one empty list. */
const NO_CAUSES: readonly FactNo[] = []

/**
 * Assigns a fact its number and time, then passes it to the digest, the sink and the invariants. Returns the number.
 * For a `stored` fact, `previousDisk` is the disk in the node's previous `stored` fact.
 */
function emit(run: Run, fact: Fact, previousDisk?: Disk): FactNo {
  const world = run.world
  if (world.factCount >= FACTS_MAX) fail(`a round has at most ${FACTS_MAX} facts`)
  const n = world.factCount++
  fact.n = n
  fact.atMs = world.nowMs
  if (fact.because.length === 0) fact.because = NO_CAUSES
  if (run.computesDigest) digestFact(world.digest, fact, previousDisk)
  run.sink(fact)
  const handlers = run.folds.get(fact.kind)
  if (handlers !== undefined)
    for (const handler of handlers) handler.fold(handler.state, fact, handler.checker, run.cluster)
  return n
}

/** Like `emit`, and records the fact as the node's latest. */
export function emitAtNode(run: Run, node: NodeWorld, fact: Fact, previousDisk?: Disk): FactNo {
  const n = emit(run, fact, previousDisk)
  node.lastFact = n
  return n
}

/** The fields in which the kinds of fact differ. */
type Details<F = Fact> = F extends Fact ? Omit<F, 'n' | 'atMs' | 'node' | 'before' | 'because'> : never

/**
 * Completes a fact for `emit`. A spread is slower than a literal, so the facts that most of a round consists of, such
 * as `sent` and `delivered`, are written out instead.
 */
function createFact(node: NodeId | null, { kind, ...fields }: Details, before: FactNo[], because: readonly FactNo[]) {
  return { n: 0, atMs: 0, kind, node, ...fields, before, because } as Fact
}

/** Emits a fact that happens at no node. */
export function emitGlobal(run: Run, details: Details, because: readonly FactNo[] = [], before: FactNo[] = []): FactNo {
  return emit(run, createFact(null, details, before, because))
}

/** Emits a node's next fact, which also follows the fact `after` if that is given. */
export function emitLocal(
  run: Run,
  node: NodeWorld,
  details: Details,
  because: readonly FactNo[] = [],
  after?: FactNo,
) {
  return emitAtNode(run, node, createFact(node.self.id, details, predecessorsOf(node, after), because))
}

/** Returns the happened-before predecessors of a node's next fact: its latest fact and, if given, `also`. */
export function predecessorsOf(node: NodeWorld, also = -1): FactNo[] {
  if (node.lastFact < 0) return also < 0 ? [] : [also]
  return also < 0 || also === node.lastFact ? [node.lastFact] : [node.lastFact, also]
}

export function schedule({ world }: Pick<Run, 'world'>, atMs: SimMs, event: ScheduledEvent): void {
  heapPush(world.queue, { atMs, sequence: world.nextSequence++, event })
}

/** Returns the node at `seat`. Throws if there is none. */
export function nodeAt(run: Run, seat: number): NodeWorld {
  const node = run.world.nodes[seat]
  if (node === undefined) fail(`no seat ${seat}`)
  return node
}

/** Updates `self.clockMs`. Must be called before mission code runs on the node. */
export function updateClockReading(run: Run, node: NodeWorld): void {
  node.self.clockMs = clockAt(node.clock, run.world.nowMs)
}
