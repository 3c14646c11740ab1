// A student's part in a lesson's puzzle step. This module loads all puzzles, so import it on demand.

import { useState } from 'preact/hooks'
import { describePrediction } from '#shared/lesson/sessions/puzzle-prediction.ts'
import { encodeMove } from '#shared/puzzles/moves.ts'
import type { Attack } from '#shared/puzzles/moves.ts'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import { findPuzzle } from '#shared/puzzles/registry.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts } from '#text/puzzle-step'
import { PuzzlePlayer } from '../../../components/puzzle/player.tsx'
import { PuzzleScreen } from '../../../components/slides/puzzle.tsx'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { QuestionWithKeys } from '../../../screens/round/question.tsx'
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

/** Shows the attack whose result the class predicts, with the vote. */
export function PredictionSheet({ game, question }: { game: StudentSession; question: QuestionView }) {
  const { puzzle, disclosure } = question
  return (
    <div class="class-prediction">
      <PuzzleScreen puzzleId={puzzle?.id ?? ''} shown={puzzle} isUncovered={disclosure === 'answer'}>
        <QuestionWithKeys game={game} question={describePrediction(question)} />
      </PuzzleScreen>
    </div>
  )
}
