import type { Operation } from '#shared/consistency/history.ts'
import { IMPOSSIBLE, StateTable } from '#shared/consistency/linearizable/states.ts'
import type { SearchOutcome } from '#shared/consistency/linearizable/search.ts'
import type { Model } from '#shared/consistency/model.ts'
import type { StepMeter } from '#shared/consistency/verdict.ts'
import { firstAtOrAfter, partitionsWithAppends, buildLookahead, mayBecome } from './lookahead.ts'
import type { ExpectedRead, LookaheadTables } from './lookahead.ts'
import { buildSearchPlan } from './plan.ts'
import type { SearchPlan, PlannedOperation } from './plan.ts'
import { finalizeHash, mix } from '#shared/sim/engine/hash.ts'

/**
 * Checks whether one total order of all operations, across all partitions, explains every result and respects each
 * client's program order (Lamport, "How to make a multiprocessor computer that correctly executes multiprocess
 * programs", 1979). `operations` may be in any order. An indeterminate operation takes effect at any point after its
 * client's earlier completed operations, or never. Returns `unknown` only if the budget or memory runs out.
 *
 * The backtracking search is exponential in the number of clients at worst; the problem is NP-complete (Gibbons and
 * Korach, "Testing shared memories", 1997). Operations are tried in order of response, so a history that is
 * linearizable, or nearly so, is accepted quickly.
 */
export function checkSequentialConsistency(
  model: Model,
  operations: readonly Operation[],
  meter: StepMeter,
): SearchOutcome {
  return new Search(model, buildSearchPlan(model, operations), meter).run()
}

/**
 * The undo record of one step. `choice` is the index of a client or, after all clients, of a group of indeterminate
 * operations. `before` is the previous state of the partition.
 */
interface UndoRecord {
  choice: number
  partition: number
  before: number
}

/**
 * A frame of the search stack. `incoming` is the step that reached this configuration, `readOnlyClients` lists the
 * client of each read-only operation applied on arrival, and `choices` from index `next` on remain to be tried.
 */
interface Frame {
  incoming: UndoRecord | null
  readOnlyClients: readonly number[]
  choices: readonly number[]
  next: number
  /**
   * The step that led here, if it is an indeterminate operation that has not yet affected another operation (rule 2).
   */
  obligation: UndoRecord | null
}

const positionOfRead = ({ position }: ExpectedRead): number => position
const identity = (position: number): number => position

/** Memory limit for the stored configurations, in 32-bit words (256 MB). Above it the verdict is `unknown`. */
const INT32S_MAX = 1 << 26

/**
 * The set of configurations that a search has visited: an open-addressing hash set of fixed-width rows. Rows are
 * compared in full, so a hash collision cannot cause a wrong verdict.
 */
class ConfigurationSet {
  private readonly width: number
  private rows: Int32Array
  private count = 0
  private slots = new Int32Array(1 << 8)

  constructor(width: number) {
    this.width = width
    this.rows = new Int32Array(width * 64)
  }

  /**
   * Adds a copy of `row`. Returns `known` if an equal row is present, `full` at the memory limit, and otherwise `new`.
   */
  visit(row: Int32Array): 'new' | 'known' | 'full' {
    const { width } = this
    let slot = this.slotOf(row, 0)
    for (let entry = this.slots[slot]!; entry !== 0; entry = this.slots[slot]!) {
      if (this.matchesRow((entry - 1) * width, row)) return 'known'
      slot = (slot + 1) & (this.slots.length - 1)
    }
    const start = this.count * width
    if (start + width > this.rows.length) {
      if (start + width > INT32S_MAX) return 'full'
      const grown = new Int32Array(Math.min(INT32S_MAX, Math.max(2 * this.rows.length, start + width)))
      grown.set(this.rows)
      this.rows = grown
    }
    this.rows.set(row, start)
    this.slots[slot] = ++this.count
    if (this.count * 2 > this.slots.length) this.grow()
    return 'new'
  }

  private matchesRow(start: number, row: Int32Array): boolean {
    for (let index = 0; index < this.width; index++) if (this.rows[start + index] !== row[index]) return false
    return true
  }

