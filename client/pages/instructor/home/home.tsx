// The home of a class: its next lesson, past lessons, homework and grades. It names no student, so it can be projected.

import type { ComponentChildren } from 'preact'
import { useEffect } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { plannedMinutes } from '#shared/lesson/sessions/clock.ts'
import { lessonOfClass } from '#shared/lesson/sessions/presets.ts'
import { topics } from '#shared/lesson/topics.ts'
import { texts } from '#text/class-home'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts as voteTexts } from '#text/vote'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { Button, formatClassCode, Notice, TopBar, LinkButton } from '../../../components/index.ts'
import { fetchHistory } from '../../../link/api/rounds.ts'
import { preload } from '../../../link/loader/lazy-import.ts'
import { hasTermData } from '../../../link/storage/saved-classes.ts'
import { nextInCourse, pastLessonsOf } from '../../../model/class-history.ts'
import type { PastLesson } from '../../../model/class-history.ts'
import { ClassMenu, ProjectorLink } from '../class/class-actions.tsx'
import { classTitleOf, RetentionControls } from '../class/close-class.tsx'
import { ClassLinkReminder } from '../class/link-reminder.tsx'
import { NextButton } from '../frame/bottom-bar.tsx'
import { openPoll } from '../lesson/poll/open-poll.ts'
import { chooseActivity, ownVersionOf } from '../lobby/activity.ts'
import { PublicLinkButton } from '../public-link/link-button.tsx'
import { AllLessonsLink, EditLessonLink } from '../session/edit-link.tsx'
import { planName, runningStepName } from '../session/names.ts'
import { PrintNotesLink } from '../session/notes/print-link.tsx'
import type { SessionProps } from '../state/session.ts'
import { EndLessonButton, requestedPage } from './home-switch.tsx'
import { MistakeTable } from './mistake-table.tsx'
import { PastLessons } from './past-lessons.tsx'
import { WorkSummary } from './work-summary.tsx'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'
import { useSavedLessons } from '../session/saved-lessons.ts'
import './home.css'

const POLL_INTERVAL_MS = 30_000

interface ClassHomeProps extends Pick<SessionProps, 'session'> {
  /** Null for a closed class, which shows `children` instead of a next lesson. */
  lobby: SessionProps['lobby'] | null
  children?: ComponentChildren
}

export function ClassHome({ session, lobby, children }: ClassHomeProps) {
  const access = { code: session.code, key: session.secret }
  const history = usePolled(fetchHistory, access, POLL_INTERVAL_MS)
  const lessons = history.value && pastLessonsOf(history.value)
  // The instructor may not open the term table again until this browser is gone.
  useEffect(() => {
    if (hasTermData(access.code))
      void preload(async () => {
        const { uploadCachedResults } = await import('../../../model/grading/term-cache.ts')
        await uploadCachedResults(access)
      })
  }, [access.code, access.key])
  return (
    <div class="frame">
      <TopBar
        tall
        offersSignOut={lobby === null}
        left={
          lobby === null ? (
            <b class="frame-mission">{classTitleOf(session)}</b>
          ) : (
            <ClassMenu session={session} lobby={lobby} />
          )
        }
        right={
          lobby && (
            <>
              <span class="frame-code quiet">
                {frameTexts.code} <b class="mono">{formatClassCode(lobby.code)}</b>
              </span>
              <PublicLinkButton session={session} lobby={lobby} />
              <ProjectorLink session={session} kind="quiet" />
            </>
          )
        }
      />
      <main class="class-home">
        <h1 class="sr-only">{frameTexts.home}</h1>
        <div>
          <section class="home-next">
            {lobby === null ? (
              children
            ) : (
              <ErrorBoundary>
                <NextStep session={session} lobby={lobby} lessons={lessons} />
              </ErrorBoundary>
            )}
          </section>
          {history.errorText !== null && <Notice kind="error">{history.errorText}</Notice>}
          {lessons !== null && (
            <ErrorBoundary>
              <PastLessons lessons={lessons} access={access} onChange={() => void history.refresh()} />
            </ErrorBoundary>
          )}
          {history.value !== null && (
            <ErrorBoundary>
              <MistakeTable rounds={history.value.rounds} />
            </ErrorBoundary>
          )}
        </div>
        <div class="home-side">
          <ErrorBoundary>
            <WorkSummary access={access} onManageStudents={() => (session.sheet.value = 'people')} />
          </ErrorBoundary>
          {lobby === null && <RetentionControls session={session} />}
        </div>
      </main>
      {(lobby === null || session.links.value !== null) && <ClassLinkReminder session={session} when="has-work" />}
    </div>
  )
}

const leaveHome = (): void => void (requestedPage.value = 'class')

/** Leads back to the lesson in progress, or else offers the next one. `lessons` is null until they have loaded. */
function NextStep({ session, lobby, lessons }: SessionProps & { lessons: readonly PastLesson[] | null }) {
  const running = session.runningPlan.value
  const entry = lessons && nextInCourse(topics, lessons)
  useSavedLessons(session)
  const plan = entry && ownVersionOf(lessonOfClass(entry))
  if (running !== null)
    return (
      <>
        <Heading
          label={texts.inProgress}
          title={planName(running.plan)}
          note={runningStepName(running, running.at.step, lobby)}
        />
        <EndLessonButton session={session} />
        <NextButton action={{ label: texts.backToLesson, run: leaveHome }} />
      </>
    )
  const chooseLesson = (): void => void (session.sheet.value = 'session')
  const chooseSingleRound = (): void => {
    chooseActivity('single')
    leaveHome()
  }
  return (
    <>
      {entry === undefined && (
        <>
          <Heading label={texts.next} title={texts.complete} note={texts.completeNote} />
          <NextButton keyAction="startLesson" action={{ label: texts.choose, run: chooseLesson }} />
        </>
      )}
      {entry && plan && (
        <>
          <Heading
            label={texts.next}
            title={plan.title ?? topicHeading(entry.id).name}
            note={texts.about({ question: topicHeading(entry.id).question, minutes: plannedMinutes(plan) })}
          />
          <NextButton
            keyAction="startLesson"
            action={{ label: texts.start, run: () => void session.command({ kind: 'session', plan }) }}
          />
        </>
      )}
      <div class="instructor-row">
        {!lobby.isBetweenLessons && (
          <Button icon="left" onClick={leaveHome}>
            {texts.backToClass}
          </Button>
        )}
        {plan && <EditLessonLink session={session} plan={plan} />}
        {plan && <PrintNotesLink plan={plan} />}
        <AllLessonsLink session={session} />
        {lobby.isBetweenLessons && <LinkButton onClick={chooseSingleRound}>{texts.single}</LinkButton>}
        <LinkButton opensDialog onClick={() => openPoll(session)}>
          {voteTexts.key}
        </LinkButton>
      </div>
    </>
  )
}

function Heading({ label, title, note }: { label: string; title: string; note: string }) {
  return (
    <header>
      <h2>
        <span class="frame-label">{label}</span> {title}
      </h2>
      <p>{note}</p>
    </header>
  )
}
