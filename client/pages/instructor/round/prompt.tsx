// What the bottom bar says and does during a round. One key asks a question that is due, shows the votes and
// the answer, and resumes the round. In a session, only the question that its plan calls for is due.

import { missionQuestions } from '#shared/lesson/questions/mission-questions.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts } from '#text/lesson-controls'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as voteTexts } from '#text/vote'
import type { BottomBarProps } from '../frame/frame.tsx'
import { askQuestion } from '../lesson/poll/poll-sheet.tsx'
import { VoteStatus } from '../lesson/poll/vote-state.tsx'
import { currentRunbookState } from '../lesson/runbook-panel.tsx'
import { currentGuidance, headlineOf } from '../lesson/names.ts'
import { nextPollAction, withProjectorRestored } from '../lesson/navigation.ts'
import { hasPausedVote, markPausedVoteAsked, pausedVoteOf, wasPausedVoteAsked } from '../lesson/votes.ts'
import { subscribeToTicks } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { pauseAction } from './time-controls.tsx'
import { tryOrReport } from '../../../boot/report-errors.ts'

/** A question is due this long after its cue, so that the students have met the situation. Simulated ms. */
const QUESTION_DELAY_MS = 15_000
/** A session's question stays due until it is asked, or its cue is this old. Simulated ms. */
const PLANNED_QUESTION_AGE_MS_MAX = 180_000

const firstSentence = (text: string): string => /^.*?[.?!](?= |$)/.exec(text)?.[0] ?? text

type RoundPrompt = Pick<BottomBarProps, 'prompt' | 'action' | 'skipVote'>

/** Returns the sentence and the action of the bottom bar. If they cannot be computed, it still pauses and resumes. */
export function useRoundPrompt(props: SessionProps): RoundPrompt {
  subscribeToTicks(props.session)
  const choose = (): RoundPrompt =>
    tryOrReport(() => choosePrompt(props)) ?? { prompt: null, action: pauseAction(props) }
  const chosen = choose()
  // A hidden tab hardly ticks, so a question may have become due since it was rendered.
  const run = (): void => (document.hidden ? choose() : chosen).action.run()
  return { ...chosen, action: withProjectorRestored(props, { ...chosen.action, run }) }
}

function choosePrompt({ session, lobby }: SessionProps): RoundPrompt {
  const settled = session.round.value?.settledQuestions
  const question = session.question.value
  const pause = pauseAction({ session, lobby })
  const mission = session.round.value?.mission ?? null
  const running = session.runningPlan.value
  const plannedQuestion = running && mission && hasPausedVote(running) ? pausedVoteOf(mission)?.question : undefined
  if (question !== null) {
    settled?.add(question.text)
    if (question.text === plannedQuestion) markPausedVoteAsked(lobby)
    return {
      prompt: { kind: 'ask', text: headlineOf(question.text) },
      action: nextPollAction(session, question, pause),
      ...(question.open && { skipVote: { ...pause, label: lessonPlanText.next.skipVote } }),
    }
  }
  const { cue, cueAgeMs, questionAgeMs } = currentRunbookState(session, lobby)
  const wanted = running === null ? cue?.question : plannedQuestion
  const prepared = mission && missionQuestions(mission).find(({ text }) => text === wanted)
  const ageMs = plannedQuestion === undefined ? cueAgeMs : questionAgeMs(plannedQuestion)
  const isPast = running !== null && (ageMs > PLANNED_QUESTION_AGE_MS_MAX || wasPausedVoteAsked(lobby))
  if (prepared && !lobby.paused && ageMs >= QUESTION_DELAY_MS && !isPast && !settled?.has(prepared.text))
    return {
      prompt: { kind: 'ask', text: prepared.text },
      action: { label: texts.poll.button, run: () => askQuestion(session, prepared) },
      skipVote: { label: lessonPlanText.next.skipVote, run: () => void settled?.add(prepared.text) },
    }
  const planned = running === null ? '' : currentGuidance(running).talkingPoints
  if (planned !== '' || cue === undefined)
    return { prompt: { kind: 'say', text: firstSentence(planned) }, action: pause }
  return { prompt: { kind: 'note', text: firstSentence(cue.text) }, action: pause }
}

/** Shows the votes in place of the stage. Unlike a dialog, it leaves Space to the bottom bar. */
export function RoundVote({ question }: { question: QuestionView }) {
  return (
    <section class="stage-cover round-vote" aria-label={voteTexts.result}>
      <h2>{question.open ? texts.poll.open : texts.poll.closed}</h2>
      <VoteStatus question={question} />
    </section>
  )
}
