import type { ComponentChildren } from 'preact'
import { useRef } from 'preact/hooks'
import type { QuestionView } from '#shared/wire/question.ts'
import { VoteResult } from '../../components/class/vote-result.tsx'
import { useFittedText } from '../../components/hooks/use-fitted-text.ts'
import { texts } from '#text/projector'
import { voteKeysOf } from '../../model/vote-keys.ts'
import { InstructorText } from '../../components/slides/instructor-text.tsx'
import './poll.css'

interface ProjectorPollProps {
  question: QuestionView
  header: ComponentChildren
  /** The concept card being shown, which stays beside the poll. */
  card?: ComponentChildren
}

export function PollOptions({ options }: Pick<QuestionView, 'options'>) {
  return (
    <ol class="projector-options">
      {options.map((option, index) => (
        <li key={option}>
          <b class="mono">{voteKeysOf(options)[index]}</b>{' '}
          <span>
            <InstructorText text={option} />
          </span>
        </li>
      ))}
    </ol>
  )
}

/** Shows a poll's question, options and number of answers, and then as much of the result as the instructor reveals. */
export function ProjectorPoll({ question, header, card = null }: ProjectorPollProps) {
  const { open, firstVote, tally } = question
  const parts = useRef<HTMLDivElement>(null)
  useFittedText(parts, [question])
  return (
    <main class={card === null ? 'projector projector-asking' : 'projector projector-asking has-card'}>
      {header}
      <div class="projector-asking-parts" ref={parts}>
        {card !== null && <div class="projector-asking-card">{card}</div>}
        <section class={tally === null ? undefined : 'has-result'}>
          <h1>
            <InstructorText text={question.text} />
          </h1>
          {tally === null ? (
            <PollOptions options={question.options} />
          ) : (
            <VoteResult question={question} withConfidence={card === null} />
          )}
        </section>
      </div>
      <p class="projector-count" role="status">
        <span>{texts.answeredOf({ answered: question.answerCount, total: question.participantCount })}</span>
        {tally === null && <b>{open ? firstVote !== null && texts.talk : texts.voteOver}</b>}
      </p>
    </main>
  )
}
