// The screens of a lesson's puzzle step: the task, a winning attack, and the prediction of its rematch. Each fills its
// container. This module loads all puzzles, so import it on demand.

import type { ComponentChildren } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import type { ShownAttack } from '#shared/classroom/questions/question.ts'
import { describePrediction } from '#shared/lesson/plans/puzzle-prediction.ts'
import { hasPuzzle, loadPuzzleGames, rematchOf } from '#shared/lesson/plans/puzzle-rematch.ts'
import type { PuzzleGames } from '#shared/lesson/plans/puzzle-rematch.ts'
import type { Game } from '#shared/puzzles/game.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import type { AttackPicture } from '#shared/puzzles/picture.ts'
import { formatPuzzleText, rulesOf } from '#shared/puzzles/puzzle.ts'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import { decodeOffered } from '#shared/puzzles/run.ts'
import { wholeOf } from '#shared/sim/model/view/sequence.ts'
import type { DiagramView } from '#shared/sim/model/view/sequence.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts } from '#text/puzzle-step'
import { useFittedText } from '../hooks/use-fitted-text.ts'
import { useLoaded } from '../hooks/use-loaded.ts'
import { useMediaQuery } from '../hooks/use-media-query.ts'
import { describeMove } from '../puzzle/describe-move.ts'
import { SequenceFigure } from '../sequence/figure.tsx'
import './puzzle.css'

/** Renders its children once a puzzle has loaded. */
export function WithPuzzle({ id, children }: { id: string; children: (games: PuzzleGames) => ComponentChildren }) {
  const games = useLoaded(() => loadPuzzleGames(id), [id])
  if (!hasPuzzle(id)) return <h2>{texts.unknown}</h2>
  return games ? <>{children(games)}</> : <div class="puzzle-screen" />
}

/** Without codes, draws the puzzle's stored attack. */
const usePicture = (game: Game, codes: readonly string[] | undefined): AttackPicture =>
  useMemo(() => drawAttack(game, codes ? decodeOffered(game, codes) : game.puzzle.attack), [game, codes?.join()])

const describeAttack = (picture: AttackPicture): string =>
  picture.run.attack.map(move => describeMove(picture, move)).join(' · ') || texts.noMove

function Screen(props: { title: string; subtitle: string; view: DiagramView; children: ComponentChildren }) {
  const isPhone = useMediaQuery('(max-width: 45em)')
  return (
    <div class="puzzle-screen">
      <header>
        <h2>{props.title}</h2>
        <p>{props.subtitle}</p>
      </header>
      <div class="puzzle-screen-figure">
        <SequenceFigure view={props.view} isOverview={isPhone} />
      </div>
      <div class="puzzle-screen-panels">{props.children}</div>
    </div>
  )
}

/** Shrinks its text if its height is fixed. */
function Panel({ children }: { children: ComponentChildren }) {
  const panel = useRef<HTMLDivElement>(null)
  useFittedText(panel, [children])
  return <div ref={panel}>{children}</div>
}

function Rules({ puzzle, original = puzzle }: { puzzle: Puzzle; original?: Puzzle }) {
  const oldRules = rulesOf(original)
  return (
    <>
      <h3>{puzzle === original ? texts.rules : texts.newRules}</h3>
      <ul>
        {rulesOf(puzzle).map(rule => (
          <li key={rule} class={oldRules.includes(rule) ? undefined : 'is-changed'}>
            {rule}
          </li>
        ))}
      </ul>
    </>
  )
}

/** Shows the goal, the unattacked run and the rules, beside which the children stand. */
export function TaskScreen({ game, children }: { game: Game; children: ComponentChildren }) {
  const { puzzle } = game
  const view = wholeOf(usePicture(game, []).diagram)
  return (
    <Screen title={texts.title(puzzle.text)} subtitle={formatPuzzleText(puzzle, puzzle.text.goal)} view={view}>
      <Panel>
        <Rules puzzle={puzzle} />
      </Panel>
      <Panel>{children}</Panel>
    </Screen>
  )
}

/** Shows a winning attack, by default the stored one, with its decisive moment and its explanation. */
export function AttackScreen({ game, attack }: { game: Game; attack?: readonly string[] }) {
  const picture = usePicture(game, attack)
  return (
    <Screen title={texts.succeeds} subtitle={describeAttack(picture)} view={wholeOf(picture.diagram)}>
      <Panel>
        <h3>{texts.harm}</h3>
        <p>{picture.explanation?.harm}</p>
      </Panel>
      <Panel>
        <h3>{texts.flaw}</h3>
        <p>{picture.explanation?.flaw}</p>
      </Panel>
    </Screen>
  )
}

export interface PredictionScreenProps {
  games: PuzzleGames
  shown: ShownAttack
  question: QuestionView
  /** Gets the question in words. */
  renderVote: (question: QuestionView) => ComponentChildren
}

/** Shows the rematch with its future covered and, once the answer is disclosed, whole and explained. */
export function PredictionScreen({ games, shown, question, renderVote }: PredictionScreenProps) {
  const { original, series } = games
  const { puzzle } = rematchOf(games, shown).game
  const { text, options, result, covered, uncovered } = useMemo(
    () => describePrediction(games, shown, question.options),
    [games, question.n],
  )
  const before = describeAttack(usePicture(original, shown.attack))
  const now = describeAttack(usePicture(original, shown.weakened ?? shown.attack))
  const isUncovered = question.disclosure === 'answer'
  // Nobody can predict a run without knowing its requests.
  const ahead = covered.diagram.requests.filter(({ fromMs }) => fromMs > covered.untilMs)
  const lesson = puzzle.isFixed ? [series.ending.why] : [series.ending.fix, series.ending.why]
  return (
    <Screen
      title={puzzle === original.puzzle ? texts.otherAttack : texts.rematch}
      subtitle={shown.weakened ? texts.weakened({ now, before }) : now}
      view={isUncovered ? wholeOf(uncovered) : covered}
    >
      <Panel>{renderVote({ ...question, text, options })}</Panel>
      {isUncovered ? (
        <Panel>
          <h3>{texts.thisRun}</h3>
          <p>{result}</p>
          <h3>{puzzle.isFixed ? texts.why : shown.weakened ? texts.stillWins : texts.noFix}</h3>
          <p>{lesson.map(sentence => formatPuzzleText(puzzle, sentence)).join(' ')}</p>
        </Panel>
      ) : (
        <Panel>
          <Rules puzzle={puzzle} original={original.puzzle} />
          {ahead.length > 0 && (
            <p>
              <b>{texts.ahead}:</b> {ahead.map(bar => texts.request(bar)).join(' · ')}
            </p>
          )}
        </Panel>
      )}
    </Screen>
  )
}
