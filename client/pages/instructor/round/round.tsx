import { useEffect, useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { Button } from '../../../components/index.ts'
import { playSound } from '../../../sound/index.ts'
import { texts } from '#text/instructor-view'
import { InstructorFrame } from '../frame/frame.tsx'
import { AskButton } from '../lesson/poll/ask-button.tsx'
import { isAdvanced } from '../state/advanced.ts'
import { selectedCluster, selectionKeys } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { RoundAdvanced } from './advanced.tsx'
import { CentreColumn, SideColumn, useTool } from './cluster-columns.tsx'
import { LiveClusterList } from './clusters.tsx'
import { Headline } from './headline.tsx'
import { RoundVote, useRoundPrompt } from './prompt.tsx'
import { SafetyPanel } from './safety-panel.tsx'
import { useKeyActions } from '../../../keys/bindings.ts'
import { RoundTime, SpeedMenu } from './time-controls.tsx'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'

/** How long End round waits for the second press. */
const CONFIRM_MS = 10_000

/** The instructor view during a round, whether running or paused. */
export function RoundView({ session, lobby }: SessionProps) {
  const { tool, setTool } = useTool({ session, lobby })
  const round = session.round.value
  const mission = round?.mission
  const cluster = selectedCluster(session)
  const question = session.question.value
  const select = (index: number): void => {
    if (round === null) return
    round.selected.value = index
    if (tool?.kind !== 'more-faults' && tool?.kind !== 'fault-form') setTool(null)
  }
  useKeyActions({
    ...selectionKeys(session, select),
    students: () => (session.sheet.value = 'people'),
    ask: () => (session.sheet.value = 'ask'),
  })
  const hasSide = tool?.kind !== 'node-view' || isAdvanced.value
  const props = mission && cluster && { session, lobby, mission, cluster, tool, setTool }
  return (
    <RoundFrame session={session} lobby={lobby}>
      <main class={hasSide ? 'frame-columns instructor-view' : 'frame-columns instructor-view is-node-view'}>
        <h1 class="sr-only">
          {lobby.isPractice
            ? texts.bar.practice
            : texts.bar.round({ mission: topicHeading(lobby.missionId).name, round: lobby.roundNumber })}
        </h1>
        <ErrorBoundary>
          <LiveClusterList session={session} lobby={lobby} onSelect={select} />
        </ErrorBoundary>
        {props && (
          <CentreColumn
            {...props}
            headline={<Headline session={session} lobby={lobby} />}
            cover={question && <RoundVote question={question} />}
          />
        )}
        {props && hasSide && <SideColumn {...props} Panel={isAdvanced.value ? RoundAdvanced : SafetyPanel} />}
      </main>
    </RoundFrame>
  )
}

/** The frame of a round. It renders twice a second, but does not render `children` again. */
function RoundFrame(props: SessionProps & { children: ComponentChildren }) {
  const { session, lobby } = props
  const bottomBar = useRoundPrompt({ session, lobby })
  useViolationSound(session)
  const timeControls = <TimeControls session={session} lobby={lobby} />
  return <InstructorFrame {...props} {...bottomBar} topRight={timeControls} />
}

/** Plays a sound when any cluster has a new violation. */
function useViolationSound(session: InstructorSession): void {
  const total = session.classView.value?.violationCount() ?? 0
  const previousTotal = useRef(total)
  useEffect(() => {
    if (total > previousTotal.current) playSound('glass')
    previousTotal.current = total
  }, [total])
}

/** The right side of the top bar during a round: its time, Ask, the speed and End round. */
function TimeControls({ session, lobby }: SessionProps) {
  return (
    <>
      <RoundTime session={session} lobby={lobby} />
      <AskButton session={session} lobby={lobby} />
      <SpeedMenu session={session} lobby={lobby} />
      <EndRoundButton session={session} />
    </>
  )
}

function EndRoundButton({ session }: { session: InstructorSession }) {
  const [isConfirming, setIsConfirming] = useState(false)
  useEffect(() => {
    if (!isConfirming) return
    const timer = setTimeout(() => setIsConfirming(false), CONFIRM_MS)
    return () => clearTimeout(timer)
  }, [isConfirming])
  return (
    <Button
      kind={isConfirming ? 'light' : 'quiet'}
      onClick={() => (isConfirming ? void session.command({ kind: 'end' }) : setIsConfirming(true))}
    >
      {isConfirming ? texts.bar.confirmEnd : texts.bar.end}
    </Button>
  )
}
