// A student's part in a lesson's puzzle step. This module loads all puzzles, so import it on demand.

import { useState } from 'preact/hooks'
import { encodeMove } from '#shared/puzzles/moves.ts'
import type { Attack } from '#shared/puzzles/moves.ts'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import { findPuzzle } from '#shared/puzzles/registry.ts'
import { texts } from '#text/puzzle-step'
import { PuzzlePlayer } from '../../../components/puzzle/player.tsx'
import { AttackScreen, PredictionScreen, WithPuzzle } from '../../../components/slides/puzzle.tsx'
import type { PredictionScreenProps } from '../../../components/slides/puzzle.tsx'
import type { StudentSession } from '../../../model/student/student-session.ts'
import './puzzle.css'

/** Lets the student attack the class's puzzle and its sequels, and reports a win of that puzzle to the server. */
export function ClassPuzzle({ game, puzzleId }: { game: StudentSession; puzzleId: string }) {
  const [isCounted, setCounted] = useState(false)
  const [refusal, setRefusal] = useState<string | null>(null)
  async function report({ id }: Puzzle, attack: Attack): Promise<void> {
    if (id !== puzzleId || isCounted) return
    const result = await game.link.request('attack', { puzzle: id, moves: attack.map(encodeMove) })
    if (result.ok) setCounted(true)
    else if (typeof result.reason === 'string') setRefusal(result.reason)
  }
  if (findPuzzle(puzzleId) === undefined) return <p>{texts.unknown}</p>
  return (
    <div class="class-puzzle">
      <p role="status">{isCounted ? texts.counted : (refusal ?? texts.notGraded)}</p>
      <PuzzlePlayer puzzleId={puzzleId} onWin={(puzzle, attack) => void report(puzzle, attack)} />
    </div>
  )
}

/** Shows the winning attack that is on the projector. */
export function ClassAttack({ puzzleId, attack }: { puzzleId: string; attack: readonly string[] }) {
  return (
    <div class="class-puzzle">
      <WithPuzzle id={puzzleId}>{({ original }) => <AttackScreen game={original} attack={attack} />}</WithPuzzle>
    </div>
  )
}

/** Shows the run whose result the class predicts, with the vote. */
export function PredictionSheet({ question, renderVote }: Pick<PredictionScreenProps, 'question' | 'renderVote'>) {
  const { puzzle } = question
  if (puzzle === undefined) return null
  return (
    <div class="class-prediction">
      <WithPuzzle id={puzzle.id}>
        {games => <PredictionScreen games={games} shown={puzzle} question={question} renderVote={renderVote} />}
      </WithPuzzle>
    </div>
  )
}
