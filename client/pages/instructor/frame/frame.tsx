// The frame of the instructor view in every phase: a top bar, the page, the Advanced drawer and the bottom bar.

import type { ComponentChildren } from 'preact'
import { signal } from '@preact/signals'
import { Button, TopBar, formatClassCode } from '../../../components/index.ts'
import { texts } from '#text/instructor-frame'
import type { RunningLesson, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { behindMs, elapsedMinutes, LATE_THRESHOLD_MS } from '#shared/lesson/plans/clock.ts'
import { cuePositionsFrom } from '#shared/lesson/plans/cues.ts'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { PublicLinkButton } from '../public-link/link-button.tsx'
import { missionName, runningStepName } from '../lesson/names.ts'
import { isAdvanced, toggleAdvanced } from '../state/advanced.ts'
import type { SessionProps } from '../state/session.ts'
import { KEY_MAP } from '../../../keys/bindings.ts'
import type { NavAction } from '../lesson/navigation.ts'
import { subscribeToTicks } from '../state/session.ts'
import { InstructorText } from '../../../components/slides/instructor-text.tsx'
import { Menu } from '../../../components/menu.tsx'
import { enterFullScreen } from '../../../navigation/full-screen.ts'
import { getTabItem, setTabItem } from '../../../storage/tab-storage.ts'
import { ProjectorLink } from '../class/class-actions.tsx'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'
import { NextButton } from './next-button.tsx'
import './frame.css'

interface FrameProps extends BottomBarProps {
  /** Replaces the mission, class code and number of students on the left of the top bar. */
  topLeft?: ComponentChildren
  /** Shown to the left of the Projector menu. */
  topRight?: ComponentChildren
  /** The contents of the drawer, which are mounted only while Advanced is on. A round has no drawer. */
  advanced?: ComponentChildren
  /** The page: one `main` element, which fills the space between the bars. */
  children: ComponentChildren
}

/** Surrounds the page of a phase with the bars, and binds the keys for the next step to `action`. */
export function InstructorFrame({ topLeft, topRight, advanced, children, ...bottomBar }: FrameProps) {
  const { session, lobby } = bottomBar
  return (
    <div class="frame">
      <TopBar
        tall
        offersSignOut={false}
        left={topLeft ?? <ClassSummary session={session} lobby={lobby} />}
        right={
          <>
            <ErrorBoundary>{topRight}</ErrorBoundary>
            <PublicLinkButton session={session} lobby={lobby} />
            <ProjectorMenu session={session} lobby={lobby} />
            <AdvancedSwitch />
          </>
        }
      />
      <ErrorBoundary>{children}</ErrorBoundary>
      {isAdvanced.value && advanced !== undefined && (
        <section class="frame-drawer" aria-label={texts.advanced}>
          <ErrorBoundary>{advanced}</ErrorBoundary>
        </section>
      )}
      <BottomBar {...bottomBar} />
    </div>
  )
}

function ClassSummary({ session, lobby }: SessionProps) {
  return (
    <>
      <b class="frame-mission">{missionName(lobby.shortLessonTopic ?? lobby.missionId)}</b>
      <span class="frame-code quiet">
        {texts.code} <b class="mono">{formatClassCode(lobby.code)}</b>
      </span>
      <Button
        kind="quiet"
        icon={lobby.admission === 'open' ? 'people' : 'lock'}
        opensDialog
        onClick={() => (session.sheet.value = 'people')}
      >
        {texts.students({ count: lobby.here })}
      </Button>
    </>
  )
}

function AdvancedSwitch() {
  return (
    <button type="button" class="frame-switch" role="switch" aria-checked={isAdvanced.value} onClick={toggleAdvanced}>
      {texts.advanced}
      <i aria-hidden="true" />
    </button>
  )
}

/** One sentence for the instructor to say or ask, or a note on what to do. */
export interface Prompt {
  kind: 'say' | 'ask' | 'note'
  text: string
}

export interface BottomBarProps extends SessionProps {
  prompt: Prompt | null
  /** The page's only yellow button, which takes the step that is due. */
  action: NavAction
  /** Another way to go on, beside the yellow button. */
  otherAction?: NavAction | null
  /** What a clicker does, if not `action`. */
  clickerAction?: NavAction
  back?: NavAction | null
  /** Leaves the current step of the lesson. */
  skipStep?: NavAction | null
  /** Leaves out the vote that is due or running in a round. */
  skipVote?: NavAction
  /** The lesson plan that is chosen but not yet running, whose steps are then counted. */
  previewedPlan?: LessonPlan | null
}

/** Shows the current step, one sentence to say and the next action. */
function BottomBar({
  session,
  lobby,
  prompt,
  action,
  otherAction,
  clickerAction,
  back = null,
  skipStep,
  skipVote,
  previewedPlan = null,
}: BottomBarProps) {
  return (
    <footer class="frame-bottom">
      <ErrorBoundary>
        <CurrentStep session={session} lobby={lobby} previewedPlan={previewedPlan} />
      </ErrorBoundary>
      {skipStep && (
        <Button label={skipStep.label} title={skipStep.label} onClick={skipStep.run}>
          {texts.skip}
        </Button>
      )}
      <p class="frame-prompt">
        {prompt !== null && prompt.text !== '' && (
          <>
            <span class="frame-label">{texts.prompt[prompt.kind]}</span>{' '}
            <InstructorText text={prompt.kind === 'note' ? prompt.text : texts.quote({ sentence: prompt.text })} />
          </>
        )}
      </p>
      {back !== null && (
        <Button kind="quiet" icon="left" onClick={back.run}>
          {back.label}
        </Button>
      )}
      {skipVote && (
        <Button kind="quiet" onClick={skipVote.run}>
          {skipVote.label}
        </Button>
      )}
      {otherAction && <Button onClick={otherAction.run}>{otherAction.label}</Button>}
      <NextButton action={action} clickerAction={clickerAction} />
    </footer>
  )
}

interface StepDescription {
  position: string
  name: string
  nextName: string | undefined
}

function CurrentStep({ session, lobby, previewedPlan }: SessionProps & { previewedPlan: LessonPlan | null }) {
  subscribeToTicks(session)
  const running = session.runningPlan.value
  // A question that was asked between lessons is no step of anything.
  if (running === null && lobby.phase === 'lobby' && session.question.value !== null) return <p class="frame-step" />
  const { position, name, nextName } =
    running === null ? describePhase(lobby, previewedPlan) : describePlanStep(running, lobby, session.serverMs())
  return (
    <p class="frame-step">
      <span class="frame-label">{position}</span> <b>{name}</b>{' '}
      {nextName !== undefined && <small>{texts.nextStep({ step: nextName })}</small>}
    </p>
  )
}

function describePlanStep(running: RunningLesson, lobby: SessionProps['lobby'], nowMs: number): StepDescription {
  const { plan, at } = running
  const lateMs = behindMs(running, nowMs)
  const timing = lateMs >= LATE_THRESHOLD_MS ? texts.late({ minutes: Math.floor(lateMs / 60_000) }) : texts.onTime
  const next = cuePositionsFrom(running, at, 1).find(({ step }) => step > at.step)
  const position = texts.stepOf({ n: at.step + 1, count: plan.steps.length })
  return {
    position: elapsedMinutes(running, nowMs) === null ? position : `${position}, ${timing}`,
    name: runningStepName(running, at.step, lobby),
    nextName: next && runningStepName(running, next.step, lobby),
  }
}

/** Without a lesson plan, the steps are the phases of a single round. */
function describePhase(
  { phase, roundNumber }: SessionProps['lobby'],
  previewedPlan: LessonPlan | null,
): StepDescription {
  const { lobby, briefing, debrief } = texts.phases
  const names = [
    lobby,
    briefing,
    texts.phases.round({ n: phase === 'briefing' ? roundNumber + 1 : roundNumber }),
    debrief,
  ]
  const index = Math.max(0, ['lobby', 'briefing', 'round', 'debrief'].indexOf(phase))
  return {
    position: texts.stepOf({ n: index + 1, count: (previewedPlan?.steps ?? names).length }),
    name: names[index] ?? '',
    nextName: phase === 'lobby' ? undefined : names[index + 1],
  }
}

/**
 * Whether this page shows the projector view instead of the instructor view. Persisted so that a reload does not
 * project student names.
 */
export const isOneScreenMode = signal(getTabItem('one-screen') !== null)

/** Switches between the instructor view and the projector view in full screen. */
export function toggleOneScreenMode(): void {
  isOneScreenMode.value = !isOneScreenMode.value
  setTabItem('one-screen', isOneScreenMode.value ? 'on' : null)
  if (isOneScreenMode.value) enterFullScreen()
  else document.exitFullscreen?.().catch(() => undefined)
}

/** Blanks the projector view, or restores it. */
export function toggleBlank({ session, lobby }: SessionProps): void {
  void session.command({ kind: 'blank', on: lobby.isProjectorBlank !== true })
}

/** Opens or blanks the projector view, or shows it in this tab. Its label says when the projector is blank. */
function ProjectorMenu(props: SessionProps) {
  const t = lessonPlanText.presenter
  const isBlank = props.lobby.isProjectorBlank === true
  return (
    <Menu label={isBlank ? t.isBlank : t.menu}>
      <ProjectorLink session={props.session} kind="quiet" />
      <Button kind="quiet" pressed={isBlank} onClick={() => toggleBlank(props)}>
        {t.blank} <kbd>{KEY_MAP.blank[0]}</kbd>
      </Button>
      <Button kind="quiet" title={t.oneScreenHint} onClick={toggleOneScreenMode}>
        {t.oneScreen} <kbd>{KEY_MAP.oneScreen[0]}</kbd>
      </Button>
    </Menu>
  )
}
