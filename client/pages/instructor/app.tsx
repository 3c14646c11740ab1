import type { ComponentChildren } from 'preact'
import { signal } from '@preact/signals'
import { useEffect, useState } from 'preact/hooks'
import { findTopic } from '#shared/lesson/topics.ts'
import { useWakeLock } from '../../components/hooks/use-wake-lock.ts'
import { BlockedNotice, Button, ConnectionBadge, Notice, TopBar } from '../../components/index.ts'
import { fetchClassRetention } from '../../api/retention.ts'
import { takeLinkSecretFromUrl, watchPublicLink } from '../../api/public-link.ts'
import { findSavedClass, loadSavedClasses } from '../../storage/saved-classes.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/instructor'
import { PollSheet } from './lesson/poll/poll-sheet.tsx'
import { BetweenRoundsPage } from './between-rounds/page.tsx'
import { CloseClassSheet, RetentionControls, RetentionSheet, classTitleOf } from './class/class-actions.tsx'
import { StudentsDialog, takeStudentsRequestFromUrl } from './students/students-dialog.tsx'
import { isOneScreenMode, toggleBlank, toggleOneScreenMode } from './frame/frame.tsx'
import { handlerOf, releaseFocus, useKeyActions } from '../../keys/bindings.ts'
import { acceptRelayedPresses } from '../../keys/relay.ts'
import { takeLessonTitleFromUrl } from '../../navigation/lesson-address.ts'
import { linkedLessonFragment, linkedLessonTitle, takeLessonFragmentFromUrl } from './lesson/plan-link.ts'
import { lazyComponent, useLoaded } from '../../components/hooks/use-loaded.ts'
import { ShareSheet } from './class/share.tsx'
import './class/people.css'
import './lesson/lesson.css'
import { LobbyPage } from './lobby/lobby.tsx'
import { MissingSecretPage, OpenClassPage } from './class/open-class.tsx'
import { PublicLinkNotice } from './public-link/link-button.tsx'
import { RoundProjection } from './round/round-projection.tsx'
import { RoundView } from './round/round.tsx'
import { EndLessonDialog, useShowsHome } from './home/home-switch.tsx'
import { InstructorSession } from './state/session.ts'
import type { SessionProps, SheetName } from './state/session.ts'
import { takePlanFromUrl } from './faults/plans.ts'
import {
  enterClass,
  restoreEarlierSecret,
  storeSecretIfValid,
  takeClassFromUrl,
  currentClass,
} from './state/class-secret.ts'
import { MomentProjection } from './lesson/moment.tsx'
import { ExportLessonsButton } from './lesson/lesson-links.tsx'
import { ReplaceLessonDialog } from './lesson/start-lesson.tsx'
import { setUrlCredential } from '../../storage/url-credential.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { theme } from '../../model/theme.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'
import type { LobbyView } from '../../room/lobby-view.ts'

/** The dialogs that the next class shows, one after the other. */
const dueSheets = signal<readonly SheetName[]>([])

/** Takes over a fault plan, a lesson or the public link's secret from the URL. */
function takeFragment(): void {
  void takePlanFromUrl()
  takeLessonFragmentFromUrl()
  if (!takeLinkSecretFromUrl()) return
  dueSheets.value = ['join-help']
  // The instructor has just restarted the server for the class that they had open.
  const [latest] = loadSavedClasses()
  if (latest !== undefined) enterClass(latest.code, latest.secret)
}

/**
 * Root of the instructor page. Shows the form that opens a class, or the view for the current phase of the class in the
 * URL.
 */
export function App() {
  useEffect(takeFragment, [])
  useWindowEvent('hashchange', () => {
    takeFragment()
    currentClass.value = takeClassFromUrl()
  })
  useEffect(() => {
    document.documentElement.dataset['theme'] = theme.value
  }, [theme.value])
  const current = currentClass.value
  if (current === null)
    return <OpenClassPage onGradedClass={() => (dueSheets.value = ['grading-setup', ...dueSheets.value])} />
  if (current.secret === null) return <MissingSecretPage code={current.code} />
  return <InClass key={`${current.code}.${current.secret}`} code={current.code} secret={current.secret} />
}

/** Returns true while the mission that the class has selected is still being loaded. */
const isLoadingMission = (session: InstructorSession, lobby: LobbyView): boolean =>
  lobby.phase !== 'closed' && findTopic(lobby.missionId)?.hasMission === true && session.selectedMission() === null

