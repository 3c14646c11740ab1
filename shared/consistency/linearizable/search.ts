// The general linearizability search for one partition. It is Wing and Gong's backtracking search ("Testing and
// verifying concurrent objects", 1993) with Lowe's memoisation of configurations ("Testing for linearizability", 2017).
// The problem is NP-complete (Gibbons and Korach, 1997): the search is exponential in the number of concurrent
// operations at worst, but linear in the length of most histories.

import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'
import type { StepMeter } from '../verdict.ts'
import { Lookahead } from './lookahead.ts'
import type { SearchProblem } from './problem.ts'
import { buildProblem } from './problem.ts'
import { UndoableLinkedList } from './undoable-linked-list.ts'
import { IMPOSSIBLE, StateTable } from './states.ts'
import { Visited } from './visited.ts'

export type SearchOutcome = 'fine' | 'violated' | 'unknown'

/**
 * Decides whether the operations of one partition have an order that explains all responses and respects real-time
 * order (Herlihy and Wing, "Linearizability", 1990). `operations` may be in any order, but all call and return
 * positions must be distinct. `from` lists the possible initial states. Returns `unknown` only if the meter or the
 * memory limit is exhausted.
 */
export function checkLinearizability(
  model: Model,
  operations: readonly Operation[],
  meter: StepMeter,
  from: readonly Json[] = [model.init],
): SearchOutcome {
  return findLinearization(model, operations, meter, from).outcome
}

/** A linearization and its initial state. The order includes the indeterminate operations that take effect in it. */
export interface Linearization {
  from: Json
  order: () => readonly Operation[]
}

/** Like `checkLinearizability`, but also returns the linearization if the outcome is `fine`. */
export function findLinearization(
  model: Model,
  operations: readonly Operation[],
  meter: StepMeter,
  from: readonly Json[] = [model.init],
): { outcome: SearchOutcome; linearization: Linearization | null } {
  const problem = buildProblem(model, operations)
  const states = new StateTable(model, problem.kinds)
  const search = new Search(problem, states, Lookahead.create(model, problem, states), meter)
  for (const state of from) {
    const outcome = search.run(state)
    if (outcome === 'fine') return { outcome, linearization: { from: state, order: () => search.order(operations) } }
    if (outcome !== 'violated') return { outcome, linearization: null }
  }
  return { outcome: 'violated', linearization: null }
}

/**
 * The maximum number of candidates on the stack (128 MB). A few thousand concurrent operations reach it, and the search
 * then returns `unknown`.
 */
const CHOICES_MAX = 1 << 25

/** The number of groups of indeterminate operations that can be tried for one step of the meter. */
const GROUPS_PER_STEP = 64

const NONE = -1
const STOPPED = -2
/** The state number shared by all dead states, which no read will observe. */
const DEAD = -1

/**
 * A depth-first search over configurations. A configuration consists of the completed and indeterminate operations
 * linearized so far and the resulting state. The candidates for the next step are the operations that were called
 * before the earliest return among the remaining ones.
 *
 * The rules below prune the search. Each skips a path only if an equally short or shorter one is tried, from the same
 * configuration or one visited earlier. To see that this is complete, suppose that some visited configuration can be
 * completed. Take the shortest completion, breaking ties by the earliest visit. Its first step was not pruned, and
 * leads to a configuration with a shorter completion, a contradiction. So if the search fails, no linearization exists.
 *
 * 1. A read-only operation that matches the state is linearized immediately: whatever precedes it in a completion can
 *    equally follow it.
 * 2. In a dead state (one that no read will observe), a write that no read will observe is linearized immediately
 *    (`Lookahead`).
 * 3. Among completed candidates of one kind, only the one that returns first is tried, since they are interchangeable.
 *    An indeterminate operation of that kind waits for them.
 * 4. Among indeterminate operations of one kind, only the one called first is tried.
 * 5. An indeterminate operation must be followed by an operation whose outcome it changes. Otherwise it could be
 *    omitted.
 * 6. A configuration is skipped if a visited one dominates it (`Visited`), or if some response has become unreachable
 *    (`Lookahead`).
 */
