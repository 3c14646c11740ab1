import { computed } from '@preact/signals'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { describeFact } from '#shared/describe/facts.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { IdleSeat } from '#shared/wire/messages.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import { Button, Stage } from '../../../components/index.ts'
import { ReplicaTable } from '../../../components/stage/replica-table.tsx'
import { describeSkew } from '../../../model/cluster/fault-state.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { lastEventOf } from '../../../model/cluster/last-event.ts'
import type { SceneOptions } from '../../../model/cluster/observer.ts'
import { playSound } from '../../../sound/index.ts'
import type { FaultPreview, StageScene } from '../../../phaser/scene.ts'
import { texts } from '#text/instructor-view'
import { formatReason } from '../../../api/format-reason.ts'
import {
  describeTargetOfNodes,
  dropMessage,
  healFault,
  partitionOf,
  runningFaultsOf,
  stageHighlight,
  startFault,
  useStageHighlight,
} from '../faults/fault-commands.ts'
import type { FaultRequest } from '../faults/fault-commands.ts'
import { previewPartition } from '../../../model/faults/form.ts'
import { useTemporaryFocus } from '../../../components/hooks/use-temporary-focus.ts'
import { NodeChips } from '../../../components/fault-fields.tsx'
import { isAdvanced } from '../state/advanced.ts'
import { isProjecting } from '../state/projection.ts'
import { sparesProcessor, subscribeToClusters } from '../state/session.ts'
import type { ClusterProps, InstructorSession } from '../state/session.ts'
import { theme } from '../../../model/theme.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
import { describeIdleSeat } from '../class/seat-text.ts'
import { ProjectButton } from './project-button.tsx'
import { StageMenu } from './stage-menu.tsx'
import type { MenuAnchor } from './stage-menu.tsx'
import { NextEventButton } from './time-controls.tsx'
import { classTimeMs } from '../../../room/class-time.ts'

/** Stage height below which the table of replicas has no room for its caption. */
const SHORT_STAGE_PX = 360

/** What the instructor is doing on the stage: choosing the sides of a partition, or using a menu. */
export type StageTool = { kind: 'partition' } | ({ kind: 'menu' } & MenuAnchor)

/** What the stage of a cluster of bots says in place of the cluster's time and the players' names. */
export interface BotLabels {
  status: ComponentChildren
  /** Returns what sets a node apart from the others, or null. */
  markOf(node: string): string | null
}

interface ClusterStageProps extends ClusterProps {
  botLabels?: BotLabels | undefined
  mission: Mission
  /** Whether a panel lies on top of the stage. */
  isCovered: boolean
  tool: StageTool | null
  setTool: (tool: StageTool | null) => void
  onViewNode: (node: string) => void
}

/** Draws the true state of the selected cluster, and starts and heals the faults that are picked there. */
export function ClusterStage(props: ClusterStageProps) {
  const { session, lobby, mission, cluster, isCovered, tool, setTool, botLabels } = props
  const box = useRef<HTMLDivElement>(null)
  const isShort = useSize(box).height < SHORT_STAGE_PX
  const seats = lobby.clusters[cluster.cluster]?.seats ?? []
  const idle = session.idle.value.filter(item => item.cluster === cluster.cluster)
  const menu = tool?.kind === 'menu' ? tool : null
  const sceneOptions = useMemo(
    (): SceneOptions => ({
      ...describeSeats(cluster, seats, idle),
      ...(botLabels && { nameOf: seat => botLabels.markOf(cluster.nodes[seat] ?? '') ?? '' }),
      selected: menu?.target.kind === 'node' ? menu.target.node : null,
      isPaused: lobby.paused,
    }),
    [cluster, JSON.stringify([seats, idle]), menu, lobby.paused, botLabels],
  )
  /** One side of the partition that the dragged line would create if released now. */
  const [draggedSide, setDraggedSide] = useState<readonly string[] | null>(null)
  usePartitionSound(session, cluster)
  const revision = useStageRevision(cluster)
  const currentScene = (): StageScene => ({
    ...cluster.observer.sceneAt(cluster.clock.at(classTimeMs()), cluster.badges, sceneOptions),
    key: cluster.name,
    faultPreview: menu?.target.kind === 'link' ? highlightLink(...menu.target.nodes) : stageHighlight.peek(),
  })
  const close = (): void => setTool(null)
  const start = (request: FaultRequest): void => {
    close()
    void startFault(session, cluster, request)
  }
  const where = describeTargetOfNodes(session, cluster)
  return (
    <div class={isShort ? 'stage-box is-short' : 'stage-box'} ref={box} inert={isCovered}>
      <div class="stage-head" inert={tool?.kind === 'partition'}>
        {botLabels?.status ?? <StageStatus session={session} lobby={lobby} cluster={cluster} />}
        {draggedSide === null ? (
          <StageNote {...props} />
        ) : (
          <p class="stage-hint is-dragging">{texts.cut.release({ side: draggedSide, where })}</p>
        )}
        {(isAdvanced.value || isProjecting.value) && botLabels === undefined && draggedSide === null && (
          <NextEventButton session={session} lobby={lobby} isCompact />
        )}
        <ProjectButton session={session} lobby={lobby} />
      </div>
      <div class="stage-body">
        <ReplicaTable
          mission={mission}
          nodes={cluster.nodes}
          badges={cluster.badges}
          partitions={currentScene().partitions}
        />
        <Stage
          theme={theme.value}
          label={texts.stage.truth({ cluster: cluster.name })}
          scene={currentScene}
          revision={revision}
          isCovered={isCovered}
          sparesProcessor={sparesProcessor(lobby)}
          onPick={(target, point) =>
            target.kind === 'message'
              ? void dropMessage(session, cluster, target.key)
              : setTool({ kind: 'menu', target, point })
          }
          {...(lobby.phase === 'round' && { onHeal: (id: string) => void healFault(session, id) })}
          onPreviewPartition={sides => setDraggedSide(sides === null ? null : smallerSide(sides))}
          onDrawPartition={sides =>
            sides === null ? session.showNotice(texts.cut.separatesNothing) : start(partitionOf(smallerSide(sides)))
          }
        />
        {menu !== null && (
          <StageMenu key={JSON.stringify(menu.target)} {...props} {...menu} onStart={start} onClose={close} />
        )}
      </div>
      {tool?.kind === 'partition' && (
        <PartitionBar cluster={cluster} where={where} onPartition={side => start(partitionOf(side))} onCancel={close} />
      )}
    </div>
  )
}