function InClass({ code, secret }: { code: string; secret: string }) {
  const [session, setSession] = useState<InstructorSession | null>(null)
  useEffect(() => {
    const newSession = new InstructorSession(code, secret)
    linkedLessonTitle.value = takeLessonTitleFromUrl()
    if (linkedLessonFragment.peek() !== null || linkedLessonTitle.peek() !== null) newSession.sheet.value = 'session'
    else if (takeStudentsRequestFromUrl()) newSession.sheet.value = 'people'
    setSession(newSession)
    return () => newSession.close()
  }, [])
  useEffect(() => acceptRelayedPresses(code, handlerOf), [])
  useEffect(() => watchPublicLink({ code, key: secret }), [])
  useEffect(() => {
    const [due, ...later] = dueSheets.value
    if (session === null || due === undefined || (session.sheet.value ?? due) !== due) return
    session.sheet.value = due
    dueSheets.value = later
  }, [session, session?.sheet.value, dueSheets.value])
  if (session === null) return null
  const { link } = session
  const lobby = link.lobby.value
  if (link.state.value === 'refused') return <ConnectionRefusedPage session={session} />
  if (lobby === null || isLoadingMission(session, lobby))
    return (
      <StatusPage state={link.blocked.value ? 'blocked' : link.state.value === 'lost' ? 'gone' : 'slow'}>
        {link.blocked.value ? (
          <BlockedNotice audience="instructor" />
        ) : (
          <p role="status">
            {link.state.value === 'lost' ? (link.proxyError.value ?? texts.link.lost) : texts.link.connecting}
          </p>
        )}
      </StatusPage>
    )
  if (lobby.phase === 'closed') return <ClassEndedPage session={session} />
  return (
    <div class="instructor" onClick={releaseFocus}>
      {lobby.phase === 'round' && <RoundProjection key={lobby.round} session={session} lobby={lobby} />}
      <MomentProjection session={session} />
      <ErrorBoundary resetKey={`${lobby.round} ${lobby.phase} ${lobby.shown?.sinceMs}`}>
        <PhasePage session={session} lobby={lobby} />
      </ErrorBoundary>
      <ErrorBoundary resetKey={session.sheet.value}>
        <Sheets session={session} lobby={lobby} />
        <ReplaceLessonDialog />
      </ErrorBoundary>
      <div class="instructor-say">
        {link.state.value === 'lost' && (
          <Notice kind="error">
            {link.blocked.value
              ? common.blocked.short({ hostname: location.host })
              : (link.proxyError.value ?? texts.link.lost)}
          </Notice>
        )}
        <PublicLinkNotice session={session} lobby={lobby} />
        {lobby.phase === 'round' && lobby.loadState !== '' && (
          <Notice kind="info">{common.loadState[lobby.loadState]}</Notice>
        )}
        {session.notice.value !== null && <Notice kind="info">{session.notice.value}</Notice>}
      </div>
    </div>
  )
}

/** Renders the page for the class's phase, or the projector view if the instructor has only one screen. */
function PhasePage(props: SessionProps) {
  const { session, lobby } = props
  useWakeLock(lobby.phase === 'round')
  const showsHome = useShowsHome(props)
  const isOneScreen = isOneScreenMode.value
  const oneScreen = useLoaded(() => (isOneScreen ? import('./lesson/one-screen.tsx') : undefined), [isOneScreen])
  useKeyActions(showsHome ? {} : { oneScreen: toggleOneScreenMode, blank: () => toggleBlank(props) })
  const page = showsHome ? (
    <LazyHome {...props} />
  ) : isOneScreen ? (
    oneScreen && <oneScreen.OneScreenView {...props} />
  ) : (
    <ClassPage {...props} />
  )
  const { shown } = lobby
  if (shown?.slide.kind !== 'demo') return page
  const isCovered = showsHome || session.question.value !== null
  return (
    <LazyBotsStep key={shown.sinceMs} {...props} missionId={shown.slide.missionId} isCovered={isCovered}>
      {page}
    </LazyBotsStep>
  )
}

const LazyBotsStep = lazyComponent(async () => (await import('./lesson/bots-step.tsx')).BotsStep)

function ClassPage(props: SessionProps) {
  const { session, lobby } = props
  if (lobby.phase === 'round') return <RoundView key={lobby.round} {...props} />
  const isJoining = lobby.shown === undefined ? lobby.phase === 'lobby' : lobby.shown.slide.kind === 'code'
  return isJoining && session.question.value === null ? (
    <LobbyPage {...props} />
  ) : (
    <BetweenRoundsPage key={lobby.round} {...props} />
  )
}

const LazyHome = lazyComponent(async () => (await import('./home/home.tsx')).ClassHome)

