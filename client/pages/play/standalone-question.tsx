import type { QuestionView } from '#shared/wire/question.ts'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import { QuestionWithKeys } from '../../screens/round/question.tsx'
import { StoryVote } from './story-vote.tsx'

/** Shows the class's question outside a round. A vote on a story or a puzzle comes with its diagram. */
export function StandaloneQuestion({ game }: { game: StudentSession }) {
  const question = game.student.question.value
  const isPrediction = question?.puzzle !== undefined
  const puzzle = useLoaded(() => (isPrediction ? import('./slides/puzzle.tsx') : undefined), [isPrediction])
  const renderVote = (described: QuestionView | null) => <QuestionWithKeys game={game} question={described} />
  const screen = game.student.voteScreen.value
  if (question !== null && screen !== null)
    return <StoryVote screen={screen} question={question} renderVote={renderVote} />
  return isPrediction
    ? puzzle && <puzzle.PredictionSheet question={question} renderVote={renderVote} />
    : renderVote(question)
}
