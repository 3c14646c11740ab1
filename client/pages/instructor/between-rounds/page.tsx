// The instructor view during the briefing and between rounds: the clusters, a preview of the projector view, and notes.

import { useState } from 'preact/hooks'
import { elapsedMinutes, plannedMinutes } from '#shared/lesson/plans/clock.ts'
import { cueAt } from '#shared/lesson/plans/cues.ts'
import { shownAttackOf } from '#shared/lesson/plans/puzzle-step.ts'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { isOutageSlide } from '../../../model/result-slides.ts'
import type { StoryFrame } from '../../../model/result-slides.ts'
import { texts } from '#text/between-rounds'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { ClassLinkReminder } from '../class/share.tsx'
import type { Prompt } from '../frame/frame.tsx'
import { InstructorFrame } from '../frame/frame.tsx'
import { EndLessonButton, HomeButton } from '../home/home-switch.tsx'
import { AskButton } from '../lesson/poll/ask-button.tsx'
import { currentAdvice } from '../lesson/poll/vote-state.tsx'
import { Seating } from '../lobby/seating.tsx'
import type { ProjectedChallenge } from '../lesson/challenge.ts'
import { currentGuidance } from '../lesson/names.ts'
import { currentResultPart, isOutageNext, useNavigation } from '../lesson/navigation.ts'
import { subscribeToTicks } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { BetweenRoundsDrawer } from './drawer.tsx'
import { currentResultSlide } from './played-round.ts'
import { ClusterSummary, PageLink, playReplay, ResultList } from './results.tsx'
import { ErrorBoundary, IsolatedPanels } from '../../../components/error-boundary.tsx'
import { tryOrReport } from '../../../boot/report-errors.ts'
import { momentChannel } from '../../../model/replay/moment-channel.ts'
import { watchProjection } from '../../../model/replay/projection.ts'
import './between-rounds.css'

const isReplayProjected = watchProjection()

export function BetweenRoundsPage({ session, lobby }: SessionProps) {
  const props = { session, lobby }
  const { next, back, skip, skipStep, played, challenge } = useNavigation(props)
  const [selection, setSelection] = useState<number | null>(null)
  const isDebrief = lobby.phase === 'debrief'
  const selected = isDebrief ? selection : null
  const select = (cluster: number): void => setSelection(cluster === selected ? null : cluster)
  // Loaded on demand, to keep the projector view, the cards and all missions out of the initial bundle.
  const preview = useLoaded(() => import('./preview.tsx'), [])
  const notes = useLoaded(() => import('./notes.tsx'), [])
  // One person has nobody to vote with, so a single trial round leads to its replay instead of a story.
  const leadsToReplay =
    lobby.isTrialRound === true &&
    session.runningPlan.value === null &&
    session.question.value === null &&
    currentResultPart(lobby) === 'chart' &&
    !isOutageNext({ ...props, played })
  const replay = {
    label: played === null ? lessonPlanText.next.wait : texts.playReplay,
    run: () => playReplay(session),
  }
  const nextRound = { label: lessonPlanText.next.round, run: () => void session.command({ kind: 'brief' }) }
  return (
    <InstructorFrame
      {...props}
      topRight={
        <>
          <LessonClock session={session} />
          {(isDebrief || momentChannel.offered.value !== null) && <AskButton {...props} />}
          <EndLessonButton session={session} />
          <HomeButton />
        </>
      }
      advanced={<BetweenRoundsDrawer {...props} played={played} />}
      prompt={tryOrReport(() => currentPrompt(props, played?.frame, challenge)) ?? null}
      action={leadsToReplay ? replay : next}
      otherAction={leadsToReplay ? nextRound : null}
      back={back}
      skipStep={skipStep}
    >
      <main class="frame-columns between-rounds">
        <h1 class="sr-only">{isDebrief ? texts.debriefTitle({ round: lobby.roundNumber }) : texts.briefingTitle}</h1>
        {isDebrief ? (
          <ErrorBoundary>
            <ResultList {...props} selected={selected} onSelect={select} />
          </ErrorBoundary>
        ) : (
          <section class="cluster-list" aria-label={texts.seats} tabIndex={0}>
            <h2 class="frame-label">{texts.seats}</h2>
            <ErrorBoundary>
              <Seating session={session} lobby={lobby} />
            </ErrorBoundary>
          </section>
        )}
        <section class="on-projector" aria-label={texts.onProjector}>
          <header>
            <p class="frame-label" role="status">
              {lobby.isProjectorBlank === true
                ? texts.isBlanked
                : isReplayProjected.value
                  ? texts.afterReplay
                  : texts.onProjector}
            </p>
            <ErrorBoundary>
              {!leadsToReplay && <PageLink {...props} played={played} selected={selected} />}
            </ErrorBoundary>
          </header>
          <IsolatedPanels>
            {preview === null ? <div class="preview" /> : <preview.ProjectorPreview session={session} />}
            {notes && <notes.ReadAloud lobby={lobby} played={played} challenge={challenge} />}
            {preview && played && !leadsToReplay && <preview.StoryPreview {...props} played={played} />}
          </IsolatedPanels>
        </section>
        <section class="frame-panel notes" key={lobby.shown?.sinceMs} aria-label={texts.notes} tabIndex={0}>
          {selected !== null && (
            <ErrorBoundary resetKey={selected}>
              <ClusterSummary session={session} cluster={selected} />
            </ErrorBoundary>
          )}
          {notes && (
            <ErrorBoundary>
              <notes.Notes
                {...props}
                played={played && leadsToReplay ? { ...played, previewed: undefined } : played}
                challenge={challenge}
                skip={skip}
              />
            </ErrorBoundary>
          )}
        </section>
      </main>
      {isDebrief && session.runningPlan.value === null && session.links.value !== null && (
        <ClassLinkReminder session={session} when="has-work" />
      )}
    </InstructorFrame>
  )
}

