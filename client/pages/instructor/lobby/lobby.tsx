import { useId } from 'preact/hooks'
import { AddressNotice } from '../../../components/class/address-notice.tsx'
import { copyText } from '../../../components/copy-text.ts'
import { StorageWarning } from '../../../components/class/saved-class-list.tsx'
import { Button, formatClassCode, QrCode, LinkButton, NewTabLink } from '../../../components/index.ts'
import { getJoinBaseUrl, joinUrl, stripProtocol } from '../../../api/origins.ts'
import { Emphasis } from '../../../components/emphasis.tsx'
import { texts } from '#text/instructor'
import type { RunningLesson, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { resolveCue, stageOfCue, stepKindAt } from '#shared/lesson/plans/cues.ts'
import type { RoundStage } from '#shared/sim/model/types.ts'
import { missionIdsOf } from '#shared/lesson/plans/rounds.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import { texts as directTexts } from '#text/lesson-controls'
import { texts as stageTexts } from '#text/stages'
import { BetweenRoundsDrawer } from '../between-rounds/drawer.tsx'
import { ClassMenu, ProjectorLink } from '../class/class-actions.tsx'
import { ClassLinkReminder } from '../class/share.tsx'
import { InstructorFrame } from '../frame/frame.tsx'
import type { Prompt } from '../frame/frame.tsx'
import { HomeButton, EndLessonButton } from '../home/home-switch.tsx'
import { AskButton } from '../lesson/poll/ask-button.tsx'
import { momentChannel } from '../../../model/replay/moment-channel.ts'
import { currentGuidance, planNameAndLength } from '../lesson/names.ts'
import { useNavigation } from '../lesson/navigation.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { AllLessonsLink, EditLessonLink, NewLessonLink, PrintNotesLink } from '../lesson/lesson-links.tsx'
import { LinkedPlanOffer, MissionField, RoundFaultsField, StageField } from '../setup/setup.tsx'
import { selectMission } from '../setup/round-setup.ts'
import { activitiesOf, chooseActivity, chosenActivity, chosenPlan, planOf } from './activity.ts'
import type { Activity } from './activity.ts'
import { useSavedLessons } from '../lesson/saved-lessons.ts'
import { Seating } from './seating.tsx'
import { ErrorBoundary, IsolatedPanels } from '../../../components/error-boundary.tsx'
import { trialUrl } from '../../../navigation/seat-urls.ts'
import { isDemo } from '../../../navigation/sign-out.ts'
import { findSavedClass } from '../../../storage/saved-classes.ts'
import './lobby.css'

/** The page while students join: how to join, who is here, and what to run. */
export function LobbyPage({ session, lobby }: SessionProps) {
  const props = { session, lobby }
  const running = session.runningPlan.value
  const { next, back, played } = useNavigation(props)
  return (
    <InstructorFrame
      {...props}
      topLeft={<ClassMenu {...props}>{lobby.round === 0 && <HomeButton />}</ClassMenu>}
      topRight={
        <>
          {momentChannel.offered.value !== null && <AskButton {...props} />}
          {lobby.round > 0 && <HomeButton />}
        </>
      }
      advanced={<BetweenRoundsDrawer {...props} played={played} isInLobby />}
      previewedPlan={chosenPlan(lobby)}
      prompt={promptOf(props)}
      action={next}
      back={back}
    >
      <main class="instructor-lobby">
        <h1 class="sr-only">{texts.lobby.title}</h1>
        <div class="lobby-class">
          <IsolatedPanels>
            <JoinPanel session={session} />
            <Roster {...props} />
          </IsolatedPanels>
        </div>
        <ErrorBoundary>
          {running === null ? <ActivityPanel {...props} /> : <RunningPlanPanel session={session} running={running} />}
        </ErrorBoundary>
      </main>
      {session.links.value !== null && <ClassLinkReminder session={session} when="has-work" />}
    </InstructorFrame>
  )
}

function promptOf({ session, lobby }: SessionProps): Prompt {
  const running = session.runningPlan.value
  if (running && lobby.shortLessonTopic) return { kind: 'say', text: currentGuidance(running).talkingPoints }
  if (lobby.isInTrial && (running ?? chosenPlan(lobby)) === null) return { kind: 'note', text: texts.lobby.trialNext }
  return { kind: 'say', text: texts.lobby.say({ nodes: lobby.clusterSize }) }
}

function JoinPanel({ session }: { session: InstructorSession }) {
  const { code } = session
  const copyLink = async (): Promise<void> => {
    if (await copyText(joinUrl(code))) session.showNotice(texts.join.copied)
    else session.sheet.value = 'share'
  }
  return (
    <section class="join-panel" aria-label={texts.join.label}>
      <QrCode text={joinUrl(code)} sizePx={164} label={texts.join.camera} />
      <div>
        <p class="join-at">
          <Emphasis text={texts.join.open({ hostname: stripProtocol(getJoinBaseUrl()) })} />
        </p>
        <p class="join-code mono" aria-label={texts.join.code({ chars: [...code].join(' ') })}>
          {formatClassCode(code)}
        </p>
        <div class="instructor-row">
          <ProjectorLink session={session} kind="light" />
          <Button onClick={() => void copyLink()}>{texts.join.copy}</Button>
          <Button kind="quiet" opensDialog onClick={() => (session.sheet.value = 'join-help')}>
            {texts.join.trouble}
          </Button>
        </div>
      </div>
      <StorageWarning />
      <AddressNotice use="class" />
    </section>
  )
}

function Roster({ session, lobby }: SessionProps) {
  const { admission = 'open' } = lobby
  const openHint = lobby.here === 0 ? texts.lobby.empty : texts.lobby.bots
  const hint = admission === 'open' ? openHint : texts.roster.admission[admission]
  // The new tab needs the key that this browser has saved.
  const offersTrial = lobby.here === 0 && !isDemo() && findSavedClass(session.code) !== undefined
  return (
    <section class="roster" aria-label={texts.roster.label}>
      <header>
        <h2>{texts.roster.joined({ students: lobby.here })}</h2>
        <p>{lobby.isInTrial ? texts.lobby.trial : hint}</p>
        <LinkButton opensDialog onClick={() => (session.sheet.value = 'people')}>
          {texts.roster.manage}
        </LinkButton>
      </header>
      {offersTrial && (
        <p class="trial-offer">
          <NewTabLink class="button button-plain" href={trialUrl(session.code)}>
            {texts.lobby.joinAsStudent}
          </NewTabLink>
          <span class="quiet">{texts.lobby.joinNote}</span>
        </p>
      )}
      <Seating session={session} lobby={lobby} />
    </section>
  )
}

/** Offers a prepared lesson, the first lesson, a mission's lesson or a single round, and the mission. */
function ActivityPanel({ session, lobby }: SessionProps) {
  const titleId = useId()
  useSavedLessons(session)
  const plan = chosenPlan(lobby)
  const chooseMission = (missionId: string): void => {
    if (chosenActivity(lobby) === 'first') chooseActivity('mission')
    selectMission({ session, lobby }, missionId)
  }
  return (
    <section class="activity-panel" aria-labelledby={titleId}>
      <div class="activities" role="radiogroup" aria-labelledby={titleId}>
        <h2 id={titleId}>{texts.activities.title}</h2>
        {activitiesOf(lobby).map(activity => (
          <ActivityOption key={activity} activity={activity} lobby={lobby} />
        ))}
      </div>
      {chosenActivity(lobby) !== 'prepared' && (
        <MissionField current={plan === null ? lobby.missionId : missionIdsOf(plan)[0]} onChoose={chooseMission} />
      )}
      {plan === null ? (
        <>
          <StageField session={session} lobby={lobby} />
          <RoundFaultsField session={session} lobby={lobby} />
        </>
      ) : (
        <div class="lesson-links">
          <EditLessonLink session={session} plan={plan} />
          <NewLessonLink session={session} missionId={lobby.missionId} />
          <AllLessonsLink session={session} />
          <PrintNotesLink plan={plan} />
        </div>
      )}
      <LinkedPlanOffer session={session} lobby={lobby} />
    </section>
  )
}

function ActivityOption({ activity, lobby }: Pick<SessionProps, 'lobby'> & { activity: Activity }) {
  const plan = planOf(activity, lobby)
  const isChosen = activity === chosenActivity(lobby)
  const [name, description] = texts.activities[activity]
  return (
    <label class={isChosen ? 'activity is-chosen' : 'activity'}>
      <input type="radio" name="activity" checked={isChosen} onChange={() => chooseActivity(activity)} />
      <b>{plan?.title ?? name}</b>{' '}
      <span>{directTexts.minutes.option({ minutes: plan === null ? lobby.minutes : plannedMinutes(plan) })}</span>{' '}
      <span>{description}</span>
      {isChosen && plan !== null && <PlanOutline plan={plan} />}
    </label>
  )
}

/** Draws the steps of a plan to scale, with those in which students play highlighted. */
function PlanOutline({ plan }: { plan: LessonPlan }) {
  const { steps } = plan
  const isPlay = steps.map(({ cues }) => cues.some(cue => ['round', 'challenge'].includes(resolveCue(plan, cue).kind)))
  const kinds = steps.map((_, index) => stepKindAt(plan, index))
  const firstStepOf = (stage: RoundStage): number =>
    steps.findIndex(({ cues }) => cues.some(cue => cue.kind === 'round' && stageOfCue(cue) === stage))
  const labels = new Map([
    [kinds.includes('challenge') ? steps.length - 1 : -1, stageTexts.names.challenge],
    [firstStepOf('unguided'), stageTexts.names.unguided],
    [firstStepOf('guided'), stageTexts.names.guided],
  ])
  return (
    <span class="plan-outline" aria-hidden="true">
      {steps.map(({ minutes }, index) => (
        <span key={index} class={isPlay[index] ? 'is-play' : undefined} style={{ flexGrow: minutes }}>
          <small>{labels.get(index)}</small>
        </span>
      ))}
    </span>
  )
}

/** Replaces the choices while a lesson plan is at the step in which students join. */
function RunningPlanPanel({ session, running }: { session: InstructorSession; running: RunningLesson }) {
  return (
    <section class="activity-panel">
      <h2>{planNameAndLength(running.plan)}</h2>
      <div class="lesson-links">
        <EditLessonLink session={session} plan={running.plan} />
        <PrintNotesLink plan={running.plan} />
      </div>
      {running.played.length === 0 ? (
        <Button onClick={() => void session.command({ kind: 'session', plan: null, isChange: true })}>
          {texts.activities.change}
        </Button>
      ) : (
        <EndLessonButton session={session} />
      )}
    </section>
  )
}
