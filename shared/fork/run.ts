import { faults } from '../faults/index.ts'
import { TEXT_LENGTH_MAX, inputsOf } from '../recording/format.ts'
import type { Entry, Header, Recording } from '../recording/format.ts'
import { runThrough } from '../recording/run-steps.ts'
import type { Checkpoint, Replayed } from '../recording/replay.ts'
import { assert } from '../sim/model/assert.ts'
import type { Seed, SimMs } from '../sim/model/types.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { Refusal } from '../sim/model/refusals.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import { cloneJson } from '../sim/model/json.ts'
import { resume } from '../sim/simulation.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { World } from '../sim/model/world.ts'
import type { Change, ForkPlan, InputNo } from './change.ts'
import { Watch } from './watch.ts'

/**
 * A fork: the same past, and another future. What was put in after it is put in again, as far as it still has a
 * meaning. A student whose node lives on as it did keeps all decisions. Where it does not, the good rules take over
 * what nobody decided; the student's own later decisions stay where the message or request that they answer is still
 * there and physics does not refuse them. What does not stay is listed, with the reason.
 */

/**
 * What a fork is made from. `facts`: the original history; without it every student's node counts as parted at the
 * fork. `ready`: the world at the very time of forks that are made there by the hundred, which each of them copies.
 */
export interface Origin {
  scenario: Scenario
  header: Header
  inputs: readonly Input[]
  checkpoint: Checkpoint
  endMs: SimMs
  facts: readonly Fact[] | null
  ready?: World
}

/** A replayed round, as far as forks need it. Without facts each student's node counts as parted at the fork. */
export type PlayedRound = Pick<Replayed, 'recording' | 'checkpoints' | 'endMs'> & { facts: Replayed['facts'] | null }

/** Where a fork of a replayed round at a time goes on from. */
export function originOf(
  scenario: Scenario,
  { recording, checkpoints, endMs, facts }: PlayedRound,
  atMs: SimMs,
): Origin {
  const inputs = inputsOf(recording)
  const from = pastOf(inputs, atMs)
  const checkpoint = checkpoints.findLast(one => one.atMs <= atMs && one.inputs <= from)
  assert(checkpoint !== undefined, 'a replay that was played has a checkpoint at 0')
  return { scenario, header: recording.header, inputs, checkpoint, endMs, facts }
}

/**
 * `replaced`: others play the seat. `withdrawn`: by the fork itself. `refused`: `why` is what physics had against it.
 */
interface Dropped {
  input: InputNo
  cause: 'replaced' | 'withdrawn' | 'refused'
  why: Refusal | null
}
export interface Forked {
  /** All inputs of the new history, the past included: with the header they are a recording. */
  inputs: Input[]
  dropped: Dropped[]
  /** Seats that the good rules took over, and when. */
  takenOver: { seat: number; atMs: SimMs }[]
  /** How many decisions of students after the fork stayed. */
  kept: number
  /** Claims that are broken at its end, by what was before the fork too. */
  broken: string[]
}

/** `luck`: another seed for all that is drawn from the fork on. `undigested`: faster, for many. */
export interface ForkOptions {
  sink?: (fact: Fact) => void
  luck?: Seed
  undigested?: true
  /** Gives a fault other targets, at the moment when it begins. */
  aim?: (fault: FaultInput) => FaultInput
}
export type FaultInput = Extract<Input, { kind: 'fault' }>

/** The recording of a fork: it replays like any other. */
export const recordingOf = ({ header, endMs }: Origin, { inputs }: Forked): Recording => ({
  header,
  entries: [...inputs.map(input => ({ t: 'input' as const, input })), { t: 'watermark', toMs: endMs }],
})

/**
 * A replayed fork as a file keeps it: it says what it is, and holds the digest to which it replays. `words`: what was
 * changed.
 */
export function savedFork({ recording, facts, digest, endMs }: Replayed, fromMs: SimMs, words: string): Recording {
  const inputs = recording.entries.filter(entry => entry.t === 'input')
  const last: Entry[] = facts.length === 0 ? [] : [{ t: 'digest', fact: facts.length - 1, digest }]
  return {
    header: { ...recording.header, whatIf: { fromMs, words: words.slice(0, TEXT_LENGTH_MAX) } },
    entries: [...inputs, { t: 'watermark', toMs: endMs }, ...last],
  }
}

/** An input to come: of the recording, or of the fork itself. */
interface Coming {
  input: Input
  no: InputNo | null
  isChanged?: boolean
}

const isAct = (input: Input): input is Extract<Input, { kind: 'act' }> => input.kind === 'act'
/** What a decision answers, by identity. */
const answeredBy = ({ action }: Extract<Input, { kind: 'act' }>): string[] =>
  [action.letter, action.request].filter(id => id !== undefined)

/**
 * Runs a fork to the end, in slices: each `next()` runs a second of simulated time or so. Facts from the fork on go to
 * the sink. The plan was checked with `wrongFork`; throws `AssertionFailed` where the simulation does.
 */