class Search {
  private readonly problem: SearchProblem
  private readonly states: StateTable
  private readonly lookahead: Lookahead | null
  private readonly meter: StepMeter
  private readonly visited: Visited
  private readonly consumeStep = (): boolean => this.meter.step()

  /** The completed operations that are not linearized yet. */
  private readonly remaining: UndoableLinkedList
  /** The linearized indeterminate operations: as a count per group, and as a bit set. */
  private readonly usedCounts: Int32Array
  private readonly used: Int32Array

  // The search stack, as parallel arrays indexed by depth.
  private depth = 0
  private readonly state: Int32Array
  /** The range of `choices` that holds the candidates at each depth. */
  private readonly choicesStart: Int32Array
  private readonly choicesEnd: Int32Array
  /** The earliest return among the remaining operations. */
  private readonly bound: Float64Array
  /** The next choice to try: completed operations first, then groups of indeterminate ones. */
  private readonly cursor: Int32Array
  /** The number of completed operations linearized before the step that led here. */
  private readonly linearizedBefore: Int32Array
  /** The group of the indeterminate operation that led here, or `NONE`. */
  private readonly group: Int32Array
  /** Whether rule 1 or 2 linearized any operation on arrival. */
  private readonly tookEagerly: Uint8Array
  private choices = new Int32Array(64)

  constructor(problem: SearchProblem, states: StateTable, lookahead: Lookahead | null, meter: StepMeter) {
    this.problem = problem
    this.states = states
    this.lookahead = lookahead
    this.meter = meter
    const count = problem.completed.length
    const depths = count + problem.indeterminate.count + 1
    this.visited = new Visited(problem.indeterminate.count)
    this.remaining = new UndoableLinkedList(problem.word)
    this.usedCounts = new Int32Array(problem.indeterminate.kind.length)
    this.used = new Int32Array((problem.indeterminate.count + 31) >>> 5)
    this.state = new Int32Array(depths)
    this.choicesStart = new Int32Array(depths)
    this.choicesEnd = new Int32Array(depths)
    this.bound = new Float64Array(depths)
    this.cursor = new Int32Array(depths)
    this.linearizedBefore = new Int32Array(depths)
    this.group = new Int32Array(depths)
    this.tookEagerly = new Uint8Array(depths)
  }

  /**
   * Searches from one initial state. A `violated` outcome restores everything except the visited set, so the search can
   * be run again from another state.
   */
  run(from: Json): SearchOutcome {
    this.depth = 0
    this.group[0] = NONE
    this.linearizedBefore[0] = 0
    const first = this.states.numberOf(from)
    if (this.lookahead?.hasUnreachableReadAtStart(first, this.remaining.isRemoved, this.usedCounts) === true)
      return 'violated'
    let status = this.enter(first)
    for (;;) {
      if (status === 'complete') return 'fine'
      if (status === 'stopped') return 'unknown'
      if (status === 'known') {
        this.leave()
        if (this.depth === 0) return 'violated'
        this.depth--
      }
      const state = this.choose()
      if (state === STOPPED) return 'unknown'
      if (state === IMPOSSIBLE) {
        if (!this.meter.step()) return 'unknown'
        status = 'known'
      } else status = this.enter(state)
    }
  }

  /** Returns the linearization after a successful run. Each group supplies its operations in call order. */
  order(operations: readonly Operation[]): Operation[] {
    const {
      problem: { completed, indeterminate },
      remaining,
      depth,
    } = this
    const byCall = new Map(operations.map(op => [op.call, op]))
    const usedCounts = new Int32Array(indeterminate.kind.length)
    const order: Operation[] = []
    for (let level = 0; level <= depth; level++) {
      const group = this.group[level] as number
      if (group !== NONE) {
        const member = (indeterminate.start[group] as number) + (usedCounts[group] as number)
        usedCounts[group] = (usedCounts[group] as number) + 1
        order.push(byCall.get(indeterminate.call[member] as number) as Operation)
      }
      const end = level === depth ? remaining.removedCount : (this.linearizedBefore[level + 1] as number)
      for (let i = this.linearizedBefore[level] as number; i < end; i++)
        order.push(completed[remaining.trail[i] as number] as Operation)
    }
    return order
  }