  private slotOf(cells: Int32Array, start: number): number {
    let hash = 0
    for (let index = start; index < start + this.width; index++) hash = mix(hash, cells[index]!)
    return finalizeHash(hash) & (this.slots.length - 1)
  }

  private grow(): void {
    this.slots = new Int32Array(2 * this.slots.length)
    for (let row = 0; row < this.count; row++) {
      let slot = this.slotOf(this.rows, row * this.width)
      while (this.slots[slot] !== 0) slot = (slot + 1) & (this.slots.length - 1)
      this.slots[slot] = row + 1
    }
  }
}

/**
 * Depth-first search over configurations. A configuration consists of each client's progress, the number of
 * indeterminate operations used from each group, and the state of each partition.
 *
 * Four rules prune the search.
 *
 * Rule 1: A read-only operation that is legal in the current state is applied at once. Any operation that precedes it
 * in a completion could equally follow it.
 *
 * Rule 2: An indeterminate operation must be followed by an operation on the same partition whose outcome it affects.
 * Until then the configuration has an obligation (`obligation`).
 *
 * Rule 3: A visited configuration is not explored again.
 *
 * Rule 4: A configuration is abandoned if a client's next read of a partition does not match the state, cannot match it
 * after appends, and cannot be satisfied by any remaining write.
 *
 * Proof that no solution is missed: suppose that the search fails although some visited configurations have
 * completions. Among those with the shortest completion, take those whose completion has the most indeterminate
 * operations, and let R be the first visited. If R has no obligation, its next step is tried and reaches a
 * configuration with a shorter completion, a contradiction. Otherwise R was reached from a configuration B without an
 * obligation, by indeterminate operations I1 to Im on one partition, each of which affected the next. Suppose that rule
 * 2 excluded R's next step X. If X is on the same partition, Im did not affect it, so R's predecessor has the same
 * completion and was visited earlier. If X is on another partition, B could take X first and then I1 to Im. (An
 * indeterminate X is taken together with the operation that it affects, or omitted if there is none.) The configuration
 * reached that way just before Im has either a shorter completion, or one of equal length that also contains Im. Each
 * case contradicts the choice of R.
 */
class Search {
  private readonly plan: SearchPlan
  private readonly meter: StepMeter
  private readonly states: StateTable
  private readonly visited: ConfigurationSet
  /** The current configuration: one word for each client, then each group, then each partition. */
  private readonly row: Int32Array
  private readonly lookahead: LookaheadTables
  private readonly hasAppends: readonly boolean[]
  private readonly firstGroup: number
  private readonly firstState: number
  private remaining: number
  /** The budget cost of one choice, which reads every word of the configuration. */
  private readonly stepsPerChoice: number

  constructor(model: Model, plan: SearchPlan, meter: StepMeter) {
    this.plan = plan
    this.meter = meter
    this.lookahead = buildLookahead(plan)
    this.hasAppends = partitionsWithAppends(plan)
    this.states = new StateTable(model, plan.kinds)
    this.firstGroup = plan.clients.length
    this.firstState = this.firstGroup + plan.groups.length
    this.row = new Int32Array(this.firstState + plan.partitions)
    this.row.fill(this.states.numberOf(model.init), this.firstState)
    this.visited = new ConfigurationSet(this.row.length)
    this.stepsPerChoice = 1 + (this.row.length >> 3)
    this.remaining = plan.clients.reduce((sum, clientOps) => sum + clientOps.length, 0)
  }

  run(): SearchOutcome {
    const first = this.enter(null)
    if (this.remaining === 0) return 'fine'
    const frames = [first]
    for (let frame = frames.at(-1); frame !== undefined; frame = frames.at(-1)) {
      const choice = frame.choices[frame.next++]
      if (choice === undefined) {
        this.leave(frame)
        frames.pop()
        continue
      }
      if (!this.meter.consume(this.stepsPerChoice)) return 'unknown'
      const taken = this.take(choice, frame.obligation)
      if (taken === null) continue
      const nextFrame = this.enter(taken)
      if (this.remaining === 0) return 'fine'
      const met = this.visited.visit(this.row)
      if (met === 'full') return 'unknown'
      if (met === 'new') frames.push(nextFrame)
      else this.leave(nextFrame)
    }
    return 'violated'
  }

