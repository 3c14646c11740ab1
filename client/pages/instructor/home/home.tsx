// The home of a class: its next lesson, past lessons, homework and grades. It names no student, so it can be projected.

import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import { lessonOfClass } from '#shared/lesson/plans/presets.ts'
import { topics } from '#shared/lesson/topics.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { sameJson } from '#shared/util/json.ts'
import { texts } from '#text/class-home'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts as voteTexts } from '#text/vote'
import type { MistakeTrend } from '#shared/classroom/mistake-counts.ts'
import { describeTrends, formatMistakeCount, formatTrendRound } from '#shared/lesson/mistakes/format.ts'
import { cardOfMistake } from '#shared/lesson/mistakes/kinds.ts'
import type { MistakeKindId } from '#shared/lesson/mistakes/kinds.ts'
import { termTrends } from '#shared/lesson/mistakes/trends.ts'
import type { PastRound } from '#shared/wire/rounds.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { texts as learntTexts } from '#text/learnt'
import { texts as mistakeNames } from '#text/lesson/mistakes'
import { texts as instructorTexts } from '#text/instructor'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import {
  Button,
  formatClassCode,
  Notice,
  TopBar,
  LinkButton,
  NewTabLink,
  TableHead,
} from '../../../components/index.ts'
import { fetchHistory } from '../../../api/rounds.ts'
import { preload } from '../../../loader/lazy-import.ts'
import { hasTermData } from '../../../storage/saved-classes.ts'
import { findPreparedLesson, nextInCourse, pastLessonsOf } from '../../../model/class-history.ts'
import type { PastLesson } from '../../../model/class-history.ts'
import { ClassMenu, ProjectorLink, classTitleOf, RetentionControls } from '../class/class-actions.tsx'
import { ClassLinkReminder } from '../class/share.tsx'
import { NextButton } from '../frame/next-button.tsx'
import { openPoll } from '../lesson/poll/poll-sheet.tsx'
import { chooseActivity } from '../lobby/activity.ts'
import { PublicLinkButton } from '../public-link/link-button.tsx'
import { AllLessonsLink, EditLessonLink, NewLessonLink, PrintNotesLink } from '../lesson/lesson-links.tsx'
import { planName, runningStepName, conceptCardName, missionName } from '../lesson/names.ts'
import type { SessionProps } from '../state/session.ts'
import { EndLessonButton, requestedPage } from './home-switch.tsx'
import { pathTo } from '../../../navigation/paths.ts'
import './mistake-table.css'
import { PastLessons } from './past-lessons.tsx'
import { gradesPath } from '../../../components/class/grades-link.tsx'
import { homeworkOfClass, sheetsDoneInClass } from '../../../components/homework/homework-list.ts'
import type { ClassAccess } from '../../../api/http.ts'
import { fetchClassWork } from '../../../api/work.ts'
import { needsGrading } from '../../../model/grading/grading-queues.ts'
import { ReopenButton } from './reopen-button.tsx'
import { SetHomeworkLink } from './set-homework-link.tsx'
import { ErrorBoundary, IsolatedPanels } from '../../../components/error-boundary.tsx'
import { savedLessons, useSavedLessons } from '../lesson/saved-lessons.ts'
import { startLesson } from '../lesson/start-lesson.tsx'
import './home.css'

const POLL_INTERVAL_MS = 30_000
const WORK_POLL_INTERVAL_MS = 10_000

interface ClassHomeProps extends Pick<SessionProps, 'session'> {
  /** Null for a closed class, which shows `children` instead of a next lesson. */
  lobby: SessionProps['lobby'] | null
  children?: ComponentChildren
}

export function ClassHome({ session, lobby, children }: ClassHomeProps) {
  const { access } = session
  const history = usePolled(fetchHistory, access, POLL_INTERVAL_MS)
  const { value: work, refresh: refreshWork } = usePolled(fetchClassWork, access, WORK_POLL_INTERVAL_MS)
  const lessons = history.value && pastLessonsOf(history.value)
  const hasSavedLoaded = useSavedLessons(session)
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
              <>
                <header>
                  <h2>{instructorTexts.link.over}</h2>
                  {work && <p>{instructorTexts.link.workGoesOn}</p>}
                </header>
                {work && <ReopenButton access={access} />}
                {children}
              </>
            ) : (
              <ErrorBoundary>
                <NextStep session={session} lobby={lobby} lessons={hasSavedLoaded ? lessons : null} />
              </ErrorBoundary>
            )}
          </section>
          {history.errorText !== null && <Notice kind="error">{history.errorText}</Notice>}
          <IsolatedPanels>
            {lessons && <PastLessons lessons={lessons} access={access} onChange={() => void history.refresh()} />}
            {history.value && <MistakeTable rounds={history.value.rounds} />}
          </IsolatedPanels>
        </div>
        <div class="home-side">
          <ErrorBoundary>
            {work && (
              <WorkSummary access={access} work={work} onManageStudents={() => (session.sheet.value = 'people')} />
            )}
          </ErrorBoundary>
          <RetentionControls session={session} onlyIfIdle={lobby !== null} onChanged={() => void refreshWork()} />
        </div>
      </main>
      {(lobby === null || session.links.value !== null) && <ClassLinkReminder session={session} when="has-work" />}
    </div>
  )
}

const leaveHome = (): void => void (requestedPage.value = 'class')

/**
 * Leads back to the lesson in progress, or else offers the one that the instructor prepared last, or else the next
 * topic's. `lessons` is null until they and the saved ones have loaded.
 */