  /**
   * Takes the next untried step and returns the resulting state. Returns `IMPOSSIBLE` if all choices have been tried,
   * or `STOPPED` if the meter runs out.
   */
  private choose(): number {
    const { problem, depth } = this
    const start = this.choicesStart[depth] as number
    const completedCount = (this.choicesEnd[depth] as number) - start
    const groupCount = problem.indeterminate.kind.length
    for (;;) {
      const choice = this.cursor[depth] as number
      if (choice >= completedCount + groupCount) return IMPOSSIBLE
      this.cursor[depth] = choice + 1
      const group = choice - completedCount
      if (group < 0) {
        const operation = this.choices[start + choice] as number
        const kind = problem.kind[operation] as number
        if (
          (problem.completedOfKind[kind] as number) > 1 &&
          this.hasEarlierCandidate(kind, problem.ret[operation] as number)
        )
          continue
        const state = this.tryKind(kind)
        if (state === IMPOSSIBLE) continue
        this.push(NONE)
        this.remaining.remove(operation)
        return state
      }
      if (group % GROUPS_PER_STEP === GROUPS_PER_STEP - 1 && !this.meter.step()) return STOPPED
      const member = (problem.indeterminate.start[group] as number) + (this.usedCounts[group] as number)
      // Groups are ordered by their first call, so no later group can be a candidate either.
      if (
        (problem.indeterminate.call[problem.indeterminate.start[group] as number] as number) >
        (this.bound[depth] as number)
      ) {
        this.cursor[depth] = completedCount + groupCount
        return IMPOSSIBLE
      }
      if (
        member === problem.indeterminate.start[group + 1] ||
        (problem.indeterminate.call[member] as number) > (this.bound[depth] as number)
      )
        continue
      const kind = problem.indeterminate.kind[group] as number
      if ((problem.completedOfKind[kind] as number) > 0 && this.hasEarlierCandidate(kind, Infinity)) continue
      const state = this.tryKind(kind)
      if (state === IMPOSSIBLE || state === this.state[depth]) continue
      this.push(group)
      this.usedCounts[group] = (this.usedCounts[group] as number) + 1
      this.used[member >>> 5] = (this.used[member >>> 5] as number) | (1 << (member & 31))
      return state
    }
  }

  /** Returns the state after an operation of this kind, or `IMPOSSIBLE` if the model rejects it or rule 5 prunes it. */
  private tryKind(kind: number): number {
    const { depth } = this
    const state = this.states.after(this.state[depth] as number, kind)
    const useless =
      state !== IMPOSSIBLE &&
      this.group[depth] !== NONE &&
      this.tookEagerly[depth] === 0 &&
      this.states.after(this.state[depth - 1] as number, kind) === state
    return useless ? IMPOSSIBLE : state
  }

  /** Returns whether a candidate of this kind returns before `ret` (rule 3). */
  private hasEarlierCandidate(kind: number, ret: number): boolean {
    const { problem, depth } = this
    for (let i = this.choicesStart[depth] as number; i < (this.choicesEnd[depth] as number); i++) {
      const other = this.choices[i] as number
      if (problem.kind[other] === kind && (problem.ret[other] as number) < ret) return true
    }
    return false
  }

  private push(group: number): void {
    this.depth++
    this.group[this.depth] = group
    this.linearizedBefore[this.depth] = this.remaining.removedCount
  }

