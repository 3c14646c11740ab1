// The cause that the class discusses: three pictures with a ballot, and then the same pictures with the evidence.

import type { ChosenCause } from '#shared/debrief/cause/choose.ts'
import { CAUSE_BOARD } from '#shared/debrief/cause/picture.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { Icon } from '../../components/icon.tsx'
import { BoardPicture } from '../../components/stage/board-picture.tsx'
import { describeChosenCause } from '../../localized/chosen-cause-text.ts'
import { texts } from '#text/projector'
import { Screen } from './screen.tsx'
import './cause.css'

const t = texts.cause

function Moments({ cause, picture }: { cause: ChosenCause; picture: 'question' | 'answer' }) {
  const { slide, source } = cause
  const { label } = describeChosenCause(cause)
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
        {label !== null && (
          <b>
            <Icon name={source === 'bots' ? 'bot' : 'eye'} /> {label}
          </b>
        )}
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

/** Shows an option and, once they are disclosed, its votes. */
function BallotOption({ label, index, vote }: { label: string; index: number; vote: QuestionView | null }) {
  const count = vote?.tally?.[index]?.count
  const firstCount = vote?.firstVote?.tally?.[index]?.count
  return (
    <li style={{ '--share': `${(100 * (count ?? 0)) / Math.max(1, vote?.answerCount ?? 0)}%` }}>
      <b>{index + 1}</b> <span>{label}</span>
      {count !== undefined && (
        <p>
          {t.votes({ count })} {firstCount !== undefined && <small>{t.firstVotes({ count: firstCount })}</small>}
        </p>
      )}
    </li>
  )
}

/** Asks which node broke a rule. `vote` is null until the instructor starts the vote. */
export function CauseQuestion({ cause, vote }: { cause: ChosenCause; vote: QuestionView | null }) {
  const { invariant, ballot } = cause.slide
  return (
    <Screen
      class="projector-cause is-question"
      title={describeChosenCause(cause).title}
      subtitle={
        <>
          <b>{t.invariant}</b> {invariant}
        </>
      }
      footer={
        <>
          <h2>{ballot.question}</h2>
          {vote !== null && <VoteStatus {...vote} />}
          <ol class="cause-ballot">
            {ballot.options.map((label, index) => (
              <BallotOption key={label} label={label} index={index} vote={vote} />
            ))}
          </ol>
        </>
      }
    >
      <Moments cause={cause} picture="question" />
    </Screen>
  )
}

/** Names the mistake, marks the evidence, and gives one sentence for each picture. */
export function CauseAnswer({ cause }: { cause: ChosenCause }) {
  const { mistake, advice, moments } = cause.slide
  const { headings } = describeChosenCause(cause)
  return (
    <Screen
      class="projector-cause is-answer"
      title={mistake}
      subtitle={
        <>
          <b>{t.advice}</b> {advice}
        </>
      }
      footer={
        <ol class="cause-sentences">
          {moments.map(({ step, sentence }, index) => (
            <li key={step} class={`is-${step}`}>
              <h2>{headings[index]}</h2>
              <p>{sentence}</p>
            </li>
          ))}
        </ol>
      }
    >
      <Moments cause={cause} picture="answer" />
    </Screen>
  )
}
