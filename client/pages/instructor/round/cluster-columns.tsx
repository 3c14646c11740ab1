// The two columns in which one watches a cluster and injects its faults, in a class's round and among bots.

import { useState } from 'preact/hooks'
import type { ComponentChildren, FunctionComponent } from 'preact'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/instructor-view'
import { ErrorBoundary, IsolatedPanels } from '../../../components/error-boundary.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { Button } from '../../../components/index.ts'
import { useKeyActions } from '../../../keys/bindings.ts'
import { FaultBar, MoreFaults } from '../faults/fault-bar.tsx'
import { FaultForm } from '../faults/fault-form.tsx'
import { selectedCluster } from '../state/session.ts'
import type { ClusterProps, SessionProps } from '../state/session.ts'
import { ClusterStage } from './cluster-stage.tsx'
import type { BotLabels, StageTool } from './cluster-stage.tsx'
import type { SafetyPanelProps } from './safety-panel.tsx'
import { extendRound, stepToNextEvent } from './time-controls.tsx'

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

/** Holds the open tool, and binds the keys that act on the selected cluster. */
export function useTool({ session, lobby }: SessionProps): Pick<ToolProps, 'tool' | 'setTool'> {
  const [tool, setTool] = useState<Tool | null>(null)
  useKeyActions({
    step: () => {
      if (lobby.paused) stepToNextEvent(session)
    },
    extend: () => extendRound(session),
    partition: () => setTool(tool?.kind === 'partition' ? null : { kind: 'partition' }),
    nodeView: () => {
      const picked = tool?.kind === 'menu' && tool.target.kind === 'node' ? tool.target.node : undefined
      const node = picked ?? selectedCluster(session)?.nodes[0]
      setTool(tool?.kind === 'node-view' || node === undefined ? null : { kind: 'node-view', node })
    },
    close: tool === null ? undefined : () => setTool(null),
  })
  return { tool, setTool }
}

interface CentreColumnProps extends ToolProps {
  /** Stands above the stage. */
  headline?: ComponentChildren
  /** Covers the stage while no tool is open. */
  cover?: ComponentChildren
  botLabels?: BotLabels
}

/** The headline, the stage or what replaces it, and the fault buttons. */
export function CentreColumn({ headline, cover = null, ...props }: CentreColumnProps) {
  const { tool, setTool } = props
  const isListingFaults = tool?.kind === 'more-faults'
  const isViewingNode = tool?.kind === 'node-view'
  const hasCover = cover !== null && tool === null
  const isStageTool = tool?.kind === 'partition' || tool?.kind === 'menu'
  return (
    <div class="round-centre">
      <IsolatedPanels>
        {isViewingNode && <NodeView {...props} node={tool.node} />}
        {!isViewingNode && headline}
        {!isViewingNode && (
          <ClusterStage
            {...props}
            isCovered={isListingFaults || hasCover}
            tool={isStageTool ? tool : null}
            onViewNode={node => setTool({ kind: 'node-view', node })}
          />
        )}
        {hasCover && cover}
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

/** A panel, and the fault form, which covers it because it marks nodes and links on the stage. */
export function SideColumn({
  Panel,
  tool,
  setTool,
  ...props
}: ToolProps & { Panel: FunctionComponent<SafetyPanelProps> }) {
  const close = (): void => setTool(null)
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
