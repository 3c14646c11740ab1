import type { PastVote } from '#shared/classroom/questions/question.ts'
import { ballotOf } from '#shared/review/story/vote.ts'
import type { PastRound } from '#shared/wire/rounds.ts'
import { texts } from '#text/class-home'
import { VoteResult } from '../../../components/class/vote-result.tsx'
import { InstructorText } from '../../../components/slides/instructor-text.tsx'
import { pathTo } from '../../../link/page/paths.ts'
import { fragmentOf } from '../../../model/replay/replay-start.ts'
import { useDescribedQuestion } from '../session/puzzle.ts'
import { NewTabLink } from '../../../components/index.ts'

const t = texts.votes

function describeResult({ counts, right }: PastVote): string {
  const [first = '', second] = counts.map(vote => {
    const total = vote.reduce((sum, count) => sum + count, 0)
    return right === null ? t.total({ total }) : t.right({ right: vote[right] ?? 0, total })
  })
  return second === undefined ? first : t.twice({ first, second })
}

/** Shows a vote in one line, which unfolds to the votes for each option. `rounds` are those of its lesson. */
export function VoteRow({ vote, rounds }: { vote: PastVote; rounds: readonly PastRound[] }) {
  const { topic, right, round } = vote
  const question = useDescribedQuestion(topic.kind === 'story' ? ballotOf(topic) : { text: '', ...topic })
  const [latest, firstVote = null] = vote.counts
    .map(counts => ({ tally: counts.map(count => ({ count, confidence: null })), ownAnswer: null }))
    .toReversed()
  if (question === null || latest === undefined) return null
  const source = topic.kind === 'story' ? topic.source : null
  const cluster = source && rounds.find(played => played.round === round)?.clusters[source.cluster]
  const correctAnswer = right === null ? null : { option: right, why: '' }
  return (
    <details class="past-vote">
      <summary>
        <b>{topic.kind === 'story' ? t[source === null ? 'onExample' : 'onRound']({ round }) : t.other}</b>{' '}
        <InstructorText text={question.text} /> <small>{describeResult(vote)}</small>
      </summary>
      <VoteResult question={{ ...latest, options: question.options, firstVote, correctAnswer }} />
      {cluster && (
        <NewTabLink href={pathTo(`/replay/${cluster.id}${fragmentOf({ id: source.incident })}`)}>{t.replay}</NewTabLink>
      )}
    </details>
  )
}