/** Renders whichever modal dialog (`session.sheet`) is open, in any phase. */
function Sheets({ session, lobby }: SessionProps) {
  switch (session.sheet.value) {
    case 'ask':
      return <PollSheet session={session} lobby={lobby} />
    case 'people':
      return <StudentsDialog session={session} lobby={lobby} />
    case 'session':
      return <LazyPlansSheet session={session} lobby={lobby} />
    case 'share':
      return <ShareSheet session={session} lobby={lobby} />
    case 'grading-setup':
      return <LazyGradingSetup session={session} />
    case 'join-help':
      return <LazyJoinHelp session={session} lobby={lobby} />
    case 'retention':
      return <RetentionSheet session={session} />
    case 'end-lesson':
      return <EndLessonDialog session={session} lobby={lobby} />
    case 'end':
      return lobby.phase === 'round' ? null : <CloseClassSheet session={session} />
    case null:
      return null
  }
}

/** Loads the lesson plans sheet on demand, to keep the plan parser and editor out of the initial bundle. */
const LazyPlansSheet = lazyComponent(async () => (await import('./lesson/plans/plans-sheet.tsx')).PlansSheet)

const LazyGradingSetup = lazyComponent(async () => (await import('./students/grading-setup.tsx')).GradingSetupDialog)

const LazyJoinHelp = lazyComponent(async () => (await import('./public-link/join-help.tsx')).JoinHelpDialog)

function ConnectionRefusedPage({ session }: { session: InstructorSession }) {
  const refusalCode = session.link.refusedBy.value
  const [canRestore, setCanRestore] = useState(false)
  useEffect(() => {
    // The secret in the link was wrong, but this browser has stored a different one: try that.
    if (
      (refusalCode === 'badSecret' || refusalCode === 'malformed') &&
      (findSavedClass(session.code)?.secret ?? session.secret) !== session.secret
    ) {
      setUrlCredential('')
      currentClass.value = takeClassFromUrl()
    } else if (refusalCode === 'badSecret')
      void restoreEarlierSecret(session.code).then(isRestored => isRestored && location.reload())
    if (refusalCode === 'noClass')
      void fetchClassRetention(session.access).then(response => {
        setCanRestore(response.ok && response.value.restorableUntilMs !== null)
      })
  }, [refusalCode])
  if (canRestore) return <ExpiredClass session={session} />
  if (refusalCode === 'badSecret') return <MissingSecretPage code={session.code} />
  const isOpenElsewhere = refusalCode === 'replaced'
  if (refusalCode === 'ended') return <ClassEndedPage session={session} />
  return (
    <StatusPage>
      <h1>{isOpenElsewhere ? texts.link.elsewhere : texts.link.refused}</h1>
      <p>{isOpenElsewhere ? texts.link.elsewhereDescription : session.link.refusal.value}</p>
      {refusalCode === 'noClass' && <p>{texts.link.unknownHere}</p>}
      <div class="instructor-row">
        <Button kind="primary" onClick={() => location.reload()}>
          {isOpenElsewhere ? texts.link.bringBack : texts.link.again}
        </Button>
        <OpenAnotherClassButton />
      </div>
    </StatusPage>
  )
}

/** Page for a class that was deleted when its retention period ended. Its primary instructor can restore it here. */
function ExpiredClass({ session }: { session: InstructorSession }) {
  return (
    <StatusPage>
      <h1>{classTitleOf(session)}</h1>
      <RetentionControls session={session} onChanged={() => location.reload()} />
      <OpenAnotherClassButton />
    </StatusPage>
  )
}

/**
 * Button that leaves this class and forgets nothing. The current entry stays in the history because it may hold the
 * only copy of the secret.
 */
function OpenAnotherClassButton() {
  const leave = (): void => {
    history.pushState(null, '', location.pathname + location.search)
    currentClass.value = null
  }
  return <Button onClick={leave}>{texts.link.another}</Button>
}

function ClassEndedPage({ session }: { session: InstructorSession }) {
  const { code, secret } = session
  // A closed class sends no welcome, which is what normally stores a newly issued key.
  useEffect(() => {
    if (findSavedClass(code)?.secret !== secret) void storeSecretIfValid(code, secret)
  }, [])
  return (
    <>
      <LazyHome session={session} lobby={null}>
        <OpenAnotherClassButton />
        <ExportLessonsButton session={session} />
      </LazyHome>
      {session.sheet.value === 'people' && <StudentsDialog session={session} lobby={null} />}
    </>
  )
}

/** The frame of the pages that appear in place of a class. */
function StatusPage({ state, children }: { state?: 'blocked' | 'gone' | 'slow'; children: ComponentChildren }) {
  return (
    <div class="instructor-wait">
      <TopBar right={state && <ConnectionBadge state={state} />} />
      <main>{children}</main>
    </div>
  )
}
