import type { ComponentChildren } from 'preact'
import { useRef } from 'preact/hooks'
import type { QuestionView } from '#shared/wire/question.ts'
import { VoteResult } from '../../components/class/vote-result.tsx'
import { useFittedText } from '../../components/hooks/use-fitted-text.ts'
import { texts } from '#text/projector'
import { voteKeysOf } from '../../model/vote-keys.ts'
import { InstructorText, splitDetails } from '../../components/slides/instructor-text.tsx'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { momentChannel } from '../../model/replay/moment-channel.ts'
import './poll.css'
import './moment-poll.css'

interface ProjectorPollProps {
  classCode: string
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

/**
 * Returns the picture of the moment that a question is about, and the question's text without the words that stand in
 * for that picture on a laptop. Null if there is no moment, or it cannot be shown.
 */
function useMomentPicture(classCode: string, question: QuestionView) {
  const asked = momentChannel.momentOf(classCode, question)
  const recording = typeof asked?.recording === 'object' ? asked.recording : null
  const loaded = useLoaded(
    async signal => {
      if (asked === null || recording === null) return null
      // Imported on demand, because it needs the simulation.
      const replay = await import('../replay/projected.tsx').catch(() => null)
      const opened = await replay?.openMoment({ recording, fragment: asked.fragment }, signal)
      return replay && opened ? { MomentPicture: replay.MomentPicture, opened } : 'unavailable'
    },
    [recording?.text, asked?.fragment],
  )
  if (asked === null || asked.recording === 'unavailable' || loaded === 'unavailable') return null
  if (loaded === null)
    return { picture: <p class="quiet">{texts.loadingPicture}</p>, text: splitDetails(question.text).lead }
  const isCovered = question.disclosure !== asked.uncoveredAt && question.disclosure !== 'answer'
  const picture = (
    <ErrorBoundary resetKey={String(isCovered)}>
      <loaded.MomentPicture {...loaded.opened} isCovered={isCovered} />
    </ErrorBoundary>
  )
  return { picture, text: question.text.replace(loaded.opened.boardText, '').trim() }
}

/** Shows a poll's question, options and number of answers, and then as much of the result as the instructor reveals. */
export function ProjectorPoll({ classCode, question, header, card = null }: ProjectorPollProps) {
  const { open, firstVote, tally } = question
  const moment = useMomentPicture(classCode, question)
  const layout = moment !== null ? 'has-moment' : card !== null ? 'has-card' : ''
  const parts = useRef<HTMLDivElement>(null)
  useFittedText(parts, [question, layout])
  const asked = (
    <div class="projector-asking-parts" ref={parts}>
      {layout === 'has-card' && <div class="projector-asking-card">{card}</div>}
      <section class={tally === null ? undefined : 'has-result'}>
        <h1>
          <InstructorText text={moment?.text ?? question.text} />
        </h1>
        {tally === null ? (
          <PollOptions options={question.options} />
        ) : (
          <VoteResult question={question} withConfidence={layout === ''} />
        )}
      </section>
    </div>
  )
  return (
    <main class={`projector projector-asking ${layout}`}>
      {header}
      {moment === null ? (
        asked
      ) : (
        <div class="projector-moment">
          <div class="projector-moment-picture">{moment.picture}</div>
          {asked}
        </div>
      )}
      <p class="projector-count" role="status">
        <span>{texts.answeredOf({ answered: question.answerCount, total: question.participantCount })}</span>
        {tally === null && <b>{open ? firstVote !== null && texts.talk : texts.voteOver}</b>}
      </p>
    </main>
  )
}
