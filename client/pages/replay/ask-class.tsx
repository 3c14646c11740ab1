// Puts the current moment of a replay to the class, and ends that vote. Meanwhile the page is connected to the class
// as one of its instructor views. The controls give no answer away, because the room may see this screen.

import { useEffect, useState } from 'preact/hooks'
import type { QuestionCue } from '#shared/classroom/lesson/plan.ts'
import { texts as addTexts } from '#text/add-to-lesson'
import { texts as momentTexts } from '#text/ask-moment'
import { texts as controlTexts } from '#text/lesson-controls'
import { texts as voteTexts } from '#text/vote'
import { Button, Dialog, Form } from '../../components/index.ts'
import type { RecordedMoment } from '../../model/replay/moment-channel.ts'
import { questionOfMoment, withBoardSummary } from '../../model/replay/moment-question.ts'
import type { ShownMoment } from '../../model/replay/moment.ts'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'
import type { ProjectedRecording } from '../../model/replay/projection.ts'
import type { SavedClass } from '../../storage/saved-classes.ts'
import { canBeAsked, withoutEmptyOptions } from '../instructor/lesson/material/parts.tsx'
import { QuestionEditor } from '../instructor/lesson/material/question-editor.tsx'
import { askedFromReplay, finalDisclosureOf, MomentProjection } from '../instructor/lesson/moment.tsx'
import { currentQuestion, rememberQuestion } from './asked-question.ts'
import { useInstructorSession } from './use-instructor-session.ts'
import '../instructor/lesson/poll/poll.css'
import './add-to-lesson/dialog.css'

const t = controlTexts.poll

interface AskClassProps {
  savedClass: SavedClass
  recording: ProjectedRecording
  navigator: ReplayNavigator
  moment: ShownMoment
  isProjectedHere: boolean
  /** Whether Ask the class was pressed before the page had connected. */
  isPressed: boolean
}

interface Draft {
  question: QuestionCue
  moment: RecordedMoment
}

export function AskClass({ savedClass, recording, navigator, moment, isProjectedHere, isPressed }: AskClassProps) {
  const session = useInstructorSession(savedClass)
  // A question that the card leaves to the instructor.
  const [draft, setDraft] = useState<Draft | null>(null)
  const phase = session.link.lobby.value?.phase
  // A vote would pause a running round, of which this page shows nothing.
  const canAsk = phase !== undefined && phase !== 'round' && phase !== 'closed'
  const ask = (asked: Draft): void => {
    if (!canBeAsked(asked.question)) return
    rememberQuestion(navigator, asked.moment.fragment, asked.question)
    const { text, options, right } = withBoardSummary(
      navigator.round.mission,
      moment,
      withoutEmptyOptions(asked.question),
    )
    askedFromReplay.value = { text: text.trim(), moment: asked.moment }
    setDraft(null)
    void session.command({ kind: 'ask', text, options: [...options], ...(right && { right }) })
  }
  const askAboutMoment = (): void => {
    if (navigator.clock.playing.peek()) navigator.togglePlayback()
    const recorded = { recording, fragment: navigator.momentFragment }
    const question = questionOfMoment(navigator.round, moment)
    if (canBeAsked(question)) ask({ question, moment: recorded })
    else setDraft({ question: currentQuestion(navigator, moment), moment: recorded })
  }
  const isAnswered = phase !== undefined || session.link.state.value === 'refused'
  useEffect(() => {
    if (isPressed && canAsk) askAboutMoment()
  }, [isAnswered])
  if (!canAsk)
    return (
      isPressed && (
        <div class="replay-ask" role="status">
          {isAnswered && momentTexts.cannotAsk}
        </div>
      )
    )

  const vote = session.question.value
  function nextPress(): { label: string; run: () => void } {
    if (vote === null) return { label: t.sendAfter, run: askAboutMoment }
    const disclosure = finalDisclosureOf(vote)
    // Without any answer there is nothing to show, so a double click uncovers nothing.
    if (vote.answerCount === 0 || vote.disclosure === disclosure)
      return { label: t.takeOff, run: () => void session.command({ kind: 'dismiss' }) }
    const run = (): void => {
      // A projector view uncovers the vote's own picture, and would leave the vote if the replay moved.
      if (isProjectedHere) navigator.reveal(true)
      void session.command({ kind: 'close-question', disclosure })
    }
    return { label: disclosure === 'answer' ? voteTexts.debrief : t.show, run }
  }
  const { label, run } = nextPress()
  return (
    <div class="replay-ask">
      <MomentProjection session={session} />
      <span role="status">
        {session.notice.value ?? (vote && t.answered({ answered: vote.answerCount, total: vote.participantCount }))}
      </span>
      <Button kind="primary" icon="people" onClick={run}>
        {label}
      </Button>
      {draft !== null && (
        <Dialog name="ask-class" title={t.sendAfter} onClose={() => setDraft(null)}>
          <Form class="add-to-lesson" onSubmit={() => ask(draft)}>
            <p class="quiet">{addTexts.needsTyping}</p>
            <QuestionEditor
              question={draft.question}
              nodes={navigator.round.replayed.recording.header.nodes}
              onChange={question => setDraft({ ...draft, question })}
            />
            <footer>
              <Button kind="primary" type="submit" disabledReason={canBeAsked(draft.question) ? null : t.needs}>
                {t.sendAfter}
              </Button>
            </footer>
          </Form>
        </Dialog>
      )}
    </div>
  )
}
