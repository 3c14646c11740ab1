import { useId } from 'preact/hooks'
import type { RunningSession, SessionPlan } from '#shared/classroom/session/plan.ts'
import { plannedMinutes } from '#shared/lesson/sessions/clock.ts'
import { Button } from '../../../components/index.ts'
import { texts as instructorTexts } from '#text/instructor'
import { texts as directTexts } from '#text/lesson-controls'
import { AllLessonsLink, EditLessonLink } from '../session/edit-link.tsx'
import { EndLessonButton } from '../home/home-switch.tsx'
import { planNameAndLength } from '../session/names.ts'
import { PrintNotesLink } from '../session/notes/print-link.tsx'
import { MissionField } from '../setup/mission-field.tsx'
import { OwnFaultsField } from '../setup/own-faults-field.tsx'
import { selectMission } from '../setup/round-setup.ts'
import type { SessionProps } from '../state/session.ts'
import { ACTIVITIES, chooseActivity, chosenActivity, chosenPlan, planOf } from './activity.ts'
import type { Activity } from './activity.ts'
import { StageField } from '../setup/stage-field.tsx'
import { useSavedLessons } from '../session/saved-lessons.ts'
import { texts as stageTexts } from '#text/stages'

const texts = instructorTexts.activities

/** Offers the first lesson, a mission's lesson or a single round, and the mission. */
export function ActivityPanel({ session, lobby }: SessionProps) {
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
        <h2 id={titleId}>{texts.title}</h2>
        {ACTIVITIES.map(activity => (
          <ActivityOption key={activity} activity={activity} lobby={lobby} />
        ))}
      </div>
      <MissionField current={plan?.mission.missionId ?? lobby.missionId} onChoose={chooseMission} />
      {plan === null ? (
        <>
          <StageField session={session} lobby={lobby} />
          <OwnFaultsField session={session} lobby={lobby} />
        </>
      ) : (
        <div class="lesson-links">
          <EditLessonLink session={session} plan={plan} />
          <AllLessonsLink session={session} />
          <PrintNotesLink plan={plan} />
          <OwnFaultsField session={session} lobby={lobby} />
        </div>
      )}
    </section>
  )
}

function ActivityOption({ activity, lobby }: Pick<SessionProps, 'lobby'> & { activity: Activity }) {
  const plan = planOf(activity, lobby)
  const isChosen = activity === chosenActivity(lobby)
  const [name, description] = texts[activity]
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
function PlanOutline({ plan: { steps } }: { plan: SessionPlan }) {
  const isPlay = steps.map(({ cues }) => cues.some(({ kind }) => kind === 'round'))
  const kinds = steps.map(({ kind }) => kind)
  const labels = new Map([
    [steps.length - 1, stageTexts.names.challenge],
    [kinds.lastIndexOf('play', kinds.indexOf('compare')), stageTexts.names.unguided],
    [isPlay.indexOf(true), stageTexts.names.guided],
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

/** Replaces the choices while a session plan is at the step in which students join. */
export function RunningPlanPanel({ session, lobby, running }: SessionProps & { running: RunningSession }) {
  return (
    <section class="activity-panel">
      <h2>{planNameAndLength(running.plan)}</h2>
      <div class="lesson-links">
        <EditLessonLink session={session} plan={running.plan} />
        <PrintNotesLink plan={running.plan} />
        {!lobby.shortLessonTopic && <OwnFaultsField session={session} lobby={lobby} />}
      </div>
      {running.played.length === 0 ? (
        <Button onClick={() => void session.command({ kind: 'session', plan: null, isChange: true })}>
          {texts.change}
        </Button>
      ) : (
        <EndLessonButton session={session} />
      )}
    </section>
  )
}