export function* forkSteps(origin: Origin, plan: ForkPlan, options: ForkOptions = {}): Generator<SimMs, Forked, void> {
  const run = new ForkRun(origin, plan, options)
  while (run.step()) yield run.nowMs
  return { ...run.forked, broken: brokenIn(run.world) }
}

/** `forkSteps` in one go. */
export function runFork(...given: Parameters<typeof forkSteps>): Forked {
  return runThrough(forkSteps(...given))
}

const SLICE_MS = 1_000

/** How many inputs a fork at a time has in its past: what is put in at that very time is looked at anew. */
const pastOf = (inputs: readonly Input[], atMs: SimMs): number => inputs.findLastIndex(input => input.atMs < atMs) + 1
/** Claims that are broken in a world. */
const brokenIn = ({ broken }: World): string[] => Object.keys(broken).filter(claim => (broken[claim]?.length ?? 0) > 0)

/** The cluster at a time, when all before input `until` was put in. */
function simAt({ scenario, inputs, checkpoint }: Origin, until: InputNo, atMs: SimMs): Simulation {
  const sim = resume({ scenario, faults }, JSON.parse(checkpoint.world) as World)
  for (const input of inputs.slice(checkpoint.inputs, until)) sim.submit(input)
  sim.runUntil(Math.max(atMs, sim.world.nowMs))
  return sim
}

/**
 * The cluster as an input of the recording found it, which comes after the origin: whoever would have put in something
 * else may ask it what is refused.
 */
export function foundBy(origin: Origin, no: InputNo): Simulation {
  const input = origin.inputs[no]
  assert(input !== undefined, `the recording has input ${no}`)
  return simAt(origin, no, input.atMs)
}

/** The world at a fork's very time: all of its past has happened, and nothing of what is looked at anew. */
function worldAt(origin: Origin, atMs: SimMs): World {
  if (origin.ready === undefined) return simAt(origin, pastOf(origin.inputs, atMs), atMs).world
  assert(origin.ready.nowMs === atMs, 'the fork is made where its world was brought to')
  return cloneJson(origin.ready)
}

/** The same origin, brought to a fork's very time: for many forks there, none of which needs to run up to it. */
export function broughtTo(origin: Origin, atMs: SimMs): Origin {
  return { ...origin, ready: worldAt(origin, atMs) }
}

class ForkRun {
  readonly forked: Omit<Forked, 'broken'>
  readonly #sim: Simulation
  readonly #endMs: SimMs
  readonly #aim: ForkOptions['aim']
  readonly #coming: Coming[]
  readonly #recorded: readonly Input[]
  /**
   * By seat: those that are played by somebody else by plan, those taken over, and those that still live as they did.
   */
  readonly #replaced = new Set<number>()
  readonly #parted = new Set<number>()
  readonly #watches = new Map<number, Watch>()
  readonly #withdrawn = new Set<InputNo>()

