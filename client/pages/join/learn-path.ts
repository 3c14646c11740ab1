import { coursePath, pathTo } from '../../navigation/paths.ts'
import { loadProgress } from '../../storage/progress.ts'

/** Returns where a student alone begins: a newcomer at the first puzzle, and anybody else at the course page. */
export function learnPath(): string {
  const { puzzles, rounds, lastPlayed } = loadProgress()
  const isNew = lastPlayed === null && Object.keys({ ...puzzles, ...rounds }).length === 0
  return isNew ? pathTo('/puzzles') : coursePath()
}