function NextStep({ session, lobby, lessons }: SessionProps & { lessons: readonly PastLesson[] | null }) {
  const running = session.runningPlan.value
  const entry = lessons && nextInCourse(topics, lessons)
  const [declined, setDeclined] = useState<LessonPlan | null>(null)
  const found = lessons && findPreparedLesson(savedLessons.value, lessons)
  const prepared = found && !sameJson(found, declined) ? found : null
  const plan = prepared ?? (entry && lessonOfClass(entry))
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
      {plan === undefined && (
        <>
          <Heading label={texts.next} title={texts.complete} note={texts.completeNote} />
          <NextButton keyAction="startLesson" action={{ label: texts.choose, run: chooseLesson }} />
        </>
      )}
      {plan && (
        <>
          <Heading label={texts.next} {...describeOffer(plan)} />
          <NextButton
            keyAction="startLesson"
            action={{ label: texts.start, run: () => void startLesson(session, plan) }}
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
        {prepared && entry && (
          <LinkButton onClick={() => setDeclined(prepared)}>
            {texts.topicInstead({ topic: topicHeading(entry.id).name })}
          </LinkButton>
        )}
        <NewLessonLink session={session} missionId={entry?.hasMission ? entry.id : lobby.missionId} />
        <AllLessonsLink session={session} />
        {lobby.isBetweenLessons && <LinkButton onClick={chooseSingleRound}>{texts.single}</LinkButton>}
        <LinkButton opensDialog onClick={() => openPoll(session)}>
          {voteTexts.key}
        </LinkButton>
      </div>
    </>
  )
}

/** Names a saved lesson by its title, and a built-in one by its topic. */
function describeOffer(plan: LessonPlan): { title: string; note: string } {
  const minutes = plannedMinutes(plan)
  if (plan.title !== undefined) return { title: plan.title, note: texts.prepared({ minutes }) }
  const { name, question } = topicHeading(plan.mission.missionId)
  return { title: name, note: texts.about({ question, minutes }) }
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

/** Further mistakes are listed on request. */
const FIRST_ROWS_MAX = 5

/** Lists the mistakes of a term's rounds, which are given oldest first. The most common comes first. */
function MistakeTable({ rounds }: { rounds: readonly PastRound[] }) {
  const [showsAll, setShowsAll] = useState(false)
  const summaries = rounds.flatMap(({ summary }) => summary ?? [])
  if (summaries.every(({ mistakes = [] }) => mistakes.length === 0)) return null
  const trends = termTrends(summaries)
  return (
    <section class="mistake-table">
      <h2>{learntTexts.title}</h2>
      <p class="quiet">{trends.length === 0 ? learntTexts.noneYet : describeTrends(trends)}</p>
      {trends.length > 0 && (
        <table>
          <TableHead titles={[learntTexts.columns.mistake, learntTexts.columns.rate, learntTexts.columns.card]} />
          <tbody>
            {trends.slice(0, showsAll ? undefined : FIRST_ROWS_MAX).map(trend => (
              <TrendRow key={trend.code} trend={trend} />
            ))}
          </tbody>
        </table>
      )}
      {trends.length > FIRST_ROWS_MAX && (
        <div class="instructor-row">
          <Button onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? learntTexts.showFewer : learntTexts.showAll({ count: trends.length })}
          </Button>
        </div>
      )}
    </section>
  )
}

function TrendRow({ trend }: { trend: MistakeTrend<MistakeKindId> }) {
  const card = cardOfMistake(trend.missionId, trend.code)
  return (
    <tr>
      <th scope="row">
        {mistakeNames[trend.code]} <small>{missionName(trend.missionId)}</small>
      </th>
      <td>
        {trend.rounds.map(
          count =>
            count.met > 0 && (
              <div key={count.round}>
                {formatTrendRound(count)}: <b>{formatMistakeCount(count)}</b>
              </div>
            ),
        )}
      </td>
      <td>
        {card !== null && (
          <NewTabLink class="link" href={pathTo(`/cards#${card}`)}>
            {conceptCardName(card)}
          </NewTabLink>
        )}
      </td>
    </tr>
  )
}

interface WorkSummaryProps {
  access: ClassAccess
  work: ClassWork
  onManageStudents: () => void
}

/** Counts what a class has handed in, and links to the tabs of the grading page. */
function WorkSummary({ access, work, onManageStudents }: WorkSummaryProps) {
  const pathOf = (tab: string, exercise?: string): string => gradesPath(access.code, access.key, tab, exercise)
  const sheets = sheetsDoneInClass(work)
  const ungraded = sheets.filter(needsGrading).length
  return (
    <>
      <section class="home-work">
        <h2>{texts.grades}</h2>
        <p>
          <NewTabLink href={pathOf('sheets')}>{texts.sheets}</NewTabLink>{' '}
          <small>{texts.toGrade({ count: sheets.length, ungraded })}</small>
        </p>
        <p>
          <NewTabLink href={pathOf('term')}>{texts.term}</NewTabLink>
        </p>
        <p>
          <LinkButton opensDialog onClick={onManageStudents}>
            {instructorTexts.roster.manage}
          </LinkButton>
        </p>
      </section>
      <section class="home-work">
        <h2>{texts.homework}</h2>
        {homeworkOfClass(work).map(({ id, title, details }) => (
          <p key={id}>
            <NewTabLink href={pathOf('homework', id)}>{title}</NewTabLink>{' '}
            {details.map(detail => (
              <small key={detail}>{detail} </small>
            ))}
          </p>
        ))}
        <SetHomeworkLink class="button" code={access.code} secret={access.key} />
      </section>
    </>
  )
}