/** Returns a value that changes as soon as a fault starts or ends, so that the stage does not wait for its timer. */
function useStageRevision(cluster: ObservedCluster): string {
  const countFaults = (): string => {
    void cluster.revision.value
    return `${cluster.observer.faults.length} ${runningFaultsOf(cluster).length}`
  }
  return useMemo(() => computed(countFaults), [cluster]).value
}

const highlightLink = (one: string, other: string): FaultPreview => ({
  nodes: [],
  links: [
    [one, other],
    [other, one],
  ],
})

/** Names the cluster and its time, and says why it is paused. */
function StageStatus({ session, lobby, cluster }: ClusterProps) {
  subscribeToClusters(session)
  const nowMs = cluster.clock.at(classTimeMs())
  return (
    <p class="stage-status">
      <span>
        <b>{cluster.name},</b> {/* A single step can be as short as a millisecond. */}
        <time class="stage-clock">
          {formatClock(nowMs, lobby.paused && isAdvanced.value ? 'mm:ss.ttt' : 'm:ss')}
        </time>{' '}
        {!lobby.paused && texts.stage.intoRound}
      </span>
      {lobby.paused && <b>{lobby.pauseReason ? formatReason(lobby.pauseReason) : texts.stage.paused}</b>}
    </p>
  )
}

/** Says what happened last in a paused cluster, and otherwise how to use the stage until the run is over. */
function StageNote({ session, lobby, cluster, mission }: ClusterStageProps) {
  subscribeToClusters(session)
  if (lobby.phase !== 'round') return null
  // A pause with a reason shows that reason, which leaves no space for the event.
  const event = lobby.paused && !lobby.pauseReason ? lastEventOf(cluster, 'all') : null
  if (event === null) return <p class="stage-hint">{texts.stage.hint}</p>
  return (
    <p class="stage-event" role="status">
      {texts.stage.lastEvent({ sentence: describeFact(event, mission) })}
    </p>
  )
}

/** Returns the smaller side, which counts as the isolated one. */
const smallerSide = ([first, second]: readonly [readonly string[], readonly string[]]): readonly string[] =>
  first.length <= second.length ? first : second

/** Plays a sound when a new partition starts in the selected cluster. */
function usePartitionSound(session: InstructorSession, cluster: ObservedCluster): void {
  subscribeToClusters(session)
  const partitionCount = cluster.observer.partitionSpans.length
  const previous = useRef({ cluster, partitionCount })
  useEffect(() => {
    if (previous.current.cluster === cluster && partitionCount > previous.current.partitionCount) playSound('tear')
    previous.current = { cluster, partitionCount }
  }, [cluster, partitionCount])
}

/** Returns the labels of the seats. A node's clock is named if a fault has skewed it. */
function describeSeats(
  cluster: ObservedCluster,
  seats: LobbyView['clusters'][number]['seats'],
  idle: readonly IdleSeat[],
): SceneOptions {
  return {
    nameOf: seat => seats[seat]?.name || null,
    students: seat => seats[seat]?.playedBy === 'student',
    idleText: seat => {
      const idleEntry = idle.find(idleSeat => idleSeat.seat === seat)
      return idleEntry === undefined ? null : describeIdleSeat(idleEntry)
    },
    lastActionMs: seat =>
      seats[seat]?.playedBy === 'student' || idle.some(idleEntry => idleEntry.seat === seat)
        ? (cluster.lastActionMs(cluster.nodes[seat] ?? '') ?? 0)
        : null,
    note: (seat, nowMs) => describeSkew(cluster.observer, cluster.nodes[seat] ?? '', nowMs),
  }
}

interface PartitionBarProps {
  cluster: ObservedCluster
  /** Names the clusters that will be partitioned. */
  where: string
  onPartition: (side: readonly string[]) => void
  onCancel: () => void
}

/** Lets the keyboard choose the nodes of one side of a partition. The stage previews the result. */
function PartitionBar({ cluster, where, onPartition, onCancel }: PartitionBarProps) {
  const [side, setSide] = useState<readonly string[]>([])
  const barRef = useRef<HTMLDivElement>(null)
  useTemporaryFocus(() => barRef.current?.querySelector('button')?.focus())
  const isValid = side.length > 0 && side.length < cluster.nodes.length
  useStageHighlight(isValid ? previewPartition(side, cluster.nodes) : null)
  return (
    <div class="cut-bar" ref={barRef}>
      <p role="status">{texts.cut.description({ where })}</p>
      <div class="cut-side">
        <NodeChips label={texts.cut.byKey} nodes={cluster.nodes} selected={side} onChange={setSide} />
        <Button icon="cut" disabledReason={isValid ? null : texts.cut.needs} onClick={() => onPartition(side)}>
          {texts.cut.do({ side: side.join(' ') })}
        </Button>
        <Button kind="quiet" icon="cross" label={texts.close} onClick={onCancel} />
      </div>
    </div>
  )
}
