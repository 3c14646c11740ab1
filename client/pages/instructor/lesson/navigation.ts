// Determines what Next and Back do outside a round. A lesson plan has its own order of cues. Without one, the order
// is: lobby, briefing, round, chart, cause with its vote, answer, story, and the next briefing. A story takes one press
// for each of its frames. A real outage is told after the chart. A challenge is closed by one press, and then has a
// story too.

import type { CuePosition, ResolvedCue, RunningLesson, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { RESULT_PARTS, STORY_FRAME_MAX } from '#shared/classroom/lesson/slides.ts'
import type { ResultPart, ResultSlide } from '#shared/classroom/lesson/slides.ts'
import { isRoundTooShort } from '#shared/classroom/stored-results.ts'
import { questionOn } from '#shared/review/story/class-stories.ts'
import { stepToShorten } from '#shared/lesson/plans/clock.ts'
import {
  cueAt,
  cuePositionsFrom,
  isAtQuestion,
  isChallengeCue,
  isOwnMaterial,
  isPracticeNext,
  presentableCuesFrom,
  resultPartsFrom,
  storedCueAt,
  wasPlayed,
} from '#shared/lesson/plans/cues.ts'
import { shownAttackOf } from '#shared/lesson/plans/puzzle-step.ts'
import { missionIdOfRound } from '#shared/lesson/plans/rounds.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { useKeyActions } from '../../../keys/bindings.ts'
import {
  adjacentFrame,
  adjacentPart,
  frameIndexOf,
  isOutageSlide,
  OUTAGE_SLIDE,
  resultSlide,
} from '../../../model/result-slides.ts'
import { texts } from '#text/lesson-plans'
import { texts as voteTexts } from '#text/vote'
import { currentResultSlide, usePlayedRound } from '../between-rounds/played-round.ts'
import type { PlayedRound } from '../between-rounds/played-round.ts'
import { currentAdvice } from './poll/vote-state.tsx'
import { chosenPlan, cueAfterJoining, startActivity } from '../lobby/activity.ts'
import { returnToLobby } from '../setup/round-setup.ts'
import { withProjectorRestored } from '../state/projection.ts'
import { subscribeToClusters } from '../state/session.ts'
import type { SessionProps, InstructorSession } from '../state/session.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
import { useProjectedChallenge } from './challenge.ts'
import type { ProjectedChallenge } from './challenge.ts'
import { cueName, missionName, runningStepName } from './names.ts'
import { conceptCardToVoteOn } from './votes.ts'

/** A navigation action and the label of its button. */
export interface NavAction {
  label: string
  run(): void
}

export interface Navigation {
  next: NavAction
  /** Goes back or, on the chart of a lesson's round that has no result, repeats the round. Keys only go back. */
  back: NavAction | null
  /** Omits the vote or the story, or the rest of it. Null if `next` leads to neither, or `skipStep` does the same. */
  skip: NavAction | null
  /** Leaves the current step. Null without a lesson plan. */
  skipStep: NavAction | null
  played: PlayedRound | null
  challenge: ProjectedChallenge | null
}

type NavigationProps = SessionProps & Pick<Navigation, 'played'>

/** Returns the actions outside a round, and binds the keys that go back and that shorten the lesson. */
export function useNavigation({ session, lobby }: SessionProps): Navigation {
  const props = { session, lobby, played: usePlayedRound({ session, lobby }) }
  const challenge = useProjectedChallenge(props)
  const running = session.runningPlan.value
  const ofChallenge = challenge && session.question.value === null ? challengeActions(props, challenge) : null
  const { next, skip } = ofChallenge ?? forwardActions(props)
  const back = ofChallenge?.back ?? backAction(props)
  useKeyActions({
    back: back?.run,
    shorten() {
      const step = running && stepToShorten(running)
      if (step !== null) void session.command({ kind: 'session-shorten', step, on: true })
    },
  })
  const skipStep = running && skipStepAction(session, running)
  return {
    next: withProjectorRestored(props, next),
    back: repeatAction(props) ?? back,
    skip,
    skipStep,
    played: props.played,
    challenge,
  }
}

const commandAction = (session: InstructorSession, label: string, command: InstructorCommand): NavAction => ({
  label,
  run: () => void session.command(command),
})

/** Sends a command that changes the projector view, first dismissing any poll that would cover it. */
async function moveOn(session: InstructorSession, command: InstructorCommand): Promise<void> {
  const question = session.question.peek()
  // A cue removes a prediction by itself. Dismissing it first would bring back the puzzle for a moment.
  const isRemoved = question?.puzzle !== undefined && command.kind === 'session-go'
  if (question !== null && !isRemoved) await session.command({ kind: 'dismiss' })
  await session.command(command)
}

const moveAction = (session: InstructorSession, label: string, command: InstructorCommand): NavAction => ({
  label,
  run: () => void moveOn(session, command),
})

/** Goes to a cue: one item of the lesson plan, such as a card or a round. */
export const goToCue = (session: InstructorSession, position: CuePosition): Promise<void> =>
  moveOn(session, { kind: 'session-go', ...position })

const show = (slide: ResultSlide): InstructorCommand => ({ kind: 'show', slide })

/** Returns the part of the results that the projector view shows, if any. */
export const currentResultPart = (lobby: LobbyView): ResultPart | null => currentResultSlide(lobby)?.part ?? null

const hasQuestion = (played: PlayedRound | null): boolean =>
  played === null || played.position !== undefined || played.isPending || Boolean(played.discussion?.story.vote)

/** Names a part of the results. Until the story has loaded, nobody knows whether it has a culprit. */
const partLabel = (part: ResultPart, played: PlayedRound | null): string =>
  texts.results[part === 'cause' && (played === null || played.isPending) ? 'story' : part]

const waitAction = (): NavAction => ({ label: texts.next.wait, run() {} })

function resultPartAt({ plan }: RunningLesson, position: CuePosition): ResultPart | null {
  const cue = cueAt(plan, position)
  return cue?.kind === 'result' ? cue.part : null
}

/** Returns the cues after (1) or before (-1) the current one, without the vote of a story that has none. */
const cuesToShow = (running: RunningLesson, played: PlayedRound | null, direction: 1 | -1): CuePosition[] =>
  presentableCuesFrom(running, direction).filter(
    position => hasQuestion(played) || !['cause', 'answer'].includes(resultPartAt(running, position) ?? ''),
  )

/** Returns whether the instructor has returned to an earlier result slide than the plan's, for another story. */
const isBehindPlan = (running: RunningLesson, slide: ResultSlide | null): boolean =>
  slide !== null &&
  RESULT_PARTS.indexOf(slide.part) < RESULT_PARTS.indexOf(resultPartAt(running, running.at) ?? 'chart')

/**
 * Returns the actions that choose a story. The choice is made while the class sees the chart, so a projected story
 * leads back there. If the lesson goes on without a story, a further action projects it.
 */
export function storyChoices({ session, lobby, played }: NavigationProps): NavAction[] {
  const slide = currentResultSlide(lobby)
  if (slide === null || !played?.discussion) return []
  const { index, count } = played.discussion
  const showPart = (part: ResultPart, story: number) => show({ ...resultSlide(part), story })
  const showOther = showPart('chart', (index + 1) % count)
  if (slide.part !== 'chart') return count > 1 ? [moveAction(session, texts.next.chooseStory, showOther)] : []
  const running = session.runningPlan.value
  const isStoryAhead =
    running === null || isBehindPlan(running, slide) || resultPartsFrom(running.plan, running.at, 1).length > 0
  return [
    ...(count > 1 ? [commandAction(session, texts.next.otherStory, showOther)] : []),
    ...(isStoryAhead ? [] : [moveAction(session, texts.next.projectStory, showPart('story', index))]),
  ]
}

/** Returns the action that goes to the next (1) or previous (-1) frame of the projected story, if there is one. */
function frameAction({ session, lobby, played }: NavigationProps, direction: 1 | -1): NavAction | null {
  const current = currentResultSlide(lobby)
  const frames = played?.discussion?.frames ?? []
  const slide = current && adjacentFrame(current, direction, frames.length)
  const frame = slide && frames[frameIndexOf(slide, frames.length)]
  if (!frame) return null
  const { story, step } = frame
  const opening = story.cluster === null ? texts.next.example : texts.next.ownStory
  const label = step === 0 ? opening : (story.steps[step]?.heading ?? '')
  return moveAction(session, label, show(slide))
}

/** Returns the next step of a poll: a second vote if advised, then the votes, the answer, and `finish`. */
export function nextPollAction(session: InstructorSession, question: QuestionView, finish: NavAction): NavAction {
  const { disclosure, correctAnswer } = question
  if (currentAdvice(question)?.next === 'talk') return commandAction(session, voteTexts.again, { kind: 'vote-again' })
  if (disclosure === 'nothing') return commandAction(session, texts.next.votes, { kind: 'close-question' })
  return disclosure === 'votes' && correctAnswer !== null
    ? commandAction(session, texts.next.answer, { kind: 'close-question', disclosure: 'answer' })
    : finish
}

/** Returns whether the round's real outage is told next. If the lesson has a chart still to come, it follows that. */
export function isOutageNext({ session, lobby, played }: NavigationProps): boolean {
  const slide = currentResultSlide(lobby)
  if (played?.outage === undefined || slide?.part !== 'chart' || isOutageSlide(slide)) return false
  const running = session.runningPlan.value
  const isBeforeChart = running !== null && resultPartAt(running, running.at) === null
  return !isBeforeChart || resultPartsFrom(running.plan, running.at, 1)[0] !== 'chart'
}

function forwardActions(props: NavigationProps): Pick<Navigation, 'next' | 'skip'> {
  const { session, lobby, played } = props
  const question = session.question.value
  const part = currentResultPart(lobby)
  const advance = advanceAction(props)
  if (question === null && lobby.shown?.slide.kind === 'puzzle')
    return {
      next:
        shownAttackOf(lobby) === undefined
          ? commandAction(session, texts.next.attack, { kind: 'show-attack' })
          : commandAction(session, texts.next.predict, { kind: 'predict-attack' }),
      skip: skipAction(props, texts.next.skipVote),
    }
  if (question?.puzzle !== undefined) {
    const uncover = commandAction(session, texts.next.uncover, { kind: 'close-question', disclosure: 'answer' })
    return { next: question.disclosure === 'answer' || question.correctAnswer === null ? advance : uncover, skip: null }
  }
  if (question !== null) {
    if (part !== null && question.story !== undefined) return storyVoteActions(props, question)
    const running = session.runningPlan.value
    if (running !== null && isAtQuestion(running)) {
      const next = nextPollAction(session, question, advance)
      return { next, skip: question.open ? skipAction(props, texts.next.skipVote) : null }
    }
    const dismiss = commandAction(session, texts.next.dismiss, { kind: 'dismiss' })
    return { next: nextPollAction(session, question, dismiss), skip: null }
  }
  if (isOutageNext(props)) return { next: commandAction(session, texts.next.outage, show(OUTAGE_SLIDE)), skip: null }
  const isStoryPending = part === 'story' && (played === null || played.isPending)
  const nextFrame = isStoryPending ? waitAction() : frameAction(props, 1)
  if (nextFrame !== null) return { next: nextFrame, skip: skipAction(props, texts.next.skipStory) }
  const skip = skipAction(props, texts.next.skipVote)
  if (part === 'cause' && played?.position === undefined) {
    if (played === null || played.isPending) return { next: waitAction(), skip }
    const vote = played.discussion && questionOn(played.discussion.story, played.discussion.index)
    if (vote !== null) return { next: commandAction(session, texts.next.vote, { kind: 'ask', ...vote }), skip }
  }
  const card = conceptCardToVoteOn(props)
  if (card === null) return { next: advance, skip: null }
  // Imported on demand to keep the cards out of the initial bundle.
  const run = (): void =>
    void import('./card-question.ts').then(({ startConceptCardPoll }) => startConceptCardPoll(session, card))
  return { next: { label: texts.next.vote, run }, skip }
}

/** Leads through a challenge: the close, and then each step of its story. `back` is null until it is closed. */
function challengeActions(
  props: NavigationProps,
  { slide: { missionId }, overview, isPending, steps, frame }: ProjectedChallenge,
): Pick<Navigation, 'next' | 'skip' | 'back'> {
  const { session } = props
  const showFrame = (label: string, index: number): NavAction =>
    commandAction(session, label, {
      kind: 'show',
      slide: { kind: 'challenge', missionId, ...(index >= 0 && { frame: index }) },
    })
  const close = (label: string, on: boolean) => commandAction(session, label, { kind: 'close-challenge', on })
  if (overview?.status === 'open') return { next: close(texts.next.closeChallenge, true), skip: null, back: null }
  const back = frame >= 0 ? showFrame(texts.next.back, frame - 1) : close(texts.next.back, false)
  if (isPending) return { next: waitAction(), skip: null, back: overview?.status === 'closed' ? back : null }
  const step = steps[frame + 1]
  if (step === undefined) return { next: advanceAction(props), skip: null, back }
  const next = showFrame(frame < 0 ? texts.next.unsafeStory : step.heading, frame + 1)
  return { next, skip: skipAction(props, texts.next.skipStory), back }
}

/** The vote on a story ends with the answer slide, while the students' screens show the votes and the answer. */
function storyVoteActions(props: NavigationProps, question: QuestionView): Pick<Navigation, 'next' | 'skip'> {
  const { session } = props
  if (question.disclosure === 'answer') return { next: frameAction(props, 1) ?? advanceAction(props), skip: null }
  const running = session.runningPlan.value
  const [position] = running === null ? [] : cuePositionsFrom(running, running.at, 1)
  const isAnswerNext = running !== null && position !== undefined && resultPartAt(running, position) === 'answer'
  const showAnswer = async (): Promise<void> => {
    await session.command(isAnswerNext ? { kind: 'session-go', ...position } : show(resultSlide('answer')))
    await session.command({ kind: 'close-question', disclosure: 'answer' })
  }
  const run = (): void => void showAnswer()
  return currentAdvice(question)?.next === 'talk'
    ? {
        next: commandAction(session, voteTexts.again, { kind: 'vote-again' }),
        skip: { label: texts.next.answerNow, run },
      }
    : { next: { label: texts.next.answer, run }, skip: null }
}

function advanceAction(props: NavigationProps): NavAction {
  const { session, lobby, played } = props
  const running = session.runningPlan.value
  const slide = currentResultSlide(lobby)
  if (running !== null && !isBehindPlan(running, slide)) {
    // The story explains the answer, so it also follows in a plan that does not list it.
    const lacksStory = slide?.part === 'answer' && !resultPartsFrom(running.plan, running.at, 1).includes('story')
    if (!lacksStory) return advancePlanAction(props, running)
  }
  if (slide === null && lobby.shown !== undefined)
    return commandAction(session, texts.next.takeOff, { kind: 'show', slide: null })
  if (lobby.phase === 'briefing') return commandAction(session, texts.next.start, { kind: 'start', chaos: true })
  if (slide === null) {
    const plan = chosenPlan(lobby)
    const first = plan && cueAfterJoining(plan)
    const cue = first && cueAt(plan, first)
    return { label: cue ? cueLabel(plan, cue) : texts.next.brief, run: () => void startActivity(props) }
  }
  const next = adjacentPart(slide, 1, hasQuestion(played))
  return next === null
    ? moveAction(session, texts.next.round, { kind: 'brief' })
    : moveAction(
        session,
        partLabel(next.part, played),
        show({ ...next, ...(played?.discussion && { story: played.discussion.index }) }),
      )
}

/** Returns the action that starts the briefed round, goes to the next cue or, after the last cue, ends the lesson. */
function advancePlanAction({ session, lobby, played }: NavigationProps, running: RunningLesson): NavAction {
  const { plan, at: position } = running
  const [next] = cuesToShow(running, played, 1)
  const isUnplayedRound = (at: CuePosition | undefined): boolean =>
    at !== undefined && cueAt(plan, at)?.kind === 'round' && !wasPlayed(running, at)
  const isBriefing = lobby.phase === 'briefing' && lobby.shown === undefined
  if (isBriefing && (isUnplayedRound(position) || isUnplayedRound(next))) {
    const label = isPracticeNext(running) ? texts.next.practice : texts.next.start
    return commandAction(session, label, { kind: 'start', chaos: true })
  }
  if (isUnplayedRound(position)) return moveAction(session, texts.next.brief, { kind: 'session-go', ...position })
  const current = cueAt(plan, position)
  // Version 2.0 left the lesson in the briefing of a round that is now a slide.
  if (isBriefing && current && isChallengeCue(storedCueAt(plan, position)) && !wasPlayed(running, position))
    return moveAction(session, cueLabel(plan, current), { kind: 'session-go', ...position })
  const cue = next && cueAt(plan, next)
  if (next === undefined || cue === undefined)
    return commandAction(session, texts.next.end, { kind: 'session', plan: null })
  if (cue.kind === 'result') return moveAction(session, partLabel(cue.part, played), { kind: 'session-go', ...next })
  const isPlayedRound = cue.kind === 'round' && wasPlayed(running, next)
  const label = isPlayedRound ? runningStepName(running, next.step, lobby) : cueLabel(plan, cue)
  return moveAction(session, label, { kind: 'session-go', ...next })
}

/** Returns the label of the button that goes to a cue. */
function cueLabel(plan: LessonPlan, cue: ResolvedCue): string {
  if (cue.kind === 'rules') return texts.next.brief
  if (cue.kind === 'round') return texts.next.briefRound({ mission: missionName(missionIdOfRound(plan, cue)) })
  return isOwnMaterial(cue) || cue.kind === 'puzzle' || cue.kind === 'challenge'
    ? texts.next[cue.kind]
    : cueName(plan, cue)
}

/** Passes over a vote or a story. Null at the end of a step, where skipping the step does the same. */
function skipAction(props: NavigationProps, label: string): NavAction | null {
  const running = props.session.runningPlan.value
  const isInPlan = running !== null && !isBehindPlan(running, currentResultSlide(props.lobby))
  const endsStep = isInPlan && presentableCuesFrom(running, 1)[0]?.step !== running.at.step
  return endsStep ? null : { ...advanceAction(props), label }
}

/** Goes to the next step that has anything to show. At the last step, offers to end the lesson. */
function skipStepAction(session: InstructorSession, running: RunningLesson): NavAction {
  const label = texts.next.skipStep
  const next = presentableCuesFrom(running, 1).find(({ step }) => step > running.at.step)
  return next === undefined
    ? { label, run: () => void (session.sheet.value = 'end-lesson') }
    : moveAction(session, label, { kind: 'session-go', ...next })
}

/** Repeats a lesson's round from its chart, if the round ended too early or does not count. */
function repeatAction({ session, lobby }: SessionProps): NavAction | null {
  const hasPlayed = (session.runningPlan.value?.played.length ?? 0) > 0
  if (!hasPlayed || currentResultPart(lobby) !== 'chart') return null
  subscribeToClusters(session)
  const isTooShort = isRoundTooShort(session.classView.value?.clusters.map(({ result }) => result) ?? [])
  return isTooShort || lobby.isUncounted ? moveAction(session, texts.next.repeat, { kind: 'session-repeat' }) : null
}

function backAction(props: NavigationProps): NavAction | null {
  const { session, lobby, played } = props
  const running = session.runningPlan.value
  const label = texts.next.back
  if (session.question.value?.puzzle !== undefined) return commandAction(session, label, { kind: 'dismiss' })
  if (running !== null && shownAttackOf(lobby) !== undefined)
    return moveAction(session, label, { kind: 'session-go', ...running.at })
  const previousFrame = frameAction(props, -1)
  if (previousFrame !== null) return { ...previousFrame, label }
  const slide = currentResultSlide(lobby)
  if (isOutageSlide(slide)) return moveAction(session, label, show(resultSlide('chart')))
  if (running !== null && !isBehindPlan(running, slide)) return backInPlanAction(props, running)
  if (lobby.phase === 'briefing') return { label, run: () => returnToLobby({ session, lobby }) }
  const previous = slide && adjacentPart(slide, -1, hasQuestion(played))
  return previous && moveAction(session, label, show(previous))
}

/** Goes to the previous cue, and to the end of a story. From a story outside the plan, goes to the current cue. */
function backInPlanAction({ session, lobby, played }: NavigationProps, running: RunningLesson): NavAction | null {
  const isOutsidePlan = currentResultPart(lobby) === 'story' && resultPartAt(running, running.at) !== 'story'
  const [position] = isOutsidePlan ? [running.at] : cuesToShow(running, played, -1)
  if (position === undefined) return null
  // The cue of a finished round shows the debrief on every laptop, which gives away the answer of Compare screens.
  if (lobby.shown?.slide.kind === 'screens' && cueAt(running.plan, position)?.kind === 'round') return null
  const goBack = async (): Promise<void> => {
    await goToCue(session, position)
    if (resultPartAt(running, position) === 'story')
      await session.command(show({ ...resultSlide('story'), frame: STORY_FRAME_MAX }))
  }
  return { label: texts.next.back, run: () => void goBack() }
}
