// Runs an attack. A whole run takes about a millisecond, so every edit runs it again from time 0.

import { faults } from '../faults/index.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { SimMs } from '../sim/model/types.ts'
import { startSimulation } from '../sim/simulation.ts'
import type { Simulation } from '../sim/simulation.ts'
import { PUZZLE_SEED, latencyBetween } from './game.ts'
import type { Game } from './game.ts'
import { decodeMove, encodeMove, faultOf, interceptionOf, isNodeMove } from './moves.ts'
import type { Attack, Move } from './moves.ts'
import type { PuzzleSetup, ReplyCondition } from './puzzle.ts'

export interface AttackRun {
  /** The moves that took effect. One whose message was never sent, or was cut off at once, is left out. */
  attack: Attack
  inputs: readonly Input[]
  facts: readonly Fact[]
  /** The messages that are drawn. Those that cannot arrive before the end are left out. */
  messages: readonly FactOf<'sent'>[]
  /** When each condition of the goal was met, or null if it was not. */
  metAtMs: readonly (SimMs | null)[]
  isWon: boolean
}

/** Watches a run. */
export interface RunObserver {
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

/** Returns whether a reply has the content and the sender that a condition asks for, whatever its time. */
export const isWantedReply = ({ reply: wanted, from }: ReplyCondition, { reply, node }: FactOf<'replied'>): boolean =>
  (from ?? node) === node &&
  Object.entries(wanted).every(([name, value]) => JSON.stringify(Reflect.get(reply, name)) === JSON.stringify(value))

function replyMetAtMs(setup: PuzzleSetup, condition: ReplyCondition, facts: readonly Fact[]): SimMs | null {
  const replied = replyTo(facts, condition.client)
  if (replied === undefined) return null
  const isInTime = replied.atMs < (setup.requests[condition.before ?? -1]?.atMs ?? Infinity)
  return isInTime && isWantedReply(condition, replied) ? replied.atMs : null
}

/** Runs a puzzle with an attack whose moves it offers: see `isOffered`. */
export function runAttack(
  { puzzle, mission, settings, nodes }: Game,
  attack: Attack,
  observer?: RunObserver,
): AttackRun {
  const { setup } = puzzle
  const { tools, conditions, durationMs, labels } = setup
  const facts: Fact[] = []
  const inputs: Input[] = []
  const messages: FactOf<'sent'>[] = []
  const applied = new Set<Move>(attack.filter(isNodeMove))
  const reachedAtMs = conditions.map((): SimMs | null => null)
  const justSent: FactOf<'sent'>[] = []
  function sink(fact: Fact): void {
    facts.push(fact)
    if (fact.kind === 'sent') justSent.push(fact)
    observer?.onFact(fact, sim)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink, skipDigest: true }, PUZZLE_SEED, settings)
  function submit(input: Input): void {
    inputs.push(input)
    sim.submit(input)
  }

  function intercept(sent: FactOf<'sent'>): void {
    if (sent.atMs + latencyBetween(setup, sent.node, sent.to) > durationMs || labels.hides?.(sent) === true) return
    messages.push(sent)
    const move = attack.find(other => !isNodeMove(other) && other.message === sent.message)
    if (move === undefined || isNodeMove(move) || sent.arrivals.length === 0) return
    applied.add(move)
    submit(interceptionOf(move, tools, sent.atMs))
  }

  function checkStates(nowMs: SimMs): void {
    for (const [index, condition] of conditions.entries()) {
      if (!('isReached' in condition)) continue
      const seat = nodes.indexOf(condition.node)
      if (sim.world.nodes[seat]?.isUp === true && condition.isReached(sim.self(seat))) reachedAtMs[index] ??= nowMs
      else if (condition.atEnd) reachedAtMs[index] = null
    }
  }

  // The order in which the player made the moves must not matter.
  const pending = attack
    .filter(isNodeMove)
    .toSorted((a, b) => a.atMs - b.atMs || (encodeMove(a) < encodeMove(b) ? -1 : 1))
    .map(move => faultOf(move, tools))
  for (let nowMs = 0; ;) {
    sim.runUntil(nowMs)
    for (let input = pending[0]; input?.atMs === nowMs; input = pending[0]) {
      pending.shift()
      submit(input)
    }
    sim.runUntil(nowMs)
    for (const sent of justSent.splice(0)) intercept(sent)
    checkStates(nowMs)
    const observedMs = observer?.onInstant(sim) ?? Infinity
    if (nowMs === durationMs) break
    nowMs = Math.min(sim.nextAtMs() ?? Infinity, pending[0]?.atMs ?? Infinity, observedMs, durationMs)
  }
  submit({ kind: 'end', atMs: durationMs })

  const metAtMs = conditions.map((condition, index) =>
    'client' in condition ? replyMetAtMs(setup, condition, facts) : (reachedAtMs[index] ?? null),
  )
  const isWon = !metAtMs.includes(null)
  return { attack: attack.filter(move => applied.has(move)), inputs, facts, messages, metAtMs, isWon }
}

/** Returns whether a puzzle has a move's tool and, for a fault, its node and its start time. */
export const isOffered = ({ puzzle: { setup }, nodes }: Game, move: Move): boolean =>
  move.tool in setup.tools &&
  (!isNodeMove(move) || (nodes.includes(move.node) && startTimesOf(setup).includes(move.atMs)))

/** Decodes the moves that a puzzle offers, and leaves out all other codes. */
export const decodeOffered = (game: Game, codes: readonly string[]): Attack =>
  codes.flatMap(code => decodeMove(code) ?? []).filter(move => isOffered(game, move))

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
