import type { QuestionView } from '#shared/wire/question.ts'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import { useDebriefModule } from '../../screens/debrief/load.ts'
import type { StoryVoteProps } from '../../screens/debrief/story-vote.tsx'
import { QuestionWithKeys } from '../../screens/round/question.tsx'

/** The diagram's code comes with the debrief. A student can vote before it has arrived. */
function LazyStoryVote(props: StoryVoteProps) {
  const module = useDebriefModule()
  return module === null || module === 'failed' ? props.renderVote(props.question) : <module.StoryVote {...props} />
}

/** Shows the class's question outside a round. A vote on a story or a puzzle comes with its diagram. */
export function StandaloneQuestion({ game }: { game: StudentSession }) {
  const question = game.student.question.value
  const isPrediction = question?.puzzle !== undefined
  const puzzle = useLoaded(() => (isPrediction ? import('./slides/puzzle.tsx') : undefined), [isPrediction])
  const renderVote = (described: QuestionView | null) => <QuestionWithKeys game={game} question={described} />
  const screen = game.student.voteScreen.value
  if (question !== null && screen !== null)
    return <LazyStoryVote screen={screen} question={question} renderVote={renderVote} />
  return isPrediction
    ? puzzle && <puzzle.PredictionSheet question={question} renderVote={renderVote} />
    : renderVote(question)
}
