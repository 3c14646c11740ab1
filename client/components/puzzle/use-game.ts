import { useMemo } from 'preact/hooks'
import { createGame } from '#shared/puzzles/game.ts'
import type { Game } from '#shared/puzzles/game.ts'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import { getMissionIfLoaded } from '../../loader/missions.ts'

/** Returns a puzzle ready to run, or null until its mission has loaded. */
export function useGame(puzzle: Puzzle): Game | null {
  const mission = puzzle.model ?? getMissionIfLoaded(puzzle.missionId)
  return useMemo(() => mission && createGame(puzzle, mission), [puzzle, mission])
}
