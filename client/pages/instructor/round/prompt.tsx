// What the bottom bar says and does during a round. The yellow button pauses and resumes, and leads through a
// vote. A question that is due never takes its place: the button beside it asks that, as does a clicker.

import type { QuestionView } from '#shared/wire/question.ts'
import { texts } from '#text/lesson-controls'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as viewTexts } from '#text/instructor-view'
import { texts as voteTexts } from '#text/vote'
import type { BottomBarProps } from '../frame/frame.tsx'
import { askQuestion } from '../lesson/poll/poll-sheet.tsx'
import { VoteStatus } from '../lesson/poll/vote-state.tsx'
import { currentRunbookState } from '../lesson/runbook-panel.tsx'
import { currentGuidance, firstSentence, headlineOf } from '../lesson/names.ts'
import { nextPollAction } from '../lesson/navigation.ts'
import { dueQuestion, setQuestionStatus, trackQuestions } from '../lesson/round-questions.ts'
import { selectedCluster, subscribeToTicks } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { hasOnlyOwnFaults, hasSecretRoles, isProjecting, withProjectorRestored } from '../state/projection.ts'
import { projectAction } from './project-button.tsx'
import { pauseAction } from './time-controls.tsx'
import { tryOrReport } from '../../../boot/report-errors.ts'

/** The bottom bar stops showing a cue after this long, in simulated ms. */
const CUE_AGE_MS_MAX = 60_000

type RoundPrompt = Pick<BottomBarProps, 'prompt' | 'action' | 'otherAction' | 'clickerAction' | 'skipVote'>

/** Returns the sentence and the action of the bottom bar. If they cannot be computed, it still pauses and resumes. */
export function useRoundPrompt(props: SessionProps): RoundPrompt {
  subscribeToTicks(props.session)
  const choose = (): RoundPrompt =>
    tryOrReport(() => choosePrompt(props)) ?? { prompt: null, action: pauseAction(props) }
  const chosen = choose()
  // A hidden tab hardly ticks, so a question may have become due since it was rendered.
  const current = (): RoundPrompt => (document.hidden ? choose() : chosen)
  const { label } = chosen.action
  const runClicker = (): void => {
    const { action, clickerAction = action } = current()
    clickerAction.run()
  }
  return {
    ...chosen,
    action: withProjectorRestored(props, { label, run: () => current().action.run() }),
    clickerAction: withProjectorRestored(props, { label, run: runClicker }),
  }
}

function choosePrompt({ session, lobby }: SessionProps): RoundPrompt {
  trackQuestions({ session, lobby })
  const question = session.question.value
  const pause = pauseAction({ session, lobby })
  if (question !== null)
    return {
      prompt: { kind: 'ask', text: headlineOf(question.text) },
      action: nextPollAction(session, question, pause),
      ...(question.open && { skipVote: { ...pause, label: lessonPlanText.next.skipVote } }),
    }
  const due = dueQuestion({ session, lobby })
  if (due !== undefined) {
    const ask = { label: texts.poll.button, run: () => askQuestion(session, due) }
    return {
      prompt: { kind: 'ask', text: due.text },
      action: pause,
      otherAction: withProjectorRestored({ session, lobby }, ask),
      clickerAction: ask,
      skipVote: { label: lessonPlanText.next.skipVote, run: () => setQuestionStatus(lobby, due.text, 'skipped') },
    }
  }
  const running = session.runningPlan.value
  const { cueAges } = currentRunbookState(session, lobby)
  const cue = cueAges.find(({ isCurrent, ageMs }) => isCurrent && ageMs <= CUE_AGE_MS_MAX)?.cue
  const planned = running === null ? '' : currentGuidance(running).talkingPoints
  if (isProjectionDue({ session, lobby })) {
    const isUntouched = planned === '' && selectedCluster(session)?.observer.faults.length === 0
    return {
      prompt: isUntouched
        ? { kind: 'note', text: viewTexts.projection.offer }
        : { kind: 'say', text: firstSentence(planned) },
      otherAction: projectAction({ session, lobby }),
      action: pause,
    }
  }
  // A mission's cues address a class.
  if (planned !== '' || cue === undefined || lobby.isTrialRound === true)
    return { prompt: { kind: 'say', text: firstSentence(planned) }, action: pause }
  return { prompt: { kind: 'note', text: firstSentence(cue.text) }, action: pause }
}

/** Returns whether the instructor injects all faults, and the room cannot see their effect yet. */
const isProjectionDue = ({ session, lobby }: SessionProps): boolean =>
  hasOnlyOwnFaults(session) &&
  !isProjecting.value &&
  lobby.projectorHidesFaults &&
  !hasSecretRoles.value &&
  lobby.isPractice !== true

/** Shows the votes in place of the stage. Unlike a dialog, it leaves Space to the bottom bar. */
export function RoundVote({ question }: { question: QuestionView }) {
  return (
    <section class="stage-cover round-vote" aria-label={voteTexts.result}>
      <h2>{question.open ? texts.poll.open : texts.poll.closed}</h2>
      <VoteStatus question={question} />
    </section>
  )
}
