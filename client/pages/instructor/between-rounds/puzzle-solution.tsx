// This module loads all puzzles, so import it on demand.

import { texts } from '#text/puzzle-step'
import { DialogButton } from '../../../components/index.ts'
import { AttackScreen, WithPuzzle } from '../../../components/slides/puzzle.tsx'

/** Opens a puzzle's solution on request. It is part of the notes, which One screen does not show. */
export function PuzzleSolution({ puzzleId }: { puzzleId: string }) {
  return (
    <div class="puzzle-solution">
      <DialogButton name="solution" icon="eye" text={texts.solution.open} title={texts.solution.title}>
        <WithPuzzle id={puzzleId}>{({ original }) => <AttackScreen game={original} />}</WithPuzzle>
      </DialogButton>
    </div>
  )
}
