import type { AskedQuestion, Votes } from '#shared/wire/question.ts'
import { texts } from '../../texts/vote.ts'
import { Icon } from '../icon.tsx'
import './vote-result.css'

export interface VoteResultProps {
  question: AskedQuestion
  /** Says of each answer how sure those were who chose it. */
  withConfidence?: boolean
  /** Leaves out why the right answer is right, where it stands elsewhere. */
  withoutWhy?: boolean
}

/**
 * How a class voted, as far as this page was told: one vote, or two side by side, with the right answer and why. Its
 * size follows the font's.
 */
export function VoteResult({ question, withConfidence = false, withoutWhy = false }: VoteResultProps) {
  const { first, right } = question
  const votes =
    first === null
      ? [{ name: null, ...question }]
      : [
          { name: texts.first, ...first },
          { name: texts.second, ...question },
        ]
  return (
    <div class="vote" style={{ '--votes': votes.length }}>
      {first !== null && (
        <p class="vote-heads" aria-hidden="true">
          <span />
          <span>{texts.first}</span>
          <span>{texts.second}</span>
        </p>
      )}
      <ol aria-label={texts.result}>
        {question.options.map((label, option) => (
          <li key={label} class={right?.option === option ? 'is-right' : undefined}>
            <span>
              <b>{label}</b>
              {right?.option === option && (
                <small class="vote-right">
                  <Icon name="check" /> {texts.right}
                </small>
              )}
            </span>
            {votes.map(({ name, tally, own }) => (
              <Bar
                key={name}
                name={name}
                tally={tally ?? []}
                option={option}
                isOwn={own?.option === option}
                withConfidence={withConfidence}
              />
            ))}
          </li>
        ))}
      </ol>
      {right !== null && right.why !== '' && !withoutWhy && (
        <p class="vote-why">
          <b>{texts.why}:</b> {right.why}
        </p>
      )}
    </div>
  )
}

interface BarProps {
  /** Of its vote, where there are two. */
  name: string | null
  tally: Votes
  option: number
  isOwn: boolean
  withConfidence: boolean
}

/** A share of its own vote: not as many may have answered both times. */
function Bar({ name, tally, option, isOwn, withConfidence }: BarProps) {
  const { count = 0, confidence = null } = tally[option] ?? {}
  const all = tally.reduce((sum, one) => sum + one.count, 0)
  const percent = all === 0 ? 0 : Math.round((100 * count) / all)
  return (
    <span class={isOwn ? 'vote-cell is-own' : 'vote-cell'}>
      {name !== null && <span class="sr-only">{name}</span>}
      <span class="vote-bar" aria-hidden="true">
        <i style={{ width: `${percent}%` }} />
      </span>
      <b>{count}</b>
      <small>
        {[texts.percent(percent), withConfidence && confidence !== null && texts.sure(confidence), isOwn && texts.own]
          .filter(note => note !== false)
          .join(' · ')}
      </small>
    </span>
  )
}