function LessonClock({ session }: { session: InstructorSession }) {
  subscribeToTicks(session)
  const running = session.runningPlan.value
  const minute = running && elapsedMinutes(running, session.serverMs())
  if (running === null || minute === null) return null
  return <span class="quiet">{texts.minuteOf({ minute, total: plannedMinutes(running.plan) })}</span>
}

/** Returns the sentence for the running vote or a story's later step, else the plan's, else the slide's usual one. */
function currentPrompt(
  { session, lobby }: SessionProps,
  frame: StoryFrame | undefined,
  challenge: ProjectedChallenge | null,
): Prompt | null {
  const question = session.question.value
  const running = session.runningPlan.value
  const say = (text: string): Prompt => ({ kind: 'say', text })
  if (question?.open === true) {
    const isTalking = question.firstVote !== null || currentAdvice(question)?.next === 'talk'
    return say(isTalking ? texts.say.talk : texts.say.vote)
  }
  if (question?.puzzle !== undefined) return say(texts.say.prediction)
  if (shownAttackOf(lobby) !== undefined) return say(texts.say.attack)
  const step = frame !== undefined && frame.step > 0 ? frame.story.steps[frame.step] : challenge?.steps[challenge.frame]
  if (step !== undefined) return say(texts.say.storySteps[step.kind])
  if (challenge?.overview?.status === 'closed') return say(texts.say.solution)
  const isPlanned = running !== null && cueAt(running.plan, running.at)?.kind === 'challenge'
  if (challenge !== null && !isPlanned) return say(texts.say.challenge)
  if (isOutageSlide(currentResultSlide(lobby))) return say(texts.say.outage)
  const planned = running === null ? '' : currentGuidance(running).talkingPoints
  if (planned !== '') return say(planned)
  const part = currentResultPart(lobby)
  if (part === 'chart' && lobby.isTrialRound) return { kind: 'note', text: texts.trialReplay }
  if (part !== null) return say(texts.say[part])
  if (question !== null) return null
  return say(lobby.shown === undefined ? texts.say.briefing : texts.say.slide)
}
