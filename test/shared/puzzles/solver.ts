// Measures a puzzle: an exhaustive search for its shortest attacks, and the share of random plays that win.

import type { Game } from '#shared/puzzles/game.ts'
import { encodeMove, isNodeMove, messageToolsOf, needsSecondTraitor, nodeToolsOf } from '#shared/puzzles/moves.ts'
import type { Attack, Move } from '#shared/puzzles/moves.ts'
import { isAttackable, runAttack, startTimesOf } from '#shared/puzzles/run.ts'
import type { AttackRun } from '#shared/puzzles/run.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'

/** Returns every move that the page lets the player add to a run, by tool. */
function listMoves({ puzzle: { setup }, nodes }: Game, { attack, messages }: AttackRun): Move[][] {
  const codes = new Set(attack.map(encodeMove))
  const open = messages.filter(
    sent => isAttackable(setup, sent) && !attack.some(move => !isNodeMove(move) && move.message === sent.message),
  )
  return [
    ...messageToolsOf(setup.tools).map(tool => open.map(({ message }) => ({ tool, message }))),
    ...nodeToolsOf(setup.tools).map(tool =>
      nodes
        .flatMap(node => startTimesOf(setup).map(atMs => ({ tool, node, atMs })))
        .filter(move => !codes.has(encodeMove(move))),
    ),
  ]
    .map(moves => moves.filter(move => !needsSecondTraitor(setup.tools, attack, move)))
    .filter(moves => moves.length > 0)
}

/** Sorts moves in the order in which a run applies them: by time, and faults before messages. */
function rankOf(move: Move, { messages }: AttackRun): string {
  const atMs = isNodeMove(move) ? move.atMs : messages.find(({ message }) => message === move.message)?.atMs
  return `${String(atMs).padStart(6, '0')} ${isNodeMove(move) ? 0 : 1} ${encodeMove(move)}`
}

/**
 * Yields the run of every attack with exactly `size` moves. A move changes only its future, so adding moves in time
 * order reaches every set, and each once.
 */
function* runsOfSize(game: Game, size: number, attack: Attack = [], lastRank = ''): Generator<AttackRun> {
  const run = runAttack(game, attack)
  if (attack.length === size) return yield run
  for (const move of listMoves(game, run).flat()) {
    const rank = rankOf(move, run)
    if (rank > lastRank) yield* runsOfSize(game, size, [...attack, move], rank)
  }
}

/** Yields the run of every winning attack of up to `sizeMax` moves, the shorter ones first. */
export function* findAllWins(game: Game, sizeMax = game.puzzle.budget): Generator<AttackRun> {
  for (let size = 0; size <= sizeMax; size++) for (const run of runsOfSize(game, size)) if (run.isWon) yield run
}

export interface SearchResult {
  /** All winning attacks of the smallest size, in time order. Empty if there is none within the limit. */
  wins: Attack[]
  /** The number of attacks of that size or, without a win, of all sizes. */
  tried: number
}

/** Tries every attack of up to `sizeMax` moves, the shorter ones first. */
export function findShortestAttacks(game: Game, sizeMax: number): SearchResult {
  let total = 0
  for (let size = 0; size <= sizeMax; size++) {
    const result: SearchResult = { wins: [], tried: 0 }
    for (const { isWon, attack } of runsOfSize(game, size)) {
      result.tried++
      if (isWon) result.wins.push(attack)
    }
    if (result.wins.length > 0) return result
    total += result.tried
  }
  return { wins: [], tried: total }
}

/** Returns the runs of `count` players, each of whom picks a tool and a target at random until the budget is spent. */
export function playAtRandom(game: Game, count: number): AttackRun[][] {
  // Many players begin with the same moves, so they share those runs.
  const known = new Map<string, AttackRun>()
  function runOnce(attack: Attack): AttackRun {
    const key = attack.map(encodeMove).join()
    if (!known.has(key)) known.set(key, runAttack(game, attack))
    return known.get(key)!
  }
  return Array.from({ length: count }, (_, seed) => {
    const runs = [runOnce([])]
    for (let turn = 0; turn < game.puzzle.budget; turn++) {
      const last = runs.at(-1)!
      const pick = <T>(purpose: string, items: readonly T[]): T | undefined =>
        items[drawBetween(seed, purpose, turn, 0, 0, Math.max(0, items.length - 1))]
      const move = pick('target', pick('tool', listMoves(game, last)) ?? [])
      if (move !== undefined) runs.push(runOnce([...last.attack, move]))
    }
    return runs
  })
}

/** Returns the share of `count` random plays that win with some move. */
export const randomWinShare = (game: Game, count: number): number =>
  playAtRandom(game, count).filter(runs => runs.some(run => run.isWon)).length / count
