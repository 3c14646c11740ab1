// Runs an attack. A whole run takes about a millisecond, so every edit runs it again from time 0.

import { faults } from '../faults/index.ts'
import { fail } from '../sim/model/assert.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { SimMs } from '../sim/model/types.ts'
import { startSimulation } from '../sim/simulation.ts'
import type { Simulation } from '../sim/simulation.ts'
import { PUZZLE_SEED, latencyBetween } from './game.ts'
import type { Game } from './game.ts'
import { decodeMove, encodeMove, faultOf, interceptionOf, isNodeMove, needsSecondTraitor, traitorOf } from './moves.ts'
import type { Attack, Move } from './moves.ts'
import type { Condition, PuzzleSetup, ReplyCondition, StateCondition } from './puzzle.ts'

export interface AttackRun {
  /** The moves that took effect. One whose message was never sent, or was cut off at once, is left out. */
  attack: Attack
  inputs: readonly Input[]
  facts: readonly Fact[]
  /** The messages that are drawn, including those that are still in flight at the end. */
  messages: readonly FactOf<'sent'>[]
  /** The end of the diagram: the puzzle's duration, or later if the verdict is only decided then. */
  endMs: SimMs
  /** The facts after `endMs`, as far as the verdict needed them. */
  laterFacts: readonly Fact[]
  /** When each condition of the goal was met, or null if it was not. */
  metAtMs: readonly (SimMs | null)[]
  isWon: boolean
}

/** Watches a run. */
interface RunObserver {
  onFact(fact: Fact, sim: Simulation): void
  /** Called after all that happens at an instant. Returns a later instant at which it must be called too, if any. */
  onInstant(sim: Simulation): SimMs | null
}

/** Faults start between the whole and half seconds at which events happen, so that no tie decides a puzzle. */
const START_OFFSET_MS = 400

/** Returns the instants at which a node's fault can start. */
export const startTimesOf = ({ durationMs, stepMs }: PuzzleSetup): SimMs[] =>
  Array.from({ length: Math.floor((durationMs - 1_000) / stepMs) }, (_, step) => step * stepMs + START_OFFSET_MS)

export const replyTo = (facts: readonly Fact[], client: number): FactOf<'replied'> | undefined =>
  facts.find((fact): fact is FactOf<'replied'> => fact.kind === 'replied' && fact.client === client)

const hasFields = (value: unknown): value is object => value instanceof Object && !Array.isArray(value)

const matches = (value: unknown, pattern: unknown): boolean =>
  hasFields(value) && hasFields(pattern)
    ? Object.entries(pattern).every(([name, part]) => matches(Reflect.get(value, name), part))
    : JSON.stringify(value) === JSON.stringify(pattern)

/** Returns whether a reply has the content and the sender that a condition asks for, whatever its time. */
export const isWantedReply = ({ reply: wanted, from }: ReplyCondition, { reply, node }: FactOf<'replied'>): boolean =>
  (from ?? node) === node && matches(reply, wanted)

/** How long a run goes on without moves after the puzzle's duration. */
export const OVERTIME_MS = 20_000
/** The time that a lengthened diagram shows after the verdict is decided. */
export const END_MARGIN_MS = 1_000

/**
 * Returns whether a drawn message can be attacked: it is due within the duration, and no partition stops it at once.
 */
export const isAttackable = (setup: PuzzleSetup, { arrivals, atMs, node, to }: FactOf<'sent'>): boolean =>
  arrivals.length > 0 && atMs + latencyBetween(setup, node, to) <= setup.durationMs

/** Returns the content that a traitor sends in place of a message's own. */
export const lieFor = (setup: PuzzleSetup, { body }: FactOf<'sent'>): FactOf<'sent'>['body'] =>
  setup.falsify?.(body) ?? fail('a puzzle that offers lies needs `falsify`')

/** Returns the instant before which a condition must be met. */
const deadlineOf = ({ requests }: PuzzleSetup, { before }: Condition): SimMs => requests[before ?? -1]?.atMs ?? Infinity

/** A round limits a crash, so that its student is not idle for long. A puzzle need not. */
const PUZZLE_FAULTS = { ...faults, crash: { ...faults.crash, canLastUntilHealed: true } }

