// The cause that the class discusses: three pictures with a ballot, and then the same pictures with the evidence.

import type { ChosenCause } from '#shared/review/debrief/cause/choose.ts'
import { CAUSE_BOARD } from '#shared/review/debrief/cause/picture.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { Icon } from '../../components/icon.tsx'
import { BoardPicture } from '../../components/stage/board-picture.tsx'
import { texts } from '#text/projector'
import { Screen } from './screen.tsx'
import { voteKeysOf } from '../../model/vote-keys.ts'
import './cause.css'

const t = texts.cause

/** Says where a cause comes from, unless it simply happened. */
export function SourceLabel({ cause }: { cause: ChosenCause }) {
  if (cause.source === 'class') return null
  return (
    <b class="cause-source">
      <Icon name={cause.source === 'bots' ? 'bot' : 'eye'} /> {t.sources[cause.source]}
    </b>
  )
}

function Moments({ cause, picture }: { cause: ChosenCause; picture: 'question' | 'answer' }) {
  const { slide } = cause
  const longestTitle = Math.max(...slide.moments.map(({ title }) => title.length))
  return (
    <>
      <ol class="cause-moments" style={{ '--characters': longestTitle }}>
        {slide.moments.map(moment => (
          <li key={moment.step}>
            <h2>
              <time>{formatClock(moment.atMs, 'm:ss')}</time> {moment.title}
            </h2>
            <BoardPicture board={moment[picture]} size={CAUSE_BOARD} />
          </li>
        ))}
      </ol>
      <p class="cause-legend">
        <span>{slide.legend}</span>
        <SourceLabel cause={cause} />
      </p>
    </>
  )
}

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

interface ProjectorCauseProps {
  cause: ChosenCause
  /** Null until the instructor starts the vote. */
  vote: QuestionView | null
  isAnswered: boolean
}

/** Asks which node broke a rule. The answer names the mistake and marks the evidence. The story tells the rest. */
export function ProjectorCause({ cause, vote, isAnswered }: ProjectorCauseProps) {
  const { invariant, isLiveness, ballot, mistake } = cause.slide
  return (
    <Screen
      class={isAnswered ? 'projector-cause is-answer' : 'projector-cause is-question'}
      title={isAnswered ? mistake : cause.slide.symptom}
      subtitle={
        <>
          <b>{isLiveness ? t.liveness : t.invariant}</b> {invariant}
        </>
      }
      footer={
        <>
          <h2>{ballot.question}</h2>
          {vote !== null && <VoteStatus {...vote} />}
          <ol class="cause-ballot">
            {ballot.options.map((label, index) => (
              <BallotOption
                key={label}
                label={label}
                index={index}
                shortcut={voteKeysOf(ballot.options)[index]}
                vote={vote}
                isMarked={isAnswered && index === ballot.rightIndex}
              />
            ))}
          </ol>
        </>
      }
    >
      <Moments cause={cause} picture={isAnswered ? 'answer' : 'question'} />
    </Screen>
  )
}