  /** Enters a configuration: applies rules 1 and 2, lists the candidates, and checks whether it can be pruned. */
  private enter(reached: number): 'complete' | 'new' | 'known' | 'stopped' {
    const { depth, lookahead } = this
    if (!this.meter.step() || this.states.isFull) return 'stopped'
    const start = depth === 0 ? 0 : (this.choicesEnd[depth - 1] as number)
    this.choicesStart[depth] = start
    this.tookEagerly[depth] = 0
    let state = reached
    let isDead = false
    for (;;) {
      const ahead = this.scan(state)
      if (ahead === STOPPED) return 'stopped'
      const end = this.choicesEnd[depth] as number
      if (end === start) return 'complete'
      if (lookahead === null) break
      if (
        lookahead.hasUnreachableRead(state, this.choices, start, end, ahead, this.remaining.isRemoved, this.usedCounts)
      )
        return 'known'
      isDead = lookahead.isDead(state, this.choices, start, end, ahead)
      const setter = isDead ? lookahead.findDeadSetter(this.choices, start, end, this.remaining.isRemoved) : NONE
      if (setter === NONE) break
      this.remaining.remove(setter)
      this.tookEagerly[depth] = 1
      state = this.states.after(state, this.problem.kind[setter] as number)
    }
    this.state[depth] = state
    this.cursor[depth] = 0
    if (this.group[depth] !== NONE && this.tookEagerly[depth] === 0 && !this.enablesCandidate()) return 'known'
    return this.visited.visit(
      isDead ? DEAD : state,
      this.remaining.hash,
      this.choices,
      start,
      this.choicesEnd[depth] as number,
      this.used,
      this.consumeStep,
    )
  }

  /**
   * Linearizes every read-only candidate that matches `state`, and lists the other candidates. Returns the first
   * operation after them, the ring's sentinel if there is none, or `STOPPED` if the stack is full.
   */
  private scan(state: number): number {
    const { problem, depth, remaining } = this
    let end = this.choicesStart[depth] as number
    let bound = Infinity
    let operation = remaining.first()
    // The earliest return among the listed candidates bounds the scan. Operations are in call order, so those already
    // scanned were also called before that bound.
    for (
      ;
      operation !== remaining.end && (problem.call[operation] as number) < bound;
      operation = remaining.after(operation)
    ) {
      if (problem.readOnly[operation] === 1 && this.states.after(state, problem.kind[operation] as number) === state) {
        remaining.remove(operation)
        this.tookEagerly[depth] = 1
        continue
      }
      if (end === this.choices.length) {
        if (end >= CHOICES_MAX) return STOPPED
        const grown = new Int32Array(2 * end)
        grown.set(this.choices)
        this.choices = grown
      }
      this.choices[end++] = operation
      if ((problem.ret[operation] as number) < bound) bound = problem.ret[operation] as number
    }
    this.choicesEnd[depth] = end
    this.bound[depth] = bound
    return operation
  }

  /**
   * Returns whether the indeterminate operation that led here enables some candidate or changes its outcome (rule 5).
   */
  private enablesCandidate(): boolean {
    const {
      problem: { kind, indeterminate },
      depth,
    } = this
    for (let i = this.choicesStart[depth] as number; i < (this.choicesEnd[depth] as number); i++) {
      if (this.tryKind(kind[this.choices[i] as number] as number) !== IMPOSSIBLE) return true
    }
    for (const group of indeterminate.dependent) {
      if ((indeterminate.call[indeterminate.start[group] as number] as number) > (this.bound[depth] as number))
        return false
      if (this.tryKind(indeterminate.kind[group] as number) !== IMPOSSIBLE) return true
    }
    return false
  }

  /** Undoes the step that led here. */
  private leave(): void {
    const { depth } = this
    this.remaining.restoreTo(this.linearizedBefore[depth] as number)
    const group = this.group[depth] as number
    if (group === NONE) return
    const used = (this.usedCounts[group] as number) - 1
    const member = (this.problem.indeterminate.start[group] as number) + used
    this.usedCounts[group] = used
    this.used[member >>> 5] = (this.used[member >>> 5] as number) & ~(1 << (member & 31))
  }
}