/** A simulation under attack, which follows the conditions of the goal as it advances. */
export class AttackedSimulation {
  readonly sim: Simulation
  readonly facts: Fact[] = []
  /** When a condition or `isWaiting` last became true or false. */
  changedAtMs: SimMs = 0
  /** Whether the node of some condition still awaits its outcome. */
  isWaiting = false
  readonly #setup: PuzzleSetup
  readonly #attack: Attack
  readonly #observer: RunObserver | undefined
  readonly #inputs: Input[] = []
  readonly #pendingFaults: Input[]
  readonly #applied: Set<Move>
  readonly #justSent: FactOf<'sent'>[] = []
  readonly #messages: FactOf<'sent'>[] = []
  readonly #replies = new Map<number, FactOf<'replied'>>()
  readonly #metAtMs: (SimMs | null)[]

  constructor({ puzzle: { setup }, mission, settings }: Game, attack: Attack, observer?: RunObserver) {
    this.#setup = setup
    this.#attack = attack
    this.#observer = observer
    this.#applied = new Set(attack.filter(isNodeMove))
    this.#metAtMs = setup.conditions.map(() => null)
    // The order in which the player made the moves must not matter.
    this.#pendingFaults = attack
      .filter(isNodeMove)
      .toSorted((a, b) => a.atMs - b.atMs || (encodeMove(a) < encodeMove(b) ? -1 : 1))
      .map(move => faultOf(move, setup.tools))
    const sink = (fact: Fact): void => {
      this.facts.push(fact)
      if (fact.kind === 'sent') this.#justSent.push(fact)
      if (fact.kind === 'replied') this.#replies.set(fact.client, fact)
      observer?.onFact(fact, this.sim)
    }
    this.sim = startSimulation({ mission, faults: PUZZLE_FAULTS, sink, skipDigest: true }, PUZZLE_SEED, settings)
  }

  get isWon(): boolean {
    return !this.#metAtMs.includes(null)
  }

