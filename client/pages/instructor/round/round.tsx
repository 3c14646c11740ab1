import { useEffect, useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { Button } from '../../../components/index.ts'
import { playSound } from '../../../sound/index.ts'
import { texts } from '#text/instructor-view'
import { FaultBar, MoreFaults } from '../faults/fault-bar.tsx'
import { FaultForm } from '../faults/fault-form.tsx'
import { InstructorFrame, IsolatedPanels } from '../frame/frame.tsx'
import { isAdvanced } from '../state/advanced.ts'
import { selectedCluster } from '../state/session.ts'
import type { ClusterProps, InstructorSession, SessionProps } from '../state/session.ts'
import { RoundAdvanced } from './advanced.tsx'
import { ClusterStage } from './cluster-stage.tsx'
import type { StageTool } from './cluster-stage.tsx'
import { LiveClusterList } from './clusters.tsx'
import { Headline } from './headline.tsx'
import { RoundVote, useRoundPrompt } from './prompt.tsx'
import { SafetyPanel } from './safety-panel.tsx'
import { useKeyActions } from '../../../keys/bindings.ts'
import { extendRound, stepToNextEvent, TimeControls } from './time-controls.tsx'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'

/** What the instructor has opened. Only one tool is open at a time, and Escape closes it. */
type Tool =
  | StageTool
  | { kind: 'more-faults' }
  | { kind: 'fault-form'; type: string }
  | { kind: 'node-view'; node: string }

interface ToolProps extends ClusterProps {
  mission: Mission
  tool: Tool | null
  setTool: (tool: Tool | null) => void
}

/** The instructor view during a round, whether running or paused. */
export function RoundView({ session, lobby }: SessionProps) {
  const [tool, setTool] = useState<Tool | null>(null)
  const round = session.round.value
  const mission = round?.mission
  const clusterCount = lobby.clusters.length
  const cluster = selectedCluster(session)
  const viewedNode = tool?.kind === 'node-view' ? tool.node : null
  const select = (index: number): void => {
    if (index >= clusterCount || round === null) return
    round.selected.value = index
    if (tool?.kind !== 'more-faults' && tool?.kind !== 'fault-form') setTool(null)
  }
  const viewNode = (node: string | null): void => setTool(node === null ? null : { kind: 'node-view', node })
  useKeyActions({
    step: () => {
      if (lobby.paused) stepToNextEvent(session)
    },
    extend: () => extendRound(session),
    select: digit => select(Number(digit) - 1),
    cycle: key => select(((round?.selected.value ?? 0) + (key === 'N' ? 1 : -1) + clusterCount) % clusterCount),
    students: () => (session.sheet.value = 'people'),
    ask: () => (session.sheet.value = 'ask'),
    partition: () => setTool(tool?.kind === 'partition' ? null : { kind: 'partition' }),
    nodeView: () => {
      const node = tool?.kind === 'menu' && tool.target.kind === 'node' ? tool.target.node : cluster?.nodes[0]
      viewNode(viewedNode === null ? (node ?? null) : null)
    },
    close: () => setTool(null),
  })
  const hasSide = viewedNode === null || isAdvanced.value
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
        {props && <CentreColumn {...props} />}
        {props && hasSide && <SideColumn {...props} />}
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

/** The headline, the stage or what replaces it, and the fault buttons. */
function CentreColumn(props: ToolProps) {
  const { session, lobby, tool, setTool } = props
  const question = session.question.value
  const isListingFaults = tool?.kind === 'more-faults'
  const isViewingNode = tool?.kind === 'node-view'
  const isVoting = question !== null && tool === null
  const isStageTool = tool?.kind === 'partition' || tool?.kind === 'menu'
  return (
    <div class="round-centre">
      <IsolatedPanels>
        {isViewingNode && <NodeView {...props} node={tool.node} />}
        {!isViewingNode && <Headline session={session} lobby={lobby} />}
        {!isViewingNode && (
          <ClusterStage
            {...props}
            isCovered={isListingFaults || isVoting}
            tool={isStageTool ? tool : null}
            onViewNode={node => setTool({ kind: 'node-view', node })}
          />
        )}
        {isVoting && <RoundVote question={question} />}
        <FaultBar
          {...props}
          isExpanded={isListingFaults || tool?.kind === 'fault-form'}
          onToggle={() => setTool(isListingFaults ? null : { kind: 'more-faults' })}
        />
        {isListingFaults && <MoreFaults {...props} onChoose={type => setTool({ kind: 'fault-form', type })} />}
      </IsolatedPanels>
    </div>
  )
}

/** The safety panel or Advanced, and the fault form, which covers it because it marks nodes and links on the stage. */
function SideColumn({ tool, setTool, ...props }: ToolProps) {
  const close = (): void => setTool(null)
  const Panel = isAdvanced.value ? RoundAdvanced : SafetyPanel
  return (
    <div class="round-side">
      <ErrorBoundary resetKey={Panel}>
        <Panel {...props} isCovered={tool?.kind === 'fault-form'} />
      </ErrorBoundary>
      {tool?.kind === 'fault-form' && (
        <ErrorBoundary>
          <FaultForm {...props} type={tool.type} onBack={() => setTool({ kind: 'more-faults' })} onDone={close} />
        </ErrorBoundary>
      )}
    </div>
  )
}

function NodeView({ session, lobby, mission, cluster, node, setTool }: ToolProps & { node: string }) {
  const module = useLoaded(() => import('./node-view.tsx'), [])
  return (
    <section class="node-view" aria-label={texts.eyes.title({ node, cluster: cluster.name })}>
      <div class="stage-head">
        <h2>{texts.eyes.title({ node, cluster: cluster.name })}</h2>
        <Button icon="left" onClick={() => setTool(null)}>
          {texts.eyes.back}
        </Button>
      </div>
      {module && <module.NodeScreen session={session} lobby={lobby} mission={mission} cluster={cluster} node={node} />}
    </section>
  )
}
