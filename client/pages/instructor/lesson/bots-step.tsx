// The lesson step "A cluster of bots". The cluster runs in this tab, and goes on the projector without a press. The
// server knows only that the step is shown, so every instructor's page has a run of its own.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { botSetupOf } from '#shared/classroom/lesson/plan.ts'
import { cueAt } from '#shared/lesson/plans/cues.ts'
import { texts } from '#text/bots'
import { texts as voteTexts } from '#text/vote'
import { Button } from '../../../components/index.ts'
import { Menu } from '../../../components/menu.tsx'
import {
  BotProjection,
  chooseHint,
  NotStarted,
  RunColumns,
  RunControls,
  useBots,
  useReplayAction,
} from '../../bots/bot-cluster.tsx'
import type { RunProps } from '../../bots/bot-cluster.tsx'
import { ProjectorLink } from '../class/class-actions.tsx'
import { InstructorFrame, isOneScreenMode } from '../frame/frame.tsx'
import type { Prompt } from '../frame/frame.tsx'
import { EndLessonButton, HomeButton } from '../home/home-switch.tsx'
import { NextEventButton, pauseAction } from '../round/time-controls.tsx'
import { isProjecting, projection, toggleProjection } from '../state/projection.ts'
import { subscribeToClusters } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { currentGuidance } from './names.ts'
import { useNavigation } from './navigation.ts'
import { openPoll } from './poll/poll-sheet.tsx'
import './bots-step.css'

interface BotsStepProps extends SessionProps {
  missionId: string
  /** Whether a vote or the class home has taken the page. The run then pauses. */
  isCovered: boolean
  /** The page that is shown while the step is covered, and in one-screen mode. */
  children: ComponentChildren
}

/** Runs the bots of the lesson's current cue, and starts again if that is edited. */
export function BotsStep(props: BotsStepProps) {
  const running = props.session.runningPlan.value
  const cue = running && cueAt(running.plan, running.at)
  const planned = botSetupOf(cue?.kind === 'demo' ? cue : { kind: 'demo' }, props.missionId)
  return <PlannedBots key={JSON.stringify(planned)} {...props} planned={planned} />
}

function PlannedBots({ session, lobby, planned, isCovered, children }: BotsStepProps & { planned: BotSetup }) {
  const [setup, setSetup] = useState(planned)
  const { run, error } = useBots(setup)
  const isRunning = run?.lobby.phase === 'round' && !run.lobby.paused
  useLayoutEffect(() => {
    if (isCovered && isRunning) pauseAction(run).run()
  }, [isCovered, isRunning])
  const choice = { setup, onChange: setSetup }
  return (
    <>
      {run && <AutoProjection {...run} classCode={session.code} />}
      {isCovered || isOneScreenMode.value ? (
        children
      ) : (
        <BotsFrame session={session} lobby={lobby} run={run}>
          {run ? <RunColumns {...run} {...choice} /> : <NotStarted {...choice} error={error} />}
        </BotsFrame>
      )}
    </>
  )
}

/** Projects the run as soon as it has started. If two tabs of this browser do that, the visible one prevails. */
function AutoProjection(props: RunProps & { classCode: string }) {
  useLayoutEffect(() => {
    toggleProjection()
    projection.onDismissed = () => {
      // Only once, or two visible tabs would take turns for ever.
      projection.onDismissed = null
      if (!document.hidden) toggleProjection()
    }
    return () => void (projection.onDismissed = null)
  }, [])
  // One screen is always the projector's.
  useLayoutEffect(() => {
    if (isOneScreenMode.value && !isProjecting.value) toggleProjection()
  }, [isOneScreenMode.value])
  return <BotProjection {...props} onUnanswered={() => {}} />
}

/** Space pauses, as it does in a round. A clicker moves the lesson on. */
function BotsFrame({ run, children, ...props }: SessionProps & { run: RunProps | null; children: ComponentChildren }) {
  const { next, back } = useNavigation(props)
  if (run !== null) subscribeToClusters(run.session)
  const pause = run?.lobby.phase === 'round' ? pauseAction(run) : null
  return (
    <InstructorFrame
      {...props}
      topRight={run && <TopControls classSession={props.session} run={run} />}
      prompt={run && choosePrompt(props.session, run)}
      action={pause ?? next}
      otherAction={pause && next}
      clickerAction={next}
      back={back}
    >
      <main class="bots bots-step">
        <h1 class="sr-only">{texts.title}</h1>
        {projection.state.value === 'here' && (
          <p class="bots-unfollowed" role="status">
            {texts.unfollowed} <ProjectorLink session={props.session} kind="quiet" />
          </p>
        )}
        {children}
      </main>
    </InstructorFrame>
  )
}

function TopControls({ classSession, run }: { classSession: InstructorSession; run: RunProps }) {
  const replay = useReplayAction(run)
  return (
    <>
      <NextEventButton {...run} />
      <RunControls {...run} />
      <Menu label={texts.more}>
        <Button kind="quiet" opensDialog onClick={() => openPoll(classSession)}>
          {voteTexts.key}
        </Button>
        <Button kind="quiet" onClick={replay.run}>
          {replay.label}
        </Button>
        <EndLessonButton session={classSession} />
        <HomeButton />
      </Menu>
    </>
  )
}

/** Returns the instructor's own sentence for the step, else advice on the run, else the step's usual sentence. */
function choosePrompt(session: InstructorSession, run: RunProps): Prompt {
  const running = session.runningPlan.value
  const hint = chooseHint(run)
  const hasOwnSentence = Boolean(running?.plan.steps[running.at.step]?.say)
  return running !== null && (hasOwnSentence || hint === texts.hints.choose)
    ? { kind: 'say', text: currentGuidance(running).talkingPoints }
    : { kind: 'note', text: hint }
}
