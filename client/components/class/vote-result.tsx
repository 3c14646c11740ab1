import type { QuestionView, Votes } from '#shared/wire/question.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { texts } from '#text/vote'
import { Icon } from '../icon.tsx'
import { InstructorText } from '../slides/instructor-text.tsx'
import './vote-result.css'

export interface VoteResultProps {
  question: Pick<QuestionView, 'options' | 'tally' | 'ownAnswer' | 'firstVote' | 'correctAnswer'>
  /** Shows, for each option, the confidence of the students who chose it. */
  withConfidence?: boolean
  /** Omits the explanation of the correct answer. */
  withoutExplanation?: boolean
}

/**
 * Shows the result of a class vote, or of two votes side by side, with the correct answer and its explanation if the
 * page has received them. Scales with the font size.
 */
export function VoteResult({ question, withConfidence = false, withoutExplanation = false }: VoteResultProps) {
  const { firstVote, correctAnswer } = question
  const votes =
    firstVote === null
      ? [{ name: null, ...question }]
      : [
          { name: texts.first, ...firstVote },
          { name: texts.second, ...question },
        ]
  return (
    <div class="vote" style={{ '--votes': votes.length }}>
      {firstVote !== null && (
        <p class="vote-heads" aria-hidden="true">
          <span />
          <span>{texts.first}</span>
          <span>{texts.second}</span>
        </p>
      )}
      <ol aria-label={texts.result}>
        {question.options.map((label, option) => (
          <li key={option} class={correctAnswer?.option === option ? 'is-right' : undefined}>
            <span>
              <b>
                <InstructorText text={label} />
              </b>
              {correctAnswer?.option === option && (
                <small class="vote-right">
                  <Icon name="check" /> {texts.right}
                </small>
              )}
            </span>
            {votes.map(({ name, tally, ownAnswer }) => (
              <Bar
                key={name}
                name={name}
                tally={tally ?? []}
                option={option}
                isOwn={ownAnswer?.option === option}
                withConfidence={withConfidence}
              />
            ))}
          </li>
        ))}
      </ol>
      {correctAnswer !== null && correctAnswer.why !== '' && !withoutExplanation && (
        <p class="vote-why">
          <b>{texts.why}:</b> <InstructorText text={correctAnswer.why} />
        </p>
      )}
    </div>
  )
}

interface BarProps {
  /** The name of the vote, if there are two. */
  name: string | null
  tally: Votes
  option: number
  isOwn: boolean
  withConfidence: boolean
}

/** Shows an option's share of one vote. The two votes can have different totals. */
function Bar({ name, tally, option, isOwn, withConfidence }: BarProps) {
  const { count = 0, confidence = null } = tally[option] ?? {}
  const total = sumBy(tally, entry => entry.count)
  const percent = total === 0 ? 0 : Math.round((100 * count) / total)
  return (
    <span class={isOwn ? 'vote-cell is-own' : 'vote-cell'}>
      {name !== null && <span class="sr-only">{name}</span>}
      <span class="vote-bar" aria-hidden="true">
        <i style={{ width: `${percent}%` }} />
      </span>
      <b data-unspoken>{count}</b>
      <small>
        {[
          texts.percent({ percent }),
          withConfidence && confidence !== null && texts.sure({ percent: confidence }),
          isOwn && texts.own,
        ]
          .filter(note => note !== false)
          .join(' · ')}
      </small>
    </span>
  )
}