  constructor(origin: Origin, { atMs, changes }: ForkPlan, { sink, luck, undigested, aim }: ForkOptions) {
    const { scenario, inputs, endMs, facts } = origin
    const from = pastOf(inputs, atMs)
    this.#recorded = inputs
    this.#endMs = endMs
    this.#aim = aim
    this.forked = { inputs: inputs.slice(0, from), dropped: [], takenOver: [], kept: 0 }
    const sim = (this.#sim = resume(
      {
        scenario,
        faults,
        ...(undigested === undefined ? {} : { undigested }),
        sink: fact => {
          sink?.(fact)
          const seat = fact.node === null ? -1 : sim.ids.indexOf(fact.node)
          this.#watches.get(seat)?.see(fact)
        },
      },
      worldAt(origin, atMs),
    ))
    this.#coming = comingOf(inputs, from, changes)
    this.#begin(changes, atMs, facts, luck)
  }

  get nowMs(): SimMs {
    return this.#sim.world.nowMs
  }
  get world(): World {
    return this.#sim.world
  }

  /** Puts in what the fork itself says of its first moment. */
  #begin(changes: readonly Change[], atMs: SimMs, facts: readonly Fact[] | null, luck: Seed | undefined): void {
    const { world, ids } = this.#sim
    if (luck !== undefined) this.#put({ kind: 'luck', atMs, seed: luck })
    for (const change of changes) {
      if (change.kind === 'withdraw') this.#withdrawn.add(change.input)
      if (change.kind === 'drop-fault') {
        const fault = this.#recorded[change.input]
        if (fault?.kind === 'fault' && world.faults.some(({ id }) => id === fault.id))
          this.#put({ kind: 'heal', atMs, id: fault.id })
      }
      if (change.kind === 'play') {
        this.#replaced.add(change.seat)
        this.#put({ kind: 'seat', atMs, seat: change.seat, playedBy: 'bot', belief: change.belief })
      }
    }
    const students = new Set(
      this.#coming.flatMap(({ input }) => (input.kind === 'seat' && input.playedBy === 'student' ? [input.seat] : [])),
    )
    for (const [seat, node] of world.nodes.entries()) {
      if (this.#replaced.has(seat) || (node.playedBy !== 'student' && !students.has(seat))) continue
      if (facts === null) this.#takeOver(seat)
      else this.#watches.set(seat, new Watch(facts, ids[seat] ?? '', world.facts))
    }
  }

  /** Runs on; false when the end has come. */
  step(): boolean {
    const { world } = this.#sim
    if (world.ended || (this.#coming.length === 0 && world.nowMs >= this.#endMs)) return false
    const next = this.#coming[0]
    const untilMs = Math.min(next?.input.atMs ?? this.#endMs, world.nowMs - (world.nowMs % SLICE_MS) + SLICE_MS)
    this.#run(untilMs)
    // What was put in at one time is put in together, in its order.
    if (next !== undefined && next.input.atMs <= world.nowMs) {
      this.#coming.shift()
      this.#take(next)
    }
    return true
  }

  /** To a time: while somebody is watched, from event to event. */
  #run(untilMs: SimMs): void {
    const { world } = this.#sim
    while (this.#watches.size > 0 && !world.ended) {
      const nextMs = this.#sim.nextAtMs() ?? Infinity
      if (nextMs > untilMs) break
      this.#sim.runUntil(nextMs)
      this.#look()
    }
    this.#sim.runUntil(Math.max(untilMs, world.nowMs))
    this.#look()
  }

  #look(): void {
    for (const [seat, watch] of this.#watches) {
      if (!watch.hasParted(this.nowMs)) continue
      this.#watches.delete(seat)
      this.#takeOver(seat)
    }
  }

  /** The good rules take a seat over, but for what its student decides later. */
  #takeOver(seat: number): void {
    this.#parted.add(seat)
    if (this.#sim.world.nodes[seat]?.playedBy === 'student') this.forked.takenOver.push({ seat, atMs: this.nowMs })
    const leaves = this.#recorded.flatMap((input, no) =>
      isAct(input) && input.seat === seat && (input.atMs >= this.nowMs || this.#withdrawn.has(no))
        ? answeredBy(input)
        : [],
    )
    this.#put({ kind: 'seat', atMs: this.nowMs, seat, playedBy: 'bot', leaves: [...new Set(leaves)] })
  }

  #take({ input, no, isChanged = false }: Coming): void {
    if (no !== null && this.#withdrawn.has(no)) return this.#drop(no, 'withdrawn', null)
    switch (input.kind) {
      case 'act': {
        if (no !== null && this.#replaced.has(input.seat)) return this.#drop(no, 'replaced', null)
        const why = isChanged || this.#parted.has(input.seat) ? this.#sim.refusalOf(input.seat, input.action) : null
        if (no !== null && why !== null) return this.#drop(no, 'refused', why)
        this.forked.kept++
        return this.#put(input)
      }
      // Whoever comes back finds another history than theirs.
      case 'seat':
        return this.#replaced.has(input.seat) || this.#parted.has(input.seat) ? undefined : this.#put(input)
      case 'fault':
        return this.#sim.world.faults.some(({ id }) => id === input.id)
          ? undefined
          : this.#put(this.#aim?.(input) ?? input)
      default:
        return this.#put(input)
    }
  }

  #drop(input: InputNo, cause: Dropped['cause'], why: Dropped['why']): void {
    this.forked.dropped.push({ input, cause, why })
  }

  #put(input: Input): void {
    this.forked.inputs.push(input)
    this.#sim.submit(input)
  }
}

/** What is put in from the fork on, in order: what the recording has, changed, and what is new. */
function comingOf(recorded: readonly Input[], from: InputNo, changes: readonly Change[]): Coming[] {
  const gone = new Set(changes.flatMap(change => (change.kind === 'drop-fault' ? [change.input] : [])))
  const goneIds = new Set(
    [...gone].flatMap(no => {
      const input = recorded[no]
      return input?.kind === 'fault' ? [input.id] : []
    }),
  )
  const decided = new Map(
    changes.flatMap(change => (change.kind === 'decide' ? [[change.input, change.action] as const] : [])),
  )
  const old = recorded.flatMap((input, no): Coming[] => {
    if (no < from || gone.has(no) || (input.kind === 'heal' && goneIds.has(input.id))) return []
    const action = decided.get(no)
    return [
      input.kind === 'act' && action !== undefined
        ? { input: { ...input, action }, no, isChanged: true }
        : { input, no },
    ]
  })
  const added = changes.flatMap((change): Coming[] =>
    change.kind === 'add-fault' ? [{ input: change.fault, no: null }] : [],
  )
  return [...added, ...old].toSorted((a, b) => a.input.atMs - b.input.atMs)
}