  /** Whether nothing that may still happen can change the verdict. */
  get isDecided(): boolean {
    const { conditions } = this.#setup
    if (this.isWon) return !conditions.some(condition => 'atEnd' in condition)
    return conditions.some(
      (condition, index) =>
        'client' in condition &&
        this.#metAtMs[index] === null &&
        (this.#replies.has(condition.client) || deadlineOf(this.#setup, condition) <= this.sim.world.nowMs),
    )
  }

  /** Runs up to and including an instant, or until `stops` returns true. */
  runUntil(endMs: SimMs, stops = (): boolean => false): this {
    const { sim } = this
    const pending = this.#pendingFaults
    for (let { nowMs } = sim.world; ;) {
      sim.runUntil(nowMs)
      for (let input = pending[0]; input?.atMs === nowMs; input = pending[0]) {
        pending.shift()
        this.#submit(input)
      }
      sim.runUntil(nowMs)
      for (const sent of this.#justSent.splice(0)) this.#intercept(sent)
      this.#checkConditions(nowMs)
      const observedMs = this.#observer?.onInstant(sim) ?? Infinity
      if (nowMs >= endMs || stops()) return this
      nowMs = Math.min(sim.nextAtMs() ?? Infinity, pending[0]?.atMs ?? Infinity, observedMs, endMs)
    }
  }

  /** Returns the run so far. */
  toRun(): AttackRun {
    const endMs = this.sim.world.nowMs
    return {
      attack: this.#attack.filter(move => this.#applied.has(move)),
      inputs: [...this.#inputs, { kind: 'end', atMs: endMs }],
      facts: [...this.facts],
      messages: this.#messages.filter(sent => sent.atMs < endMs),
      endMs,
      laterFacts: [],
      metAtMs: [...this.#metAtMs],
      isWon: this.isWon,
    }
  }

  #submit(input: Input): void {
    this.#inputs.push(input)
    this.sim.submit(input)
  }

  #intercept(sent: FactOf<'sent'>): void {
    if (this.#setup.labels.hides?.(sent) === true) return
    this.#messages.push(sent)
    const move = this.#attack.find(other => !isNodeMove(other) && other.message === sent.message)
    if (move === undefined || isNodeMove(move) || !isAttackable(this.#setup, sent)) return
    this.#applied.add(move)
    const { atMs, message } = sent
    if (move.tool !== 'lie') return this.#submit(interceptionOf(move, this.#setup.tools, atMs))
    this.#submit({ kind: 'alter', atMs, message, body: lieFor(this.#setup, sent) })
  }

  #holds(condition: Condition): boolean {
    if ('client' in condition) {
      const replied = this.#replies.get(condition.client)
      // No protocol guarantees anything about a traitor's reply.
      if (replied === undefined || replied.node === traitorOf(this.#setup.tools, this.#attack)) return false
      return replied.atMs < deadlineOf(this.#setup, condition) && isWantedReply(condition, replied)
    }
    if (this.sim.world.nowMs >= deadlineOf(this.#setup, condition)) return false
    return this.#nodeHas(condition, 'isReached')
  }

  #nodeHas(condition: StateCondition, state: 'isReached' | 'isWaiting'): boolean {
    const seat = this.sim.ids.indexOf(condition.node)
    return this.sim.world.nodes[seat]?.isUp === true && condition[state]?.(this.sim.self(seat)) === true
  }

  #checkConditions(nowMs: SimMs): void {
    for (const [index, condition] of this.#setup.conditions.entries()) {
      const wasMet = this.#metAtMs[index] !== null
      if ((wasMet && !('atEnd' in condition)) || this.#holds(condition) === wasMet) continue
      this.#metAtMs[index] = wasMet ? null : nowMs
      this.changedAtMs = nowMs
    }
    const isWaiting = this.#setup.conditions.some(one => 'node' in one && this.#nodeHas(one, 'isWaiting'))
    if (isWaiting !== this.isWaiting) this.changedAtMs = nowMs
    this.isWaiting = isWaiting
  }
}

/**
 * Runs a puzzle with an attack whose moves it offers: see `isOffered`. The end of the diagram must not decide the
 * verdict, so the run goes on for `OVERTIME_MS`. If that changes the verdict, the result is long enough to show why.
 */
export function runAttack(game: Game, attack: Attack, endMsMin: SimMs = 0): AttackRun {
  const { durationMs } = game.puzzle.setup
  const attacked = new AttackedSimulation(game, attack).runUntil(Math.max(durationMs, endMsMin))
  const run = attacked.toRun()
  const wasWaiting = attacked.isWaiting
  attacked.runUntil(durationMs + OVERTIME_MS, () => attacked.isDecided)
  if (attacked.isWon === run.isWon && attacked.isWaiting === wasWaiting)
    return { ...run, laterFacts: attacked.facts.slice(run.facts.length) }
  return new AttackedSimulation(game, attack).runUntil(attacked.changedAtMs + END_MARGIN_MS).toRun()
}

/** Removes those of `candidates` that a winning attack does not need. */
export function withoutNeedlessMoves(game: Game, attack: Attack, candidates: Attack = attack): Attack {
  const shorter = attack
    .filter(move => candidates.includes(move))
    .map(move =>
      runAttack(
        game,
        attack.filter(other => other !== move),
      ),
    )
    .find(({ isWon }) => isWon)
  return shorter === undefined ? attack : withoutNeedlessMoves(game, shorter.attack, candidates)
}

/** Returns whether a puzzle has a move's tool and, for a fault, its node and its start time. */
export const isOffered = ({ puzzle: { setup }, nodes }: Game, move: Move): boolean =>
  move.tool in setup.tools &&
  (!isNodeMove(move) || (nodes.includes(move.node) && startTimesOf(setup).includes(move.atMs)))

/** Decodes the moves that a puzzle offers, and leaves out all other codes and the moves of a second traitor. */
export const decodeOffered = (game: Game, codes: readonly string[]): Attack =>
  codes
    .flatMap(code => decodeMove(code) ?? [])
    .filter(move => isOffered(game, move))
    .filter((move, _, attack) => !needsSecondTraitor(game.puzzle.setup.tools, attack, move))

export type AttackError = 'too-many-moves' | 'unknown-move' | 'move-without-effect'

/**
 * Checks and runs an attack from an untrusted source, such as an address or a student's page. The work is bounded by
 * the puzzle's budget and duration.
 */
export function checkAttack(
  game: Game,
  codes: readonly string[],
): { ok: true; run: AttackRun } | { ok: false; error: AttackError } {
  if (codes.length > game.puzzle.budget) return { ok: false, error: 'too-many-moves' }
  const attack = decodeOffered(game, codes)
  if (attack.length < codes.length) return { ok: false, error: 'unknown-move' }
  if (new Set(attack.map(encodeMove)).size < attack.length) return { ok: false, error: 'move-without-effect' }
  const run = runAttack(game, attack)
  return run.attack.length < attack.length ? { ok: false, error: 'move-without-effect' } : { ok: true, run }
}
