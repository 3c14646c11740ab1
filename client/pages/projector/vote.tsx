// The vote on a story: its diagram with a ballot, and then the same diagram with the mistake marked.

import { useMemo } from 'preact/hooks'
import type { ClassStory } from '#shared/review/story/class-stories.ts'
import { answerViewOf, ballotOf, questionViewOf } from '#shared/review/story/vote.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts } from '#text/projector'
import { Emphasis } from '../../components/emphasis.tsx'
import { SequenceFigure } from '../../components/sequence/figure.tsx'
import { voteKeysOf } from '../../model/vote-keys.ts'
import { Screen } from './screen.tsx'
import { SourceLabel } from './story.tsx'
import './vote.css'

const t = texts.ballot

function VoteStatus({ open, firstVote, tally, answerCount, participantCount }: QuestionView) {
  const request = firstVote === null ? t.vote : texts.talk
  return (
    <p role="status">
      {tally === null && <span>{open ? request : texts.voteOver}</span>}{' '}
      <b>{texts.answeredOf({ answered: answerCount, total: participantCount })}</b>
    </p>
  )
}

interface BallotOptionProps {
  label: string
  index: number
  shortcut: string | undefined
  vote: QuestionView | null
  isMarked: boolean
}

/** Shows an option and, once they are disclosed, its votes. */
function BallotOption({ label, index, shortcut, vote, isMarked }: BallotOptionProps) {
  const count = vote?.tally?.[index]?.count
  const firstCount = vote?.firstVote?.tally?.[index]?.count
  return (
    <li
      class={isMarked ? 'is-right' : undefined}
      style={{ '--share': `${(100 * (count ?? 0)) / Math.max(1, vote?.answerCount ?? 0)}%` }}
    >
      <b>{isMarked ? '✓' : shortcut}</b> <span>{label}</span>
      {count !== undefined && (
        <p>
          {t.votes({ count })} {firstCount !== undefined && <small>{t.firstVotes({ count: firstCount })}</small>}
        </p>
      )}
    </li>
  )
}

interface ProjectorVoteProps {
  story: ClassStory
  /** Null until the instructor starts the vote. */
  question: QuestionView | null
  isAnswered: boolean
}

/** Asks which node broke a rule. The answer names the mistake and marks it. The story tells the rest. */
export function ProjectorVote({ story: { title, vote, steps, cluster }, question, isAnswered }: ProjectorVoteProps) {
  const diagram = steps[0]?.diagram
  const view = useMemo(() => diagram && (isAnswered ? answerViewOf : questionViewOf)(diagram), [diagram, isAnswered])
  if (vote === null || view === undefined) return <Screen class="projector-no-vote" title={t.none} />
  const { text, options } = ballotOf(vote)
  return (
    <Screen
      class={isAnswered ? 'projector-vote is-answer' : 'projector-vote is-question'}
      title={isAnswered ? title : vote.symptom}
      aside={<SourceLabel cluster={cluster} />}
      footer={
        <>
          <h2>{text}</h2>
          <ol class="ballot">
            {options.map((label, index) => (
              <BallotOption
                key={label}
                label={label}
                index={index}
                shortcut={voteKeysOf(options)[index]}
                vote={question}
                isMarked={isAnswered && vote.nodes[index] === vote.culprit}
              />
            ))}
          </ol>
        </>
      }
    >
      <SequenceFigure view={view} />
      <div class="ballot-legend">
        <p>
          <Emphasis text={vote.legend} />
        </p>
        {question !== null && <VoteStatus {...question} />}
      </div>
    </Screen>
  )
}