  private nextOf(client: number): PlannedOperation | undefined {
    return this.plan.clients[client]![this.row[client]!]
  }

  /**
   * Applies a choice. Returns its undo record, or null if the step is illegal or pruned. `obligation` is the preceding
   * indeterminate operation, which must affect this one (rule 2).
   */
  private take(choice: number, obligation: UndoRecord | null): UndoRecord | null {
    const operation = choice < this.firstGroup ? this.nextOf(choice)! : this.plan.groups[choice - this.firstGroup]!
    const { kind, partition } = operation
    const index = this.firstState + partition
    const before = this.row[index]!
    const after = this.states.after(before, kind)
    if (after === IMPOSSIBLE) return null
    if (
      obligation !== null &&
      (obligation.partition !== partition || this.states.after(obligation.before, kind) === after)
    )
      return null
    if (choice >= this.firstGroup && after === before) return null
    this.row[index] = after
    this.row[choice]!++
    if (after !== before && this.hasUnsatisfiableRead(partition, after)) {
      this.row[index] = before
      this.row[choice]!--
      return null
    }
    if (choice < this.firstGroup) this.remaining--
    return { choice, partition, before }
  }

  /** Returns whether some client's next read of the partition can no longer be satisfied (rule 4). */
  private hasUnsatisfiableRead(partition: number, state: number): boolean {
    const value = this.states.at(state)
    const hasAppends = this.hasAppends[partition]!
    return (
      this.lookahead[partition]?.some(({ client, reads }) => {
        const next = firstAtOrAfter(reads, positionOfRead, this.row[client]!)
        return (
          next !== undefined &&
          !mayBecome(value, next.result, hasAppends) &&
          // A write by the same client counts only if it precedes the read.
          !next.producers.completed.some(producer => {
            const still =
              producer.client === client
                ? firstAtOrAfter(producer.positions, identity, this.row[client]!)
                : producer.positions.at(-1)
            return (
              still !== undefined &&
              (producer.client === client ? still < next.position : still >= this.row[producer.client]!)
            )
          }) &&
          !next.producers.groups.some(
            group => this.plan.groups[group]!.after.length > this.row[this.firstGroup + group]!,
          )
        )
      }) ?? false
    )
  }

  /** Applies all legal read-only operations (rule 1) and returns the frame for the resulting configuration. */
  private enter(incoming: UndoRecord | null): Frame {
    const readOnlyClients: number[] = []
    let obligation = incoming !== null && incoming.choice >= this.firstGroup ? incoming : null
    for (let client = 0; client < this.firstGroup; client++) {
      for (let op = this.nextOf(client); op?.readOnly === true; op = this.nextOf(client)) {
        if (this.states.after(this.row[this.firstState + op.partition]!, op.kind) === IMPOSSIBLE) break
        // The indeterminate operation enabled this read; otherwise rule 1 would have applied the read earlier.
        if (op.partition === obligation?.partition) obligation = null
        this.row[client]!++
        this.remaining--
        readOnlyClients.push(client)
      }
    }
    return { incoming, readOnlyClients, choices: this.choices(), next: 0, obligation }
  }

  /**
   * Returns the clients that have operations left, earliest response first, then the groups that can supply another
   * indeterminate operation.
   */
  private choices(): number[] {
    const clients: number[] = []
    for (let client = 0; client < this.firstGroup; client++) if (this.nextOf(client) !== undefined) clients.push(client)
    clients.sort((a, b) => this.nextOf(a)!.ret - this.nextOf(b)!.ret)
    for (const [index, { after }] of this.plan.groups.entries()) {
      let availableCount = 0
      for (const { client, completedCount } of after) if (this.row[client]! >= completedCount) availableCount++
      if (availableCount > this.row[this.firstGroup + index]!) clients.push(this.firstGroup + index)
    }
    return clients
  }

  private leave({ incoming, readOnlyClients }: Frame): void {
    for (const client of readOnlyClients) this.row[client]!--
    this.remaining += readOnlyClients.length
    if (incoming === null) return
    this.row[incoming.choice]!--
    if (incoming.choice < this.firstGroup) this.remaining++
    this.row[this.firstState + incoming.partition] = incoming.before
  }
}
